// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an honest consenter may say after what it has said, across its crashes: nothing in a view that it left, a Commit
// only after that of the parent, claims for all its Commits, one vote in a term of Raft. sim/whole's VoteWatch checks
// the rest: each vote once, and durable before it leaves.
#pragma once

#include "sim/channel/organisations.hpp"
#include "sim/whole/disk.hpp"
#include "sim/whole/violation.hpp"

namespace hanse::channel {

class VoteOrder {
 public:
  VoteOrder(NodeNumber node, whole::Violations& violations) : node_(node), violations_(violations) {}
  void leaves(const ordering::Message& message, const std::optional<NodeId>& to, BlockNumber decided,
              const whole::DurableLog& disk);

 private:
  using Position = std::pair<Epoch, View>;
  void speaks_in(Position position);
  void commits(const ordering::Commit& vote, BlockNumber decided);
  void stands(const raft::VoteRequest& request, const whole::DurableLog& disk);
  void claims(const pbft::ClaimList& list);
  void votes_for(Position term, const std::optional<NodeId>& candidate, const whole::DurableLog& disk);  // none: itself

  const NodeNumber node_;
  whole::Violations& violations_;
  Position reached_;
  std::map<BlockNumber, Position> committed_;  // the highest
  std::map<Position, std::optional<NodeId>> voted_for_;
  std::set<Position> may_stand_after_;  // terms in which it asked for pre-votes, or led
};

}  // namespace hanse::channel
