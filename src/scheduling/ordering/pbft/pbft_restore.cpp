// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A restart: (epoch, view) is the highest in any durable record. Recorded Commits of it are repeated; PrePrepares and
// Prepares leave only above the recorded bound.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/plant.hpp"
#include "base/probe.hpp"
#include "scheduling/ordering/pbft/pbft.hpp"

namespace hanse::ordering::pbft {

void Pbft::restore(const std::vector<Record>& records) {
  for (const auto& record : records) {
    if (const auto* lost = std::get_if<VotesLostRecord>(&record)) lost_.emplace(lost->question, lost->recovery);
    if (const auto* view = std::get_if<ViewRecord>(&record)) {
      lost_.reset();
      earlier_life_ = view->earlier_life;
    }
  }
  const bool recovers = lost_ && lost_->recovery();
  for (const auto& record : records) {
    const auto* prepared = std::get_if<PreparedRecord>(&record);
    if (prepared && recovers) {
      keep_claim(*prepared);
      continue;
    }
    auto [of, view] = epoch_and_view(record);
    if (const auto* asked = std::get_if<ViewRecord>(&record); asked && asked->stated_from && PLANTED(promise_forgotten))
      view = *asked->stated_from;
    if (of == epoch()) view_ = std::max(view_, view);
    if (of > epoch()) fault_ = Condition::halted;  // start() says why
  }
  for (const auto& record : records) {
    const auto* entered = std::get_if<ViewRecord>(&record);
    if (!entered || entered->epoch != epoch() || entered->view != view_ || !entered->entered_by) continue;
    new_view_ = entered->entered_by;
    plan_ = plan_of(group_, sealers_, *new_view_, epoch_base_, limits_.window_max);
  }
  in_view_ = view_ == 0 || plan_ || PLANTED(newview_not_needed);
  if (!in_view_) PROBE(restored_without_new_view);
  for (const auto& record : records)
    if (const auto* prepared = std::get_if<PreparedRecord>(&record); prepared && !recovers) restore_prepared(*prepared);
  for (const auto& record : records)
    if (const auto* bound = std::get_if<VoteBound>(&record); bound && !PLANTED(double_vote_after_restart))
      muted_ = *bound;
}

void Pbft::restore_prepared(const PreparedRecord& record) {
  const auto& prepared = record.prepared;
  Slot* slot = prepared.epoch == epoch() ? slot_of(prepared.number) : nullptr;
  if (!slot) return;
  if (!slot->claim || slot->claim->prepared.view <= prepared.view)
    slot->claim = OwnClaim{prepared, record.proposal.head, record.header};
  known_.try_emplace(prepared.proposal, Known{record.proposal, true});  // its bodies are durable with it
  if (!in_view_ || prepared.view != view_) return;
  slot->proposal = prepared.proposal;
  slot->prepared = prepared;  // the Commit is repeated after execution
}

// Votes that may have been lost with the crash are sent again; what is known is considered and executed again.
void Pbft::start(Effects& effects) {
  if (is_halted()) return halt_for_older_ledger(effects);
  for (const auto& [number, slot] : slots_) {
    if (!slot.proposal) continue;
    const auto& known = known_.at(*slot.proposal);
    if (!known.considered) effects.push_back(Consider{known.proposal});
  }
  take_reproposals(effects);
  if (votes() && was_in_epoch_before()) leave_view(1, effects);
  if (votes()) {
    progress_at_ = now_ - limits_.resend_ms;
    sent_at_ = now_ - limits_.resend_ms;
    resend(effects);
  }
  advance(effects);
}

// ---------------------------------------------------------------------------------------------------- a lost log

// A bound of a later view does not say how far it went in an earlier one.
bool Pbft::may_have_proposed(const ProposalHead& head) const {
  return std::ranges::any_of(std::array{muted_, recorded_}, [&](const VoteBound& bound) {
    return bound.epoch == head.epoch &&
           (bound.view > head.first_view || (bound.view == head.first_view && head.number <= bound.number));
  });
}

// A block from the others may show that this key has voted in a life of which the log knows nothing: it bears a Commit
// that is not recorded here, it was proposed from here above the recorded bound, or it is older than the ledger of a
// sealer that has not voted in it. The disk was lost with all that told of it, or an older copy was put back. Where the
// others are no quorum without this replica, its silence would end the group: whoever restores a backup there takes
// that upon himself.
void Pbft::note_earlier_life(const ProposalHead& head, const Certificate& certificate, Effects& effects) {
  if (lost_ || is_halted() || !is_dispensable()) return;
  const Slot* slot = slot_at(head.number);
  const bool committed = std::ranges::find(certificate.signatures, *self_index_, &IndexedSignature::node) !=
                             certificate.signatures.end() &&
                         !(slot && slot->claim);
  const bool proposed = head.proposer == *self_index_ && !may_have_proposed(head);
  if (committed || proposed || is_older_than_ledger(head)) lost_.emplace(record_votes_lost(head.number, effects));
}

std::optional<std::uint64_t> Pbft::question() const { return lost_ ? std::optional(lost_->question()) : std::nullopt; }

// One block more than the rule requires, because that block's certificate proves the view that the others have reached.
BlockNumber Pbft::awaited_block() const {
  if (!lost_ || lost_->recovery() || !self_index_) return 0;
  const auto number = lost_->last_possible_vote(sealers_, *self_index_, limits_.window_max);
  return number ? *number + 1 : 0;
}

// A view proposes again every block that may be final. The other claims may never be decided, so they stop counting.
BlockNumber Pbft::last_possibly_final() const {
  if (!earlier_life_ || earlier_life_->epoch != epoch()) return decided_.number;
  BlockNumber claimed = earlier_life_->number;
  if (in_view_ && plan_) claimed = std::min(claimed, plan_->first_fresh() - 1);
  return std::max(decided_.number, claimed);
}

void Pbft::on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber decided, View view) {
  const auto index = sealers_.index_of(from);
  if (lost_ && index && question == lost_->question() && of == epoch()) lost_->answered(*index, decided, view);
}

