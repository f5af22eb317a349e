// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of one number: PrePrepare, Prepare, execution, Commit, decision.
#include "scheduling/ordering/pbft/pbft.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/plant.hpp"
#include "base/probe.hpp"

namespace hanse::ordering::pbft {

Pbft::Pbft(const Start& start, Limits limits)
    : Replica(start, limits), leaders_(config_.sealers.size(), config_.leader_period, limits.window_max) {
  if (!decided_.certificate || decided_.certificate->epoch != epoch()) epoch_base_ = decided_.number;
  if (!start.steps.empty() && start.steps.front().epoch == epoch() &&
      start.steps.front().number > start.genesis_number + 1)
    leaders_.begin_at(start.steps.front().number, start.steps.front().first_view);   // the epoch began further back
  for (const auto& step : start.steps) {
    if (step.epoch != epoch()) epoch_base_ = std::max(epoch_base_, step.number);
    else if (!PLANTED(leaders_forgotten)) leaders_.on_decided(step.number, step.first_view);
  }
  restore(start.records);
}

// ---------------------------------------------------------------------------------------------------- small questions

Pbft::Slot* Pbft::slot_of(BlockNumber number) {
  if (number <= decided_.number) return nullptr;
  if (number > decided_.number + limits_.window_max && !PLANTED(numbers_unbounded)) return nullptr;
  return &slots_[number];
}

const Pbft::Slot* Pbft::slot_at(BlockNumber number) const {
  auto it = slots_.find(number);
  return it == slots_.end() ? nullptr : &it->second;
}

// Within a view > 0 the sender of its NewView leads a window from the first fresh number on (leader_rule.hpp).
NodeIndex Pbft::leader(BlockNumber number) const {
  if (view_ > 0 && plan_ && number < plan_->first_fresh() + limits_.window_max)
    return static_cast<NodeIndex>(view_ % sealers_.size());
  return leaders_.leader(number, view_);
}

BlockNumber Pbft::next_free() const {
  BlockNumber number = decided_.number + 1;
  if (plan_ && !PLANTED(newview_ignored)) number = std::max(number, plan_->first_fresh());
  for (const Slot* slot = slot_at(number); slot && slot->proposal; slot = slot_at(number)) ++number;
  return number;
}

std::optional<Hash> Pbft::tip() const {
  const BlockNumber number = next_free();
  if (number == decided_.number + 1) return decided_.proposal;
  const Slot* below = slot_at(number - 1);
  return below ? below->proposal : std::nullopt;
}

BlockNumber Pbft::prepared() const {
  BlockNumber number = decided_.number;
  for (const Slot* slot = slot_at(number + 1); in_view_ && slot && slot->prepared; slot = slot_at(number + 1)) ++number;
  return number;
}

// True when an executed, undecided ancestor-to-be of `number` in this view ended the epoch.
bool Pbft::ends_epoch_below(BlockNumber number) const {
  if (PLANTED(epoch_end_ignored)) return false;
  for (const auto& [n, slot] : slots_) {
    if (n >= number) break;
    if (!slot.proposal) continue;
    const auto* summary = executed(*slot.proposal);
    if (summary && summary->next_config) return true;
  }
  return false;
}

bool Pbft::plan_allows(BlockNumber number, const Hash& proposal) const {
  return new_view_allows(view_, plan_, number, proposal);
}

// ------------------------------------------------------------------------------------------------------------- events

void Pbft::on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) {
  auto index = sealers_.index_of(from);
  if (PLANTED(strangers_count) && !index) index = from.bytes[0] % sealers_.size();
  if (!index || is_halted()) return;
  const auto handle = [&](const auto& one) {
    if constexpr (requires { on(one, *index, signature, effects); }) on(one, *index, signature, effects);
  };
  std::visit(handle, message);
}

void Pbft::on(const PrePrepare& message, NodeIndex from, const Bytes&, Effects& effects) {
  const auto& head = message.proposal.head;
  const bool of_this_epoch = head.epoch == epoch() || PLANTED(epoch_not_bound);
  if (!of_this_epoch || message.view < view_ || head.number <= decided_.number)
    return answer_stale(from, head.epoch, head.number, message.view, effects);
  Slot* slot = slot_of(head.number);
  if (!slot) return;
  if (message.view > view_ || !in_view_) {                     // may be right as soon as the NewView is here
    if (!slot->early || slot->early->second.view < message.view) slot->early = {from, message};
    return;
  }
  if (from != leader(head.number) || head.proposer != from || head.first_view != view_) return;
  const bool of_new_view = plan_ && head.number < plan_->first_fresh();     // those need no PrePrepare
  if (of_new_view && !PLANTED(newview_ignored) && !(PLANTED(votes_below_base) && head.number <= plan_->decided)) return;
  if (slot->proposal) return;                                  // the first one wins; another is equivocation
  if (!PLANTED(hash_from_wire) && payload_hash_of(group_.suite, message.proposal.payload) != head.payload_hash) return;
  accept_proposal(head.number, message.proposal, effects);
  advance(effects);
}

