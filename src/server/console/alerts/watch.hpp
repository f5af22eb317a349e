// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Polls the node every two seconds on its own thread, whether or not a page is open. It raises and ends alerts,
// notifies receivers, and samples each group every ten seconds, keeping a day of samples and a month of hourly means.
// Raised alerts are held in memory, so they are shown and sent even when the disk is unwritable.
#pragma once

#include "server/console/alerts/alert_sender.hpp"
#include "server/console/database.hpp"
#include "server/console/node_context.hpp"
#include "server/console/workers.hpp"

namespace hanse::console {

inline constexpr std::int64_t kSampleSeconds = 10, kSamplesKeptSeconds = 86'400;
inline constexpr std::int64_t kHourSeconds = 3'600, kHourlySamplesKeptSeconds = 31 * kSamplesKeptSeconds;
// Combines the samples of a period into one.
inline constexpr std::string_view kSampleAggregates =
    "max(at_s) AS at_s, avg(rate) AS rate, avg(latency_ms) AS latency_ms, max(pending) AS pending, "
    "min(peers) AS peers, avg(view_changes) AS view_changes, avg(cores) AS cores, max(memory_bytes) AS memory_bytes, "
    "min(disk_free_bytes) AS disk_free_bytes, avg(peer_bytes) AS peer_bytes";

struct Pace {
  std::optional<double> rate;        // In tx/s. It takes two polls to measure.
  std::optional<double> latency_ms;  // The latest measured time from proposal to block.
};

class Watch {
 public:
  // Each poll calls `own_findings` for the console's own problems. Request `stop` before destroying the Watch.
  Watch(const NodeContext& node, Database& database, std::function<std::vector<Finding>()> own_findings,
        std::function<void()> on_poll, std::stop_token stop);

  // These functions are thread-safe.
  std::vector<Alert> raised() const;
  Pace pace(const std::string& group) const;
  // Includes members that have not connected since this node started.
  std::map<NodeId, std::string> member_names(const Ledger& ledger) const;
  bool knows(std::string_view selector) const;  // Returns true if the selector matches a series.

 private:
  struct Moment {
    std::chrono::steady_clock::time_point at = std::chrono::steady_clock::now();
    Series series;  // with the transactions of each group, and the process's CPU time
  };
  void run();
  void load_names();
  void save_names(const Ledger& ledger);
  void poll_node();
  void poll_group(const Ledger& ledger, Moment& now, std::vector<Finding>& found);
  void apply_rules(const Series& rates, std::vector<Finding>& found);
  void save(std::string_view statement, std::initializer_list<Json> values);
  Result<void> for_each_row(std::string_view statement, const std::function<void(const Json& row)>& use);
  void save_sample(const std::string& group, const Series& rates);
  void record(const std::vector<Alert>& changes);
  void send_alerts(const std::vector<Alert>& changes);

  const NodeContext& node_;
  Database& database_;
  const std::function<std::vector<Finding>()> own_findings_;
  const std::function<void()> on_poll_;
  const std::stop_token stop_;

  // Used only by the polling thread.
  Moment last_poll_, last_sample_;
  std::map<std::string, std::deque<BlockNumber>> numbers_;  // Each group's block number at recent polls.

  mutable std::mutex mutex_;  // Guards the next three members.
  Alerts alerts_;
  std::map<std::string, Pace> paces_;
  std::map<NodeId, std::string> saved_names_;

  AlertSender sender_;  // used by the thread only
  std::jthread thread_;
};

}  // namespace hanse::console
