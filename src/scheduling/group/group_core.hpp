// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// GroupCore: pool, sealer, consensus and sync of one group, wired by plain calls into one deterministic state machine.
// It reads no clock and owns no thread; time is a Tick. A restart builds it anew from what is durable (Restored); there
// is no other recovery path. The host executes Effects in order (see events.hpp for the one rule about durability).
#pragma once

#include <memory>

#include "scheduling/group/events.hpp"
#include "scheduling/group/group_limits.hpp"
#include "scheduling/group/head_check.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::group {

struct GroupStatus {                       // for operators and tests; a copy
  BlockNumber decided = 0, appended = 0;
  BlockNumber prepared = 0;  // in this view, with all below it
  Hash head_header;
  Epoch epoch = 0;
  View view = 0;
  bool in_view = true;                     // false: this replica asks for a new view
  NodeIndex leader = 0;                    // of the next number
  std::optional<NodeIndex> self;           // none: not a sealer
  Condition condition = Condition::voting;
  std::size_t pending = 0;                 // transactions that wait, with
  std::size_t queued = 0;                  // those behind a nonce that is missing
  std::size_t kept = 0;                    // consensus messages, certificates and proposals in memory
  BlockNumber highest_known = 0;
  bool syncing = false;
  std::vector<PeerHead> peers;             // connected ones
  std::vector<NodeId> silent;              // those of them that say that they do not vote
  TimeMs waits_ms = 0;  // how long there has been something to decide, and nothing was; 0: there is nothing
  std::optional<TimeMs> clock_ahead_ms;  // of the others' clocks, by their middle one; none: nobody says
  std::string halt_reason;
  std::string misconduct;  // of another sealer, where the kind of consensus does not tolerate it
  // Set while a restored replica waits for the newest backup: the members that have not reported their last block.
  std::optional<std::vector<NodeId>> restore_awaits;
  // Set until the startup check has passed: the highest block that peers have reported.
  std::optional<BlockNumber> startup_target;
  bool has_handed_over = false;  // After BeginHandover: the node can stop without stalling the group.
  HeadAge head_age;
};

class GroupCore {
 public:
  GroupCore(Restored restored, GroupLimits limits);
  ~GroupCore();

  void start(Effects& effects);            // once, before the first step: repeats recorded votes, executes what must be
  void step(const Event& event, Effects& effects);
  void stop(Effects& effects);             // once, after the last step: what the next start should know (a crash does without)
  // Makes partial blocks wait (batch_timer.hpp). It is limited to half of the time after which the pool expires.
  void set_batch_timeout(TimeMs timeout_ms);

  GroupStatus status() const;
  txpool::Waiting waiting(const std::optional<Address>& sender) const;
  std::vector<Hash> still_missing(std::span<const Hash> hashes) const;   // not held, and a live proposal lists them
  std::size_t pending_count() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace hanse::group
