// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the inputs of evaluate_health() and publishes the result in the metrics and the log. All functions except
// tick() may be called from any thread.
#pragma once

#include <mutex>

#include "node/group/health/group_metrics.hpp"
#include "node/group/health/health.hpp"
#include "node/group/peers/peers.hpp"

namespace hanse::node {

class HealthMonitor {
 public:
  // The referenced objects must outlive the monitor.
  HealthMonitor(const KeyPair& key, const ledger::Ledger& ledger, const BodyStore& bodies, const Peers& peers,
                const Runtime& runtime, GroupMetrics& metrics, const Log& log)
      : key_(key),
        ledger_(ledger),
        bodies_(bodies),
        peers_(peers),
        runtime_(runtime),
        metrics_(metrics),
        log_(log),
        health_log_(log) {}

  // Updates the metrics and the log. The group's strand calls it several times a second.
  void tick(TimeMs now_ms, const group::GroupStatus& core);

  void mark_as_placeholder() { is_placeholder_ = true; }  // See GroupHostConfig. Call it before the first tick.

  // Records the error of a failed write. An empty value means that writes succeed again.
  void set_write_error(const std::optional<Error>& error);
  // Returns the error that broke the store, or else the recorded write error.
  std::optional<Error> store_error() const;
  Health health(const group::GroupStatus& core) const;

 private:
  void report_corruption();
  void check_disk_space();
  void compare_with_peers(TimeMs now_ms, const group::GroupStatus& core);
  void publish_memory();
  void publish_health(const group::GroupStatus& core);

  const KeyPair& key_;
  const ledger::Ledger& ledger_;
  const BodyStore& bodies_;
  const Peers& peers_;
  const Runtime& runtime_;
  GroupMetrics& metrics_;
  const Log log_;
  HealthLog health_log_;
  TimeMs checked_disk_ms_ = 0, published_ms_ = 0;
  bool corruption_reported_ = false, is_placeholder_ = false;
  struct ComparedHead {
    PeerHead head;
    std::optional<bool> differs = {};
  };
  std::map<NodeId, ComparedHead> compared_;  // The peers that lag, as of the last comparison.
  BlockNumber decided_ = 0;
  TimeMs kept_up_ms_ = 0;  // When this node last decided a block or was not outrun.

  mutable std::mutex mutex_;  // Guards the members below.
  std::optional<Error> write_error_;
  std::optional<kv::DiskRoom> low_disk_space_;
  std::vector<PeerHead> forked_peers_;
  TimeMs outrun_for_ms_ = 0;
};

}  // namespace hanse::node
