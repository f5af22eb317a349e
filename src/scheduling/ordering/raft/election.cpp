// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Terms, votes and timers.
#include <fmt/format.h>

#include <algorithm>

#include "scheduling/ordering/raft/raft.hpp"
#include "scheduling/ordering/raft/rules.hpp"

namespace hanse::ordering::raft {

namespace {

constexpr TimeMs kTickMsMax =
    100;  // a longer time between two ticks is a pause of this process, or a jump of its clock
constexpr TimeMs kHeartbeatsPerViewTimeout = 12, kHeartbeatsMissedMax = 5;

TimeMs heartbeat_ms(const Limits& limits) {
  return std::max<TimeMs>(limits.view_timeout_ms / kHeartbeatsPerViewTimeout, 1);
}

}  // namespace

void Raft::enter_term(Term term, std::optional<NodeIndex> voted_for, Effects& effects) {
  term_ = term;
  voted_for_ = voted_for;
  leader_.reset();
  heard_at_.reset();
  pre_votes_.clear();
  votes_.clear();
  failed_terms_ = std::min(failed_terms_ + 1, 20);
  term_entered_at_ = awake_ms_;
  election_at_ = awake_ms_ + election_timeout() + stagger();
  for (auto& [number, slot] : slots_) slot.entry.reset();
  forget_unreferenced(effects);
  if (!PLANTED(raft_term_not_durable)) persist_term(effects);
}

// A replica that lost its log records nothing, which would supersede the record of that loss.
void Raft::persist_term(Effects& effects) {
  if (votes()) persist(TermRecord{epoch(), term_, voted_for_, log_term_, successor_}, effects);
}

// A request of an earlier term is refused aloud: its sender may have the only log that can win, once it knows the term.
void Raft::on(const VoteRequest& request, NodeIndex from, Effects& effects) {
  if (!votes() || successor_.value_or(from) != from) return;
  // A store without votes may be what is left of a lost disk. The blocks tell (note_earlier_life).
  if (begun_ms_ != 0 && is_dispensable() && request.decided > decided_.number) return;
  const bool is_free = request.is_pre_vote ? !hears_leader() : is_free_to_vote(voted_for_, from);
  const bool is_granted = request.term == term_ && is_free && is_up_to_date(request.log, log_end());
  if (request.is_pre_vote && !is_free) PROBE(raft_leader_kept);
  if (request.log < log_end()) PROBE(raft_log_refused);
  if (is_granted && !request.is_pre_vote && voted_for_ != from) {
    voted_for_ = from;
    pre_votes_.clear();
    election_at_ = awake_ms_ + election_timeout() + stagger();
    if (!PLANTED(raft_vote_not_durable)) persist_term(effects);
  }
  send(from, VoteReply{epoch(), term_, request.is_pre_vote, is_granted}, effects);
}

// A candidate whose timer has run out asks for pre-votes again, and still wins by votes that come late.
void Raft::on(const VoteReply& reply, NodeIndex from, Effects& effects) {
  if (!votes_.empty() && counts_as_vote(reply, term_)) votes_.insert(from);
  if (!pre_votes_.empty() && reply.is_pre_vote && reply.is_granted && reply.term == term_) pre_votes_.insert(from);
  count_votes(effects);
}

void Raft::count_votes(Effects& effects) {
  if (is_majority(votes_)) lead(effects);
  else if (is_majority(pre_votes_)) campaign(effects);
}

bool Raft::is_majority(const std::set<NodeIndex>& nodes) const {
  if (PLANTED(raft_heads_counted)) return 2 * nodes.size() > sealers_.size();
  WeightSum sum = 0;
  for (const NodeIndex node : nodes) sum += sealers_.weight(node);
  return sum >= sealers_.quorum();
}

void Raft::ask_for_pre_votes(Effects& effects) {
  if (PLANTED(raft_no_pre_vote)) return campaign(effects);
  if (!votes_.empty()) PROBE(raft_election_failed);
  pre_votes_ = {*self_index_};
  election_at_ = awake_ms_ + election_timeout() + stagger();
  broadcast_role(effects);
  count_votes(effects);
}

// Its own vote counts at once: all that it sends as a leader waits for the record of that vote.
void Raft::campaign(Effects& effects) {
  enter_term(term_ + 1, self_index_, effects);
  votes_ = {*self_index_};
  if (is_majority(votes_)) lead(effects);
  else broadcast_role(effects);
}

void Raft::lead(Effects& effects) {
  if (PLANTED(raft_leader_drops_log)) log_.clear();
  if (log_.size() > 1) PROBE(raft_several_inherited);
  leader_ = Leader{*self_index_, log_end().number};
  pre_votes_.clear();
  votes_.clear();
  for (NodeIndex node = 0; node < sealers_.size(); ++node) peers_[node] = {.heard_at = awake_ms_};
  effects.push_back(Note{fmt::format("became leader in term {} of epoch {}: last decided block {}, {} re-proposed",
                                     term_, epoch(), decided_.number, log_.size())});
  for (const auto& [number, logged] : log_) {
    slots_[number].entry = Entry{.proposal = logged.proposal, .since = awake_ms_};
    send_entry(std::nullopt, logged.proposal, effects);
  }
  broadcast_role(effects);
  advance(effects);
}

// A heartbeat, or the requests that are open.
void Raft::broadcast_role(Effects& effects) {
  broadcast_at_ = awake_ms_ + heartbeat_ms(limits_);
  if (sealers_.size() == 1) return;
  if (is_leader()) send(std::nullopt, AppendEntry{epoch(), term_, leader_->inherited, std::nullopt}, effects);
  if (!votes_.empty()) send(std::nullopt, VoteRequest{epoch(), term_, false, log_end(), decided_.number}, effects);
  if (!pre_votes_.empty()) send(std::nullopt, VoteRequest{epoch(), term_, true, log_end(), decided_.number}, effects);
}

void Raft::on_tick(TimeMs now, std::optional<TimeMs>, std::uint64_t, bool behind, Effects& effects) {
  if (now_ != 0) awake_ms_ += std::clamp<TimeMs>(now - now_, 0, kTickMsMax);
  now_ = std::max(now_, now);
  if (is_halted()) return;
  if (hears_leader() && !undecided_in_flight() && awake_ms_ - term_entered_at_ > 4 * election_timeout())
    failed_terms_ = 0;
  if (!behind) in_sync_at_ = awake_ms_;
  if (is_leader() && !hears_majority()) step_down("lost contact with the majority", effects);
  if (is_leader() && awake_ms_ - std::max(in_sync_at_, decided_at_) > 4 * election_timeout())
    step_down("this node is lagging behind its peers", effects);
  if (is_leader() && refuses_next_entry()) step_down("its clock was corrected after it proposed a block", effects);
  schedule_early_election();
  const bool may_stand = votes() && !has_resigned_ && !is_leader() && !successor_ && !behind;
  if (may_stand && awake_ms_ >= election_at_) ask_for_pre_votes(effects);
  if (awake_ms_ >= broadcast_at_) broadcast_role(effects);
  advance(effects);
}

// Its heartbeats would keep those that it reaches from electing another leader.
void Raft::step_down(std::string_view reason, Effects& effects) {
  PROBE(raft_stepped_down);
  effects.push_back(Note{fmt::format("stepping down as leader in term {}: {}", term_, reason)});
  leader_.reset();
  election_at_ = awake_ms_ + election_timeout() + stagger();
}

void Raft::on_paused_tick(TimeMs now) { now_ = std::max(now_, now); }

// A leader whose session has ended need not be waited for. If the others still hear it, they refuse the pre-vote.
void Raft::on_peer_gone(const NodeId& peer) {
  if (!leader_ || sealers_.node(leader_->node) != peer) return;
  heard_at_.reset();
  election_at_ = std::min(election_at_, awake_ms_ + heartbeat_ms(limits_) / 2 + stagger());
}

void Raft::on_resigned(Effects& effects) {
  pre_votes_.clear();
  votes_.clear();
  if (is_leader()) step_down("this node is shutting down", effects);
}

void Raft::on_peer_stopping(const NodeId& peer) {
  on_peer_gone(peer);
  if (leader_ && sealers_.node(leader_->node) == peer) leader_->is_stopping = true;
}

// While entries are in flight, the followers' logs may differ, and the first in line might be denied.
void Raft::schedule_early_election() {
  if (!leader_ || !leader_->is_stopping || undecided_in_flight()) return;
  leader_->is_stopping = false;
  election_at_ = std::min(election_at_, awake_ms_ + stagger());
}

bool Raft::hears_majority() const {
  std::set<NodeIndex> heard{*self_index_};
  for (const auto& [node, peer] : peers_)
    if (awake_ms_ - peer.heard_at < 2 * election_timeout()) heard.insert(node);
  return is_majority(heard);
}

// This ends a little before the first timer of another sealer runs out.
bool Raft::hears_leader() const {
  return is_leader() || (heard_at_ && awake_ms_ - *heard_at_ < election_timeout() - heartbeat_ms(limits_));
}

TimeMs Raft::election_timeout() const { return backed_off(kHeartbeatsMissedMax * heartbeat_ms(limits_)); }

// Sealers stand for election one after the other, beginning behind the last leader, or with another one in each term.
TimeMs Raft::stagger() const {
  const std::size_t count = sealers_.size(), first = (leader_ ? leader_->node + 1 : term_) % count;
  const auto rank = static_cast<TimeMs>((self_index_.value_or(0) + count - first) % count);
  return rank * election_timeout() / std::max(kHeartbeatsMissedMax, static_cast<TimeMs>(count));
}

TimeMs Raft::backed_off(TimeMs timeout) const {
  return std::min(timeout << std::max(failed_terms_ - 1, 0), std::max(timeout, limits_.view_timeout_ms_max));
}

}  // namespace hanse::ordering::raft
