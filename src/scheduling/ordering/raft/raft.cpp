// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What comes in, and what is kept.
#include "scheduling/ordering/raft/raft.hpp"

#include <fmt/format.h>

#include "base/hex.hpp"

namespace hanse::ordering::raft {

namespace {

constexpr Term kTermStepMax = Term{1} << 32;  // one message cannot use up the terms

}  // namespace

void Raft::on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) {
  const auto index = sealers_.index_of(from);
  if (!index || is_halted()) return;
  const auto handle = [&]<class Kind>(const Kind& one) {
    if constexpr (std::same_as<Kind, Commit>) {
      if (one.epoch == epoch()) on(one, *index, signature, effects);
    } else if constexpr (TermMessage<Kind>) {
      if (index == self_index_ || !is_of_this_epoch(one.epoch, *index, effects) || !self_index_) return;
      if (one.term > term_ + kTermStepMax)
        return report(*index, fmt::format("sent an implausibly high term {}", one.term), effects);
      if (one.term > term_) enter_term(one.term, std::nullopt, effects);
      on(one, *index, effects);
    }
  };
  std::visit(handle, message);
}

bool Raft::is_of_this_epoch(Epoch of, NodeIndex from, Effects& effects) {
  if (of < epoch()) tell_decided(from, effects);
  return of == epoch() || PLANTED(raft_epoch_not_bound);
}

// While blocks are decided, statuses tell the same anyway.
void Raft::tell_decided(NodeIndex to, Effects& effects) {
  Peer& peer = peers_[to];
  if (to == self_index_ || awake_ms_ < std::max(peer.answer_at, decided_at_ + limits_.resend_ms / 2)) return;
  peer.answer_at = awake_ms_ + limits_.resend_ms;
  effects.push_back(AnswerDecided{sealers_.node(to), decided_.number});
}

// These wait for the term alone: a leader's entry travels while its disk writes, and a slow disk costs no election.
void Raft::send(std::optional<NodeIndex> to, Message message, Effects& effects) const {
  effects.push_back(SendVote{to ? std::optional(sealers_.node(*to)) : std::nullopt, std::move(message), !lost_});
}

void Raft::on_considered(const Hash& proposal, Effects& effects) {
  const auto known = known_.find(proposal);
  if (known == known_.end()) return;
  known->second.considered = true;
  advance(effects);
}

void Raft::on_executed(const ExecutionSummary& summary, Effects& effects) {
  const auto known = known_.find(summary.proposal);
  if (known == known_.end() || known->second.executed) return;  // given up meanwhile
  known->second.executing = false;
  known->second.executed = summary;
  const BlockNumber number = known->second.proposal.head.number;
  const auto logged = log_.find(number);
  if (logged != log_.end() && logged->second.proposal == summary.proposal)
    compare_with_own_vote(number, logged->second.header, summary.header, effects);
  if (const Slot* slot = slot_of(number))
    for (NodeIndex node = 0; node < sealers_.size(); ++node)
      if (const Commit* vote = slot->commits.find(node, term_)) compare_commit(*vote, node, effects);
  advance(effects);
}

bool Raft::takes_certified(const Certificate& certificate) const {
  return certificate.epoch == epoch() && certificate.number > decided_.number &&
         certificate.number <= decided_.number + limits_.window_max && verifying_.size() < limits_.window_max;
}

void Raft::on_certified(const Proposal& proposal, const Certificate& certificate, Effects& effects) {
  if (!is_sound(proposal, certificate)) return effects.push_back(RefuseCertified{certificate.number});
  verifying_[next_token_] = {proposal, certificate};
  effects.push_back(Verify{next_token_++, signatures_of(group_, sealers_, certificate)});
}

void Raft::on_verified(std::uint64_t token, bool good, Effects& effects) {
  const auto pending = verifying_.extract(token);
  if (!pending) return;  // of an epoch that is over
  const auto& [proposal, certificate] = pending.mapped();
  if (!good) return effects.push_back(RefuseCertified{certificate.number});
  Slot* slot = slot_of(certificate.number);
  if (!slot || is_halted()) return;
  note_earlier_life(proposal.head, certificate, effects);
  if (!slot->certificate) slot->certificate = certificate;
  known_.try_emplace(certificate.proposal, Known{proposal}).first->second.considered = true;  // its bodies came along
  advance(effects);
}

// Honest sealers sign one thing for a number in a term: the leader's entry, with the result that it has everywhere.
void Raft::compare_commit(const Commit& vote, NodeIndex from, Effects& effects) {
  const auto signed_wrongly = [&](std::string_view what) {
    report(from, fmt::format("signed block {} in term {} {}", vote.number, vote.view, what), effects);
  };
  const Slot& slot = slots_[vote.number];
  if (const Commit* earlier = slot.commits.find(from, vote.view); earlier && *earlier != vote)
    return signed_wrongly(
        fmt::format("with two different headers, {} and {}", to_hex0x(earlier->header), to_hex0x(vote.header)));
  if (const ExecutionSummary* own = executed(vote.proposal); own && own->header != vote.header)
    return signed_wrongly(fmt::format("with header {}, but this node computed {}; one of the two nodes is faulty",
                                      to_hex0x(vote.header), to_hex0x(own->header)));
  if (vote.view != term_ || !leader_ || !slot.entry || slot.entry->proposal == vote.proposal) return;
  signed_wrongly(fmt::format(
      "for a different proposal than this node received from leader {:.16}; that sealer or the leader is Byzantine",
      to_hex(sealers_.node(leader_->node))));
}

void Raft::report(NodeIndex sealer, std::string_view deed, Effects& effects) {
  if (!misconduct_.empty()) return;
  misconduct_ = fmt::format("sealer {:.16} {}", to_hex(sealers_.node(sealer)), deed);
  effects.push_back(Note{misconduct_});
}

void Raft::forget_unreferenced(Effects& effects) {
  std::set<Hash> referenced;
  for (const auto& [number, logged] : log_) referenced.insert(logged.proposal);
  for (const auto& [number, slot] : slots_) {
    if (slot.entry) referenced.insert(slot.entry->proposal);
    if (slot.certificate) referenced.insert(slot.certificate->proposal);
  }
  for (auto known = known_.begin(); known != known_.end();)
    known = referenced.contains(known->first) ? std::next(known) : forget(known, effects);
}

Raft::Slot* Raft::slot_of(BlockNumber number) {
  const BlockNumber last = decided_.number + 2 * static_cast<BlockNumber>(limits_.window_max);
  return number > decided_.number && number <= last ? &slots_[number] : nullptr;
}

const Raft::Entry* Raft::entry_at(BlockNumber number) const {
  const auto slot = slots_.find(number);
  return slot != slots_.end() && slot->second.entry ? &*slot->second.entry : nullptr;
}

BlockNumber Raft::received() const {
  BlockNumber number = decided_.number;
  while (entry_at(number + 1)) ++number;
  return number;
}

std::optional<Hash> Raft::tip() const {
  const Entry* last = entry_at(received());
  return last ? last->proposal : decided_.proposal;
}

LogEnd Raft::log_end() const { return {log_term_, decided_.number + std::ssize(log_)}; }

std::size_t Raft::kept() const {
  std::size_t sum = verifying_.size() + known_.size();
  for (const auto& [number, slot] : slots_) sum += 1 + slot.commits.size();
  return sum;
}

}  // namespace hanse::ordering::raft
