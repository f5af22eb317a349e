// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/vote_order.hpp"

namespace hanse::channel {

void VoteOrder::leaves(const ordering::Message& message, const std::optional<NodeId>& to, BlockNumber decided,
                       const whole::DurableLog& disk) {
  if (const auto* one = std::get_if<pbft::PrePrepare>(&message)) speaks_in({one->proposal.head.epoch, one->view});
  if (const auto* one = std::get_if<pbft::Prepare>(&message)) speaks_in({one->epoch, one->view});
  if (const auto* one = std::get_if<ordering::Commit>(&message)) commits(*one, decided);
  if (const auto* one = std::get_if<pbft::ViewChange>(&message)) claims(one->list);
  if (const auto* one = std::get_if<raft::AppendEntry>(&message))
    speaks_in({one->epoch, one->term}), may_stand_after_.emplace(one->epoch, one->term);
  if (const auto* one = std::get_if<pbft::NewView>(&message);
      one && one->lists.size() < 3)  // a quorum of four, and of three
    violations_.add("new-view-valid", "n{} makes a NewView of {} lists", node_, one->lists.size());
  if (const auto* one = std::get_if<raft::VoteRequest>(&message)) stands(*one, disk);
  if (const auto* one = std::get_if<raft::VoteReply>(&message); one && !one->is_pre_vote && one->is_granted)
    votes_for({one->epoch, one->term}, to, disk);
}

void VoteOrder::speaks_in(Position position) {
  if (position < reached_)
    violations_.add("no-vote-in-a-left-view", "n{} speaks in e{} v{}, but had reached e{} v{}", node_, position.first,
                    position.second, reached_.first, reached_.second);
  reached_ = position;
}

void VoteOrder::commits(const ordering::Commit& vote, BlockNumber decided) {
  const Position position{vote.epoch, vote.view};
  speaks_in(position);
  committed_[vote.number] = position;
  const auto parent = committed_.find(vote.number - 1);
  if (vote.number - 1 > decided && (parent == committed_.end() || parent->second != position))
    violations_.add("ancestor-rule", "n{} commits n{} v{} before its parent", node_, vote.number, vote.view);
}

void VoteOrder::stands(const raft::VoteRequest& request, const whole::DurableLog& disk) {
  if (request.is_pre_vote) return void(may_stand_after_.emplace(request.epoch, request.term));
  votes_for({request.epoch, request.term}, std::nullopt, disk);
  if (!may_stand_after_.contains({request.epoch, request.term - 1}))
    violations_.add("pre-vote", "n{} begins t{} without asking for pre-votes", node_, request.term);
}

void VoteOrder::claims(const pbft::ClaimList& list) {
  speaks_in({list.epoch, list.view});
  for (const auto& [number, position] : committed_) {
    if (position.first != list.epoch || number <= list.decided || position.second >= list.view) continue;
    const auto claim = std::ranges::find(list.claims, number, &pbft::Claim::number);
    if (claim == list.claims.end() || claim->view < position.second)
      violations_.add("claims-cover-commits", "n{} asks for v{} without claiming n{}", node_, list.view, number);
  }
}

void VoteOrder::votes_for(Position term, const std::optional<NodeId>& candidate, const whole::DurableLog& disk) {
  speaks_in(term);
  for (const auto& [position, record] : disk.records())
    if (const auto* one = std::get_if<raft::TermRecord>(&record);
        one && Position(one->epoch, one->term) == term && !one->voted_for)
      violations_.add("durable before sent", "n{} votes in t{} without a record of it", node_, term.second);
  if (voted_for_.try_emplace(term, candidate).first->second != candidate)
    violations_.add("no-double-vote", "n{} votes for two candidates in t{}", node_, term.second);
}

}  // namespace hanse::channel
