// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives a group's problems from what the node knows. `/healthz`, `/readyz`, the metrics, the log, `hanse doctor` and
// `hanse chain status` all report the result of evaluate_health(). "Ready" means that a transaction that is sent to
// this node would be decided.
#pragma once

#include "base/log.hpp"
#include "node/group/peers/network.hpp"
#include "protocol/ports/health_port.hpp"
#include "scheduling/group/group_core.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::node {

struct HealthInputs {
  const GroupConfig& config;  // The configuration of the next block.
  NodeId self;
  const group::GroupStatus& core;
  TimeMs last_block_ms = 0;          // The timestamp of the last block.
  TimeMs now_ms = 0;                 // Wall-clock time.
  std::optional<Error> store_error;  // Set if writes fail or a read found corruption.
  std::optional<kv::DiskRoom> room;  // Set if the disk has too little space for the largest compaction.
  NetworkFacts network;
  std::optional<Error> store_outage = {};
  bool has_key_in_device = false;
  std::optional<Error> device_error = {};   // Set if the key device does not sign.
  std::vector<PeerHead> forked_peers = {};  // Those whose last block differs from an earlier block of this node.
  TimeMs outrun_for_ms = 0;                 // How long is_outrun() has been true without a new block.
  bool lacks_state = false;                 // See ledger::Head.
  bool is_stale = false;                    // See group::HeadAge.
};

// Returns true if a peer with newer blocks might be unable to connect. Rejections count only for a sealer that is a
// quorum by itself, so that a stranger cannot hold up a group whose machines have all rebooted.
bool misses_peers(const GroupConfig& config, const NodeId& self, const NetworkFacts& network);
// Returns true if more than a third of the sealers report later blocks.
bool is_outrun(const GroupConfig& config, const group::GroupStatus& core);

struct Health {
  std::vector<port::Problem> problems;  // Sorted with the most severe first.
  bool ready = true;
  std::size_t voting = 0;   // The number of sealers that vote, including this node.
  std::int64_t margin = 0;  // The weight that may still fail. If negative, the weight that a quorum lacks.
};

// Returns true for damage on the node's own disk. The node keeps working with all that is intact.
inline bool is_damage(const Error& error) { return error.code == Code::corrupt && error.cause != Cause::tikv_failure; }

Health evaluate_health(const HealthInputs& facts);

// Logs one line when a problem has lasted for kLastsMs, and one when it ends. A change of its text is not logged.
class HealthLog {
 public:
  static constexpr TimeMs kLastsMs = 2'000;
  static constexpr TimeMs kBehindLastsMs = 20'000;  // A node is behind after every start, while it asks its peers.

  explicit HealthLog(const Log& log) : log_(log) {}
  void update(const std::vector<port::Problem>& problems, TimeMs now_ms);

 private:
  struct Seen {
    std::optional<TimeMs> since;
    bool is_logged = false;
  };
  Log log_;
  std::array<Seen, port::kProblemNames.size()> seen_;
};

}  // namespace hanse::node
