// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A restart, after which a replica is a follower, and the way back of one that has lost its log.
#include <fmt/format.h>

#include <algorithm>

#include "scheduling/ordering/raft/raft.hpp"
#include "scheduling/ordering/raft/rules.hpp"

namespace hanse::ordering::raft {

Raft::Raft(const Start& start, Limits limits) : Replica(start, limits) {
  for (const Record& record : start.records) {
    if (const auto* lost = std::get_if<VotesLostRecord>(&record)) lost_ = LostVotes{lost->question, lost->recovery};
    const auto* state = std::get_if<TermRecord>(&record);
    if (!state) continue;
    lost_.reset();
    if (state->epoch > epoch()) fault_ = Condition::halted;  // start() says why
    if (state->epoch != epoch()) continue;
    term_ = state->term;
    voted_for_ = state->voted_for;
    log_term_ = state->log_term;
    successor_ = state->successor;
  }
  if (PLANTED(raft_vote_forgotten)) voted_for_.reset();
  if (!lost_) restore_log(start.records);
  else if (decided_.certificate && decided_.certificate->epoch == epoch()) term_ = decided_.certificate->view;
  if (log_end() == LogEnd{}) begun_ms_ = start.begun_ms;  // it has heard of terms, and nothing else
}

// Entries of a later term were stored, but that log was never adopted.
void Raft::restore_log(const std::vector<Record>& records) {
  Hash parent = decided_.proposal;
  for (const Record& record : records) {
    const auto* entry = std::get_if<EntryRecord>(&record);
    if (!entry || entry->proposal.head.epoch != epoch() || entry->proposal.head.parent != parent) continue;
    if (entry->term != log_term_ && !PLANTED(raft_cut_entries_return)) continue;
    parent = hash_of(entry->proposal.head);
    log_[entry->proposal.head.number] = {parent, entry->header};
    known_.emplace(parent, Known{entry->proposal, true});  // its bodies are durable with it
  }
}

// Asking for pre-votes disturbs no leader, so there is no need to wait for one first.
void Raft::start(Effects& effects) {
  if (is_halted()) return halt_for_older_ledger(effects);
  election_at_ = stagger();
  if (PLANTED(raft_leads_after_restart) && votes() && voted_for_ == self_index_ && log_term_ == term_) lead(effects);
}

// A certified entry that this replica acknowledged stays in its log until it is decided here. If it is not there, or is
// older than a ledger in which this replica never voted, the disk was lost or an older copy was put back.
void Raft::note_earlier_life(const ProposalHead& head, const Certificate& certificate, Effects& effects) {
  if (lost_ || !is_dispensable()) return;
  const bool has_signed = std::ranges::count(certificate.signatures, *self_index_, &IndexedSignature::node) > 0;
  if (!(has_signed && !log_.contains(head.number)) && !is_older_than_ledger(head)) return;
  lost_ = LostVotes{record_votes_lost(head.number, effects)};
  log_.clear();
  log_term_ = 0;
  enter_term(term_, std::nullopt, effects);
}

std::optional<std::uint64_t> Raft::question() const { return lost_ ? std::optional(lost_->question) : std::nullopt; }

// Later answers would raise the term that is waited for with each election that it causes.
void Raft::on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber, View view) {
  const auto index = sealers_.index_of(from);
  if (lost_ && index && question == lost_->question && of == epoch() && (!term_min() || !self_index_))
    lost_->answers.emplace(*index, view);
}

// Known once every majority has a member among those who answered.
std::optional<Term> Raft::term_min() const {
  if (!lost_) return std::nullopt;
  WeightSum sum = 0;
  Term highest = 0;
  for (const auto& [node, term] : lost_->answers) {
    sum += sealers_.weight(node);
    highest = std::max(highest, term);
  }
  return sum > sealers_.faulty_max() ? std::optional(highest + 1) : std::nullopt;
}

// An observer gets its blocks from the sealers. If all of them are still in this epoch, it never voted in a later one.
void Raft::observe_again_if(Effects& effects) {
  if (!lost_ || self_index_) return;
  if (lost_->answers.size() < sealers_.size() && !pass_restore_barrier()) return;
  lost_.reset();
  persist(TermRecord{epoch()}, effects);
}

// The group lost more logs than it tolerates, and people have found the best one that is left (quorum_recovery.hpp).
// Or the replica was restored, and has the blocks of the newest backup (restore_barrier.hpp).
void Raft::recover_if(Effects& effects) {
  if (lost_ && !lost_->recovery) lost_->recovery = pass_restore_barrier();
  if (!lost_ || !lost_->recovery) return;
  const RecoveryPoint point = *lost_->recovery;
  if (epoch() != point.epoch || decided_.number < point.decided) return;
  lost_.reset();
  successor_ = point.successor;
  log_term_ = 0;
  enter_term(std::max(term_, point.view), std::nullopt, effects);
  effects.push_back(Note{fmt::format("voting resumes from term {} of epoch {}, {}", term_, epoch(),
                                     point.successor ? "based on the other sealers' statements" : "after a restore")});
}

// Until a recovered replica has adopted the successor's log, that log may hold final blocks that it has not seen.
BlockNumber Raft::last_possibly_final() const { return decided_.number + (successor_ ? 1 : 0); }

// Its vote in this term may be spent, and is recorded as one for itself.
void Raft::vote_again_if(Effects& effects) {
  const auto term = term_min();
  if (!term || !leader_ || !may_vote_again(term_, *term, decided_.number, leader_->inherited)) return;
  lost_.reset();
  voted_for_ = self_index_;
  successor_.reset();
  log_term_ = term_;
  persist_term(effects);
  effects.push_back(Note{
      fmt::format("voting resumes from term {} of epoch {}: every block that this node may have voted on is decided",
                  term_, epoch())});
}

}  // namespace hanse::ordering::raft