// From here on this replica is one that asked for that view before it restarted: nothing is voted in a lower one. Where
// the others have entered that view or a higher one meanwhile, it is in it like them.
void Pbft::vote_again_if(Effects& effects) {
  if (!lost_ || is_halted()) return;
  if (lost_->recovery()) {
    if (self_index_) recover_if(effects);
    return;
  }
  const bool proved = decided_.certificate && decided_.certificate->epoch == epoch();
  const View reached = std::max(view_, proved ? decided_.certificate->view : 0);
  const auto restored = pass_restore_barrier();
  const NodeIndex self = self_index_.value_or(static_cast<NodeIndex>(sealers_.size()));
  const std::optional<View> view =
      restored ? restored->view : lost_->view_to_ask_for(sealers_, self, decided_.number, reached, limits_.window_max);
  if (!view) return;
  lost_.reset();
  if (!self_index_) {  // an observer or a candidate, which can now vote as soon as it gets a seat
    persist(view_record(new_view_), effects);
    return;
  }
  effects.push_back(Note{
      fmt::format("voting resumes from view {} of epoch {}: every block that this node may have voted on is decided",
                  std::max(*view, view_), epoch())});
  if (view_ >= *view) persist(view_record(new_view_), effects);
  else leave_view(*view, effects);
}

ViewRecord Pbft::view_record(std::optional<NewView> entered_by) const {
  ViewRecord record{epoch(), view_, std::move(entered_by)};
  if (earlier_life_ && earlier_life_->epoch == epoch()) record.earlier_life = earlier_life_;
  return record;
}

// ---------------------------------------------------------------------------------------------------- quorum recovery

// What others may have helped to decide is known from the start, and proposed again when this replica votes.
void Pbft::keep_claim(const PreparedRecord& claim) {
  if (claim.prepared.number <= decided_.number) return;
  known_.try_emplace(claim.prepared.proposal, Known{claim.proposal, true});  // its bodies are durable with it
  others_claims_.push_back(claim);
}

bool Pbft::awaits(const Hash& proposal) const {
  return std::ranges::any_of(others_claims_, [&](const auto& one) { return one.prepared.proposal == proposal; });
}

// The life whose log was lost may have seen the end of that epoch, and have voted in view 0 of the next one. It has not
// asked for more than view 1 there, nor entered it: for that it would have needed others.
bool Pbft::was_in_epoch_before() const {
  if (!earlier_life_ || epoch() != earlier_life_->epoch + 1 || epoch_base_ > earlier_life_->number || view_ > 0)
    return false;
  PROBE(next_epoch_begun_before);
  return true;
}

// Like a replica that has asked for the view from which on everybody votes, with the claims of all others for its own.
void Pbft::recover_if(Effects& effects) {
  const RecoveryPoint point = *lost_->recovery();
  if (epoch() < point.epoch || decided_.number < point.decided) return;
  lost_.reset();
  earlier_life_ = EarlierLife{point.epoch, point.claimed};
  for (const PreparedRecord& claim : std::exchange(others_claims_, {})) {
    Slot* slot = claim.prepared.epoch == epoch() ? slot_of(claim.prepared.number) : nullptr;
    if (slot && (!slot->claim || slot->claim->prepared.view < claim.prepared.view))
      slot->claim = OwnClaim{claim.prepared, claim.proposal.head, claim.header};
  }
  const View from = epoch() == point.epoch ? point.view : was_in_epoch_before() ? 1 : 0;
  effects.push_back(Note{fmt::format("voting resumes from view {} of epoch {}, based on the other sealers' statements",
                                     std::max(from, view_), epoch())});
  PROBE(recovered_by_statements);
  if (view_ >= from) persist(view_record(new_view_), effects);
  else leave_view(from, effects);
}

}  // namespace hanse::ordering::pbft
