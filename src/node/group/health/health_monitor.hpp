// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Gathers what the judge of a group's health needs (health.hpp), and tells the metrics and the log what it found.
#pragma once

#include <mutex>

#include "node/group/health/group_metrics.hpp"
#include "node/group/health/health.hpp"
#include "node/group/peers/peers.hpp"

namespace hanse::node {

class HealthMonitor {
 public:
  // The references outlive it.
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

  void tick(TimeMs now_ms, const group::GroupStatus& core);  // on the group's strand, several times a second

  // Any thread.
  void set_write_error(const std::string& reason);  // empty: writes succeed again
  std::string disk_trouble() const;                 // empty: writes succeed, and what was read was sound
  Health health(const group::GroupStatus& core) const;

 private:
  void note_damage();
  void look_at_disk();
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
  TimeMs looked_at_disk_ms_ = 0, published_ms_ = 0;
  bool damage_noted_ = false;

  mutable std::mutex mutex_;  // of the next two
  std::string write_error_;
  std::optional<kv::DiskRoom> too_little_room_;
};

}  // namespace hanse::node