void Pbft::accept_proposal(BlockNumber number, const Proposal& proposal, Effects& effects) {
  const Hash hash = hash_of(proposal.head);
  slots_[number].proposal = hash;
  auto& known = known_.try_emplace(hash, Known{proposal}).first->second;
  if (!known.considered) effects.push_back(Consider{known.proposal});
}

void Pbft::on(const Prepare& vote, NodeIndex from, const Bytes& signature, Effects& effects) {
  const bool of_this_epoch = vote.epoch == epoch() || PLANTED(epoch_not_bound);
  if (of_this_epoch && vote.number <= decided_.number && from == leader(decided_.number + 1)) leader_behind_at_ = now_;
  if (!of_this_epoch || vote.number <= decided_.number || vote.view < view_)
    return answer_stale(from, vote.epoch, vote.number, vote.view, effects);
  Slot* slot = slot_of(vote.number);
  if (!slot) return;
  slot->prepares.add(from, vote, signature);
  advance(effects);
}

void Pbft::on(const Commit& vote, NodeIndex from, const Bytes& signature, Effects& effects) {
  if (vote.epoch != epoch() || vote.number <= decided_.number)
    return answer_stale(from, vote.epoch, vote.number, vote.view, effects);
  Slot* slot = slot_of(vote.number);
  if (!slot) return;
  slot->commits.add(from, vote, signature);
  check_results_agree(vote.number, effects);
  if (vote.view < view_) answer_stale(from, vote.epoch, vote.number, vote.view, effects);
  advance(effects);
}

void Pbft::on_considered(const Hash& proposal, Effects& effects) {
  auto it = known_.find(proposal);
  if (it == known_.end()) return;
  it->second.considered = true;
  try_new_view(effects);
  advance(effects);
}

void Pbft::on_executed(const ExecutionSummary& summary, Effects& effects) {
  auto it = known_.find(summary.proposal);
  if (it == known_.end() || it->second.executed) return;       // given up meanwhile
  const BlockNumber number = it->second.proposal.head.number;
  it->second.executing = false;
  it->second.executed = summary;
  note_execution(it->second.executing_since);
  Slot* slot = slot_of(number);
  if (slot && slot->claim && slot->claim->prepared.proposal == summary.proposal && slot->claim->header != Hash())
    compare_with_own_vote(number, slot->claim->header, summary.header, effects);
  if (PLANTED(epoch_at_execution) && slot && summary.next_config && number == decided_.number + 1)
    slot->certificate = Certificate{epoch(), view_, number, summary.proposal, summary.header, {}};
  check_results_agree(number, effects);
  advance(effects);
}

void Pbft::on_proposal(const Proposal& proposal, Effects& effects) {
  const Hash hash = hash_of(proposal.head);
  const BlockNumber number = proposal.head.number;
  if (proposal.head.epoch != epoch() || !slot_of(number) || known_.contains(hash)) return;
  Slot& slot = slots_[number];
  const bool certified = slot.certificate && slot.certificate->proposal == hash;
  const bool prepared_by_others = in_view_ && !slot.proposal && plan_allows(number, hash) &&
                                  slot.prepares.quorum_proposal(sealers_, view_) == hash;
  const bool reproposed = in_view_ && view_ > 0 && plan_ && plan_allows(number, hash) && number < plan_->first_fresh();
  const bool to_propose_again = !in_view_ && self_index_ && (is_claimed(hash) || PLANTED(proposals_unbounded));
  if (!prepared_by_others && !certified && !reproposed && !to_propose_again) return;   // before its payload is hashed
  if (payload_hash_of(group_.suite, proposal.payload) != proposal.head.payload_hash) return;
  if (prepared_by_others) {
    accept_proposal(number, proposal, effects);
  } else {
    known_.emplace(hash, Known{proposal});
    effects.push_back(Consider{proposal});
    if (in_view_) take_reproposals(effects);
  }
  advance(effects);
}

// ------------------------------------------------------------------------------------------- what the state now allows

