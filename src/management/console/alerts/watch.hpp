// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Looks at the node every two seconds, whether or not a page is open: raises and ends alerts, has receivers told of
// them, and keeps a sample of each group every ten seconds, for a day. Raised alerts are held in memory, so they are
// seen and sent while the disk takes no writes.
#pragma once

#include "management/console/alerts/alert_sender.hpp"
#include "management/console/database.hpp"
#include "management/console/alerts/notify.hpp"
#include "management/console/surroundings.hpp"
#include "management/console/workers.hpp"

namespace hanse::console {

inline constexpr std::int64_t kSampleSeconds = 10, kSamplesKeptSeconds = 86'400;

struct Pace {
  double rate = 0;                   // transactions a second
  std::optional<double> latency_ms;  // from a proposal to its block, when there last were some
};

class Watch {
 public:
  // `standing`: findings that hold for the life of the process. `stop` is requested before the watch goes.
  Watch(const NodeContext& node, Database& database, std::vector<Finding> standing, std::function<void()> on_poll,
        std::stop_token stop);

  // Any thread.
  std::vector<Alert> raised() const;
  Pace pace(const std::string& group) const;
  bool knows(std::string_view selector) const;  // whether a rule finds a series by it

 private:
  struct Moment {
    std::chrono::steady_clock::time_point at = std::chrono::steady_clock::now();
    Series series;  // with the transactions of each group, and the process's CPU time
  };
  void run();
  void poll_node();
  void poll_group(const Ledger& ledger, Moment& now, std::vector<Finding>& found);
  void apply_rules(const Series& rates, std::vector<Finding>& found);
  void keep(std::string_view statement, std::initializer_list<Json> values);
  Result<void> for_each_row(std::string_view statement, const std::function<void(const Json& row)>& use);
  void keep_sample(const std::string& group, const Series& rates);
  void record(const std::vector<Alert>& changes);
  void send_alerts(const std::vector<Alert>& changes);

  const NodeContext& node_;
  Database& database_;
  const std::vector<Finding> standing_;
  const std::function<void()> on_poll_;
  const std::stop_token stop_;

  // Of the thread.
  Moment last_poll_, last_sample_;
  std::map<std::string, std::deque<BlockNumber>> numbers_;  // of each group at the last looks

  mutable std::mutex mutex_;  // of the next two
  Alerts alerts_;
  std::map<std::string, Pace> paces_;

  AlertSender sender_;  // used by the thread only
  std::jthread thread_;
};

}  // namespace hanse::console
