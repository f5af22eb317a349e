// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/replica.hpp"

#include <fmt/format.h>

#include <limits>

#include "base/hex.hpp"

namespace hanse::ordering {

namespace {

std::optional<RestoreBarrier> barrier_in(const Start& start) {
  std::optional<RestoredBackup> backup;
  MemberReport own{.number = start.head.number, .epoch = start.config.epoch, .is_silent = true};
  for (const Record& record : start.records) {
    if (const auto* lost = std::get_if<VotesLostRecord>(&record)) backup = lost->backup;
    else if (!number_of(record)) backup.reset();
    const auto* entry = std::get_if<raft::EntryRecord>(&record);
    const auto [epoch, view] = entry ? std::pair(entry->proposal.head.epoch, entry->term) : epoch_and_view(record);
    if (epoch == own.epoch) own.view = std::max(own.view, view);
  }
  if (!backup) return std::nullopt;
  return RestoreBarrier(*backup, start.self, own);
}

}  // namespace

Replica::Replica(const Start& start, Limits limits)
    : config_(start.config),
      group_{config_.suite, config_.chain_id, config_.group_id},
      limits_(limits),
      self_(start.self),
      sealers_(config_),
      self_index_(sealers_.index_of(self_)),
      decided_(start.head),
      begun_ms_(start.records.empty() ? start.begun_ms : 0),
      next_position_(start.next_position),
      barrier_(barrier_in(start)) {}

void Replica::on_member_report(const NodeId& from, const MemberReport& report) {
  if (barrier_) barrier_->add_report(from, report);
}

std::optional<std::vector<NodeId>> Replica::restore_awaits() const {
  if (!barrier_ || !question() || barrier_->is_overtaken(config_)) return std::nullopt;
  return barrier_->awaited(config_);
}

std::optional<RecoveryPoint> Replica::pass_restore_barrier() {
  if (!barrier_) return std::nullopt;
  barrier_->advance_time(now_);
  auto point = barrier_->resume_point(config_, decided_.number);
  if (!point) return std::nullopt;
  barrier_.reset();
  if (decided_.certificate && decided_.certificate->epoch == epoch())
    point->view = std::max(point->view, decided_.certificate->view + 1);
  return point;
}

void Replica::resign(Effects& effects) {
  if (!is_dispensable()) return;
  has_resigned_ = true;
  on_resigned(effects);
}

Condition Replica::condition() const {
  if (is_halted()) return Condition::halted;
  if (question()) return Condition::votes_lost;
  return fault_.value_or(self_index_ ? Condition::voting : Condition::observing);
}

Hash Replica::hash_of(const ProposalHead& head) const {
  return proposal_hash(group_.suite, group_.chain_id, group_.group_id, head);
}

const Proposal* Replica::find(const Hash& proposal) const {
  auto it = known_.find(proposal);
  return it == known_.end() ? nullptr : &it->second.proposal;
}

const ExecutionSummary* Replica::executed(const Hash& proposal) const {
  auto it = known_.find(proposal);
  return it == known_.end() || !it->second.executed ? nullptr : &*it->second.executed;
}

std::vector<Hash> Replica::undecided_ancestors(const Hash& parent) const {
  std::vector<Hash> out;
  for (Hash at = parent; at != decided_.proposal;) {
    const Proposal* proposal = find(at);
    if (!proposal || proposal->head.number <= decided_.number) break;
    out.push_back(at);
    at = proposal->head.parent;
  }
  return out;
}

TimeMs Replica::parent_time(const ProposalHead& head) const {
  if (head.parent == decided_.proposal) return decided_.time_ms;
  const Proposal* parent = find(head.parent);
  return parent ? parent->head.time_ms : 0;
}

Hash Replica::propose(Bytes payload, Effects& effects, TimeMs after_parent_ms) {
  const auto number = may_propose();
  CHECK(number);
  Proposal proposal;
  proposal.head = {epoch(), *number, *tip(), now_, *self_index_, view(), payload_hash_of(group_.suite, payload)};
  // A Byzantine Raft leader can give the parent any timestamp, so the sum saturates.
  const TimeMs parent_ms = std::min(parent_time(proposal.head), std::numeric_limits<TimeMs>::max() - after_parent_ms);
  proposal.head.time_ms = std::max(now_ + stamp_offset_ms_, parent_ms + after_parent_ms);
  proposal.payload = std::move(payload);
  const Hash hash = hash_of(proposal.head);
  const Known& known = known_[hash] = Known{std::move(proposal), true};
  on_proposed(hash, known.proposal, effects);
  return hash;
}

bool Replica::is_sound(const Proposal& proposal, const Certificate& certificate) const {
  const ProposalHead& head = proposal.head;
  return takes_certified(certificate) && head.epoch == certificate.epoch && head.number == certificate.number &&
         hash_of(head) == certificate.proposal &&
         payload_hash_of(group_.suite, proposal.payload) == head.payload_hash &&
         (PLANTED(sync_unchecked) || sealers_.weight_of(certificate.signatures) >= sealers_.quorum());
}

bool Replica::run(const Hash& proposal, const Hash& parent, Effects& effects) {
  const auto found = known_.find(proposal);
  if (found == known_.end() || !found->second.considered || found->second.proposal.head.parent != parent) return false;
  Known& known = found->second;
  if (known.executed) return !known.executed->next_config || PLANTED(epoch_end_ignored);
  if (!std::exchange(known.executing, true)) {
    known.executing_since = now_;
    effects.push_back(Execute{known.proposal});
  }
  return false;
}

bool Replica::check_header(const Certificate& certificate, const Hash& computed, Effects& effects) {
  if (computed == certificate.header) return true;
  halt(fmt::format("block {} produced header {} on this node, but a quorum in epoch {} view {} signed {}",
                   certificate.number, to_hex0x(computed), certificate.epoch, certificate.view,
                   to_hex0x(certificate.header)),
       effects);
  return false;
}

// An upgrade can change the result of a block that enables a feature. A second vote could certify both results, so the
// replica waits for the others' certificate.
void Replica::compare_with_own_vote(BlockNumber number, const Hash& voted, const Hash& computed, Effects& effects) {
  if (computed == voted || is_halted()) return;
  fault_ = Condition::dissenting;
  dissents_until_ = std::max(dissents_until_, number);
  effects.push_back(Note{fmt::format(
      "this node voted for header {} of block {} but now computes {}; it does not vote until that block is decided",
      to_hex0x(voted), number, to_hex0x(computed))});
}

void Replica::end_dissent(const ExecutionSummary& decided) {
  if (decided.next_config) dissents_until_ = 0;  // Votes above the end of an epoch are void.
  if (decided_.number >= dissents_until_) fault_.reset();
}

void Replica::begin_epoch(const GroupConfig& next, Effects& effects) {
  CHECK(next.epoch == config_.epoch + 1);
  effects.push_back(Note{
      fmt::format("epoch {} starts after block {} with {} sealers", next.epoch, decided_.number, next.sealers.size())});
  config_ = next;
  if (!PLANTED(old_weights)) sealers_ = SealerSet(config_);
  self_index_ = sealers_.index_of(self_);
}

std::map<Hash, Replica::Known>::iterator Replica::forget(std::map<Hash, Known>::iterator known, Effects& effects) {
  effects.push_back(Forget{known->first});
  if (known->second.executing || known->second.executed) effects.push_back(Discard{known->first});
  return known_.erase(known);
}

bool Replica::is_dispensable() const {
  return self_index_ && sealers_.total() - sealers_.weight(*self_index_) >= sealers_.quorum();
}

// Blocks have the time of others. Whoever takes a new group's first block for an old one is silent with no need.
bool Replica::is_older_than_ledger(const ProposalHead& head) const {
  return begun_ms_ != 0 && head.time_ms < begun_ms_ - clock_ahead_ms_;
}

std::uint64_t Replica::record_votes_lost(BlockNumber shown_by, Effects& effects) {
  const auto question = static_cast<std::uint64_t>(std::max<TimeMs>(now_, 1));  // nobody was asked that before
  begun_ms_ = 0;
  barrier_.reset();
  persist(VotesLostRecord{question}, effects);
  effects.push_back(
      Note{fmt::format("this node is non-voting: it may have voted for block {}, but its database has no record of "
                       "that; the disk was lost or restored from an older copy",
                       shown_by)});
  return question;
}

void Replica::broadcast(Message message, Effects& effects) {
  effects.push_back(SendVote{std::nullopt, std::move(message)});
}

void Replica::persist(Record record, Effects& effects) {
  effects.push_back(Persist{next_position_++, std::move(record)});
}

void Replica::halt(std::string reason, Effects& effects) {
  fault_ = Condition::halted;
  effects.push_back(Halt{std::move(reason)});
}

void Replica::halt_for_older_ledger(Effects& effects) {
  halt(
      "the consensus log has votes from a later epoch than the ledger, so the ledger was replaced by an older copy; "
      "this node key must never vote again: add a sealer with a new key instead",
      effects);
}

}  // namespace hanse::ordering