void Pbft::advance(Effects& effects) {
  if (is_halted()) return;
  do {
    execute_ready(effects);
    for (BlockNumber number = decided_.number + 1; number <= decided_.number + limits_.window_max; ++number) {
      if (!slots_.contains(number)) continue;
      prepare_if(number, effects);
      note_prepared(number, effects);
      commit_if(number, effects);
      note_certificate(number, effects);
    }
  } while (decide_next(effects));
}

// Speculative, from the PrePrepare on; a certified proposal goes before what this view says.
void Pbft::execute_ready(Effects& effects) {
  Hash parent = decided_.proposal;
  for (BlockNumber number = decided_.number + 1;; ++number) {
    const Slot* slot = slot_at(number);
    if (!slot || (!slot->certificate && !slot->proposal)) return;
    const Hash& proposal = slot->certificate ? slot->certificate->proposal : *slot->proposal;
    if (!run(proposal, parent, effects)) return;
    parent = proposal;
  }
}

VoteFacts Pbft::facts_of(const Slot& slot, const Hash& proposal, const ProposalHead& head) const {
  VoteFacts facts{.condition = condition(),
                  .in_view = in_view_,
                  .is_above_epoch_end = ends_epoch_below(head.number),
                  .is_other_certified = slot.certificate && slot.certificate->proposal != proposal};
  if (head.number == decided_.number + 1) facts.parent.is_decided = head.parent == decided_.proposal;
  if (const Slot* below = slot_at(head.number - 1)) {
    facts.parent.is_prepared = below->proposal == head.parent && below->prepared;
    facts.parent.has_own_prepare = below->my_prepare == head.parent;
    facts.parent.has_own_commit =
        below->my_commit && below->my_commit->proposal == head.parent && below->my_commit->view == view_;
    facts.parent.is_claimed = below->claim && below->claim->prepared.proposal == head.parent;
  }
  return facts;
}

// Never two, also after a restart. A proposal whose time has not come waits: a tick comes back here.
void Pbft::prepare_if(BlockNumber number, Effects& effects) {
  Slot& slot = slots_[number];
  if (!slot.proposal || slot.my_prepare || number <= muted_up_to()) return;
  const auto& known = known_.at(*slot.proposal);
  const auto& head = known.proposal.head;
  if (!known.considered || !plan_allows(number, *slot.proposal)) return;
  if (!may_prepare(facts_of(slot, *slot.proposal, head))) return;
  if (!time_allows(head, parent_time(head), view_, proposal_time_max())) return;
  slot.my_prepare = slot.proposal;
  send_covered(Prepare{epoch(), view_, number, *slot.proposal}, number, effects);
}

void Pbft::note_prepared(BlockNumber number, Effects& effects) {
  Slot& slot = slots_[number];
  if (!in_view_ || slot.prepared) return;
  if (slot.proposal) {
    slot.prepared = slot.prepares.quorum(sealers_, view_, *slot.proposal);
    return;
  }
  const auto missed = slot.prepares.quorum_proposal(sealers_, view_);     // the PrePrepare did not arrive here
  if (!missed || !plan_allows(number, *missed)) return;
  PROBE(prepared_unseen);
  if (known_.contains(*missed)) {
    slot.proposal = missed;
    slot.prepared = slot.prepares.quorum(sealers_, view_, *missed);
    return;
  }
  fetch(*missed, slot.prepares.voters(view_, *missed), effects);
}

// The prepared record with proposal, bodies and header is durable before the Commit leaves.
void Pbft::commit_if(BlockNumber number, Effects& effects) {
  Slot& slot = slots_[number];
  if (!slot.prepared || slot.my_commit) return;
  const auto known = known_.find(slot.prepared->proposal);
  if (known == known_.end() || !known->second.executed) return;
  if (!may_commit(facts_of(slot, known->first, known->second.proposal.head), slot.prepared->view, view_)) return;
  const Commit vote{epoch(), slot.prepared->view, number, slot.prepared->proposal, known->second.executed->header};
  const bool recorded = slot.claim && slot.claim->prepared.view == vote.view && slot.claim->prepared.proposal == vote.proposal;
  if (recorded) PROBE(commit_repeated);
  slot.my_commit = vote;
  slot.claim = OwnClaim{*slot.prepared, known->second.proposal.head, vote.header};
  if (!covers(recorded_, number + limits_.window_max)) raise_bound(number, effects);   // in a sync that is due anyway
  if (!PLANTED(commit_not_durable) && !recorded)
    persist(PreparedRecord{known->second.proposal, *slot.prepared, vote.header}, effects);
  broadcast(vote, effects);
  sent_at_ = now_;
}

