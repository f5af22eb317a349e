// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The one judge of a group's health: from what the node knows to what its operator is told. `/healthz`, `/readyz`, the
// metrics, the log, `hanse doctor` and `hanse chain status` all say what judge() found. "Ready" means that a
// transaction that is sent here would be decided.
#pragma once

#include "base/log.hpp"
#include "node/group/peers/network.hpp"
#include "protocol/ports/health_port.hpp"
#include "scheduling/group/group_core.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node {

struct HealthFacts {
  const GroupConfig& config;  // of the next block
  NodeId self;
  const group::GroupStatus& core;
  TimeMs last_block_ms = 0;          // its time
  TimeMs now_ms = 0;                 // of the wall clock
  std::string disk_trouble;          // empty: writes succeed, and what was read was sound
  std::optional<kv::DiskRoom> room;  // set: too little for the largest compaction
  NetworkFacts network;
  std::optional<Error> store_away = {};
  bool has_key_in_device = false;
  std::optional<Error> device_trouble = {};  // set: it does not sign
};

struct Health {
  std::vector<port::Problem> problems;  // the worst first
  bool ready = true;
  std::size_t voting = 0;   // sealers, this node among them
  std::int64_t margin = 0;  // weight that may still fail; below 0: so much is missing for a quorum
};

Health judge(const HealthFacts& facts);

// Writes a line when a problem has lasted for a moment, and one when it is over. Numbers in its text change without a
// line.
class HealthLog {
 public:
  static constexpr TimeMs kLastsMs = 2'000;

  explicit HealthLog(const Log& log) : log_(log) {}
  void tell(const std::vector<port::Problem>& problems, TimeMs now_ms);

 private:
  struct Seen {
    std::optional<TimeMs> since;
    bool told = false;
  };
  Log log_;
  std::array<Seen, port::kProblemNames.size()> seen_;
};

}  // namespace hanse::node
