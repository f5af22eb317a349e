// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/checkers/clock_checker.hpp"

namespace hanse::sim {

void ClockChecker::on_clock_read(NodeNumber node, TimeMs wall_ms) {
  latest_ms_[node] = wall_ms;
  highest_ms_[node] = std::max(highest_ms_[node], wall_ms);
}

// Under Raft the leader must not even propose such a time, because the next leader may inherit the entry.
void ClockChecker::on_asked(NodeNumber node, const ordering::Message& message) {
  if (const auto* append = std::get_if<raft::AppendEntry>(&message); append && append->entry) {
    known_.learn(append->entry->head);
    if (is_unfounded(append->entry->head))
      known_.violate("timely", "n{} proposes n{} with a time that no majority has reached", node,
                     append->entry->head.number);
  }
  const auto* prepare = std::get_if<pbft::Prepare>(&message);
  if (prepare == nullptr || !prepared_.emplace(node, prepare->proposal).second) return;
  const ProposalHead* head = known_.head(prepare->proposal);
  if (head == nullptr || head->first_view < prepare->view) return;
  const TimeMs ahead_ms = head->time_ms - latest_ms_[node];
  if (ahead_ms > known_.plan().limits.proposal_ahead_ms_max && is_unfounded(*head))
    known_.violate("timely", "n{} prepares n{}, which is {} ms ahead of its clock", node, head->number, ahead_ms);
}

bool ClockChecker::is_unfounded(const ProposalHead& head) const {
  const Plan& plan = known_.plan();
  const ProposalHead* parent = known_.head(head.parent);
  if (parent != nullptr && head.time_ms - parent->time_ms <= empty_block_period(*plan.configs[head.epoch]))
    return false;
  std::set<NodeNumber> reached;
  for (NodeNumber node = 0; node < plan.nodes.size(); ++node) {
    const auto highest = highest_ms_.find(node);
    if (plan.nodes[node].byzantine ||
        (highest != highest_ms_.end() && head.time_ms <= highest->second + plan.limits.proposal_ahead_ms_max))
      reached.insert(node);
  }
  return known_.weight(head.epoch, reached) < known_.quorum(head.epoch);
}

}  // namespace hanse::sim