void Pbft::note_certificate(BlockNumber number, Effects& effects) {
  Slot& slot = slots_[number];
  if (!slot.certificate) slot.certificate = slot.commits.quorum(sealers_);
  if (!slot.certificate || known_.contains(slot.certificate->proposal)) return;
  PROBE(certified_unseen);
  std::vector<NodeIndex> from;
  for (const auto& one : slot.certificate->signatures) from.push_back(one.node);
  fetch(slot.certificate->proposal, from, effects);
}

// Decides number decided + 1 when it is certified and executed here with the certified header.
bool Pbft::decide_next(Effects& effects) {
  const BlockNumber number = decided_.number + 1;
  auto at = slots_.find(number);
  if (is_halted() || at == slots_.end() || !at->second.certificate) return false;
  if (PLANTED(abort_forgets_decision) && !in_view_) return false;
  auto it = known_.find(at->second.certificate->proposal);
  if (it == known_.end() || !it->second.executed) return false;
  const Certificate certificate = *at->second.certificate;
  if (!check_header(certificate, it->second.executed->header, effects)) return false;
  const Known known = std::move(it->second);
  if (!in_view_) PROBE(decided_out_of_view);
  if (certificate.view < view_) PROBE(result_of_an_old_view);
  decided_ = {number, certificate.proposal, certificate.header, known.proposal.head.time_ms, certificate};
  decided_at_.emplace_back(number, now_);
  if (decided_at_.size() > limits_.window_max) decided_at_.pop_front();
  leaders_.on_decided(number, known.proposal.head.first_view);
  slots_.erase(slots_.begin(), slots_.upper_bound(number));
  note_pace();
  progress_at_ = now_;
  failed_views_ = 0;
  end_dissent(*known.executed);
  effects.push_back(Decide{known.proposal, certificate, *known.executed});
  known_.erase(certificate.proposal);                          // its overlay lives until the host has appended it
  if (known.executed->next_config) switch_epoch(*known.executed->next_config, effects);
  forget_unreferenced(effects);
  take_reproposals(effects);
  return true;
}

// Sealers of weight > f signed another header than mine for a proposal that is prepared here: vote no more. When no
// header can reach a quorum any more: halt.
void Pbft::check_results_agree(BlockNumber number, Effects& effects) {
  Slot* slot = slot_of(number);
  if (!slot || !slot->prepared || fault_) return;
  const auto* mine = executed(slot->prepared->proposal);
  if (!mine) return;
  if (slot->commits.weight_against(sealers_, slot->prepared->proposal, mine->header) <= sealers_.faulty_max()) return;
  const auto other = slot->commits.other_header(slot->prepared->proposal, mine->header);
  fault_ = Condition::dissenting;
  std::string difference = fmt::format("block {} produced header {} on this node but {} on other nodes", number,
                                       to_hex0x(mine->header), to_hex0x(*other));
  if (!slot->commits.some_header_can_win(sealers_, slot->prepared->proposal))
    return halt(difference + "; no result can reach a quorum", effects);
  effects.push_back(Note{difference + "; this node has stopped voting"});
}

// ------------------------------------------------------------------------------------------------------------ sealing

std::optional<BlockNumber> Pbft::may_propose() const {
  if (!votes() || has_resigned_ || !in_view_ || (plan_ && decided_.number < plan_->decided)) return std::nullopt;
  const BlockNumber number = next_free();
  if (number > decided_.number + limits_.window_max || leader(number) != *self_index_) return std::nullopt;
  const Slot* slot = slot_at(number);
  if (number <= muted_up_to() || (slot && (slot->my_pre_prepare || slot->certificate))) return std::nullopt;
  if (ends_epoch_below(number)) {
    PROBE(epoch_end_held_up);
    return std::nullopt;
  }
  if (number == decided_.number + 1) return number;
  const Slot* below = slot_at(number - 1);
  const auto* parent = below && below->proposal ? find(*below->proposal) : nullptr;
  if (!parent) return std::nullopt;
  const bool same_leader = leader(number - 1) == *self_index_ && parent->head.proposer == *self_index_;
  const bool parent_voted = below->my_prepare == below->proposal;
  return below->prepared || (same_leader && parent_voted) ? std::optional(number) : std::nullopt;
}

void Pbft::on_proposed(const Hash& hash, const Proposal& proposal, Effects& effects) {
  Slot& slot = slots_[proposal.head.number];
  slot.proposal = hash;
  slot.my_pre_prepare = PrePrepare{view_, proposal};
  slot.resend_rounds = 0;
  send_covered(*slot.my_pre_prepare, proposal.head.number, effects);
  advance(effects);
}

}  // namespace hanse::ordering::pbft
