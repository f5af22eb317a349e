// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps of one number: AppendEntry, execution, its record, Commit, decision.
#include <fmt/format.h>

#include <algorithm>

#include "base/hex.hpp"
#include "scheduling/ordering/raft/raft.hpp"
#include "scheduling/ordering/raft/rules.hpp"

namespace hanse::ordering::raft {

std::optional<BlockNumber> Raft::may_propose() const {
  if (!votes() || !is_leader() || log_term_ != term_) return std::nullopt;
  const BlockNumber number = received() + 1;
  if (number > decided_.number + limits_.window_max) return std::nullopt;
  for (const auto& [below, slot] : slots_) {
    const ExecutionSummary* summary = slot.entry ? executed(slot.entry->proposal) : nullptr;
    if (summary && summary->next_config) return std::nullopt;
  }
  return number;
}

void Raft::on_proposed(const Hash& hash, const Proposal& proposal, Effects& effects) {
  slots_[proposal.head.number].entry = Entry{.proposal = hash, .since = awake_ms_};
  send_entry(std::nullopt, hash, effects);
  advance(effects);
}

void Raft::send_entry(std::optional<NodeIndex> to, const Hash& proposal, Effects& effects) const {
  send(to, AppendEntry{epoch(), term_, leader_->inherited, *find(proposal)}, effects);
}

// The reply to a leader of an earlier term deposes it. Nothing else would bring this replica back to the others.
void Raft::on(const AppendEntry& message, NodeIndex from, Effects& effects) {
  if (!may_follow(message.term, term_)) return send(from, AppendReply{epoch(), term_}, effects);
  if (leader_ && leader_->node != from)
    return report(from,
                  fmt::format("claims to lead term {}, which sealer {:.16} already leads", term_,
                              to_hex(sealers_.node(leader_->node))),
                  effects);
  if (!leader_) {
    leader_ = Leader{from, message.inherited};
    votes_.clear();
    effects.push_back(Note{fmt::format("following sealer {} in term {} of epoch {}", from, term_, epoch())});
  }
  if (message.entry) take_entry(*message.entry, effects);
  if (!refuses_next_entry()) {
    heard_at_ = awake_ms_;
    election_at_ = awake_ms_ + election_timeout() + stagger();
    pre_votes_.clear();
    if (!message.entry) send(from, AppendReply{epoch(), term_, received(), votes(), term_min().value_or(0)}, effects);
  }
  advance(effects);
}

void Raft::take_entry(const Proposal& proposal, Effects& effects) {
  const ProposalHead& head = proposal.head;
  Slot* slot = slot_of(head.number);
  if (!slot) return;
  const Hash hash = hash_of(head);
  if (slot->entry && slot->entry->proposal == hash) return;
  if (slot->entry)
    return report(leader_->node, fmt::format("proposed block {} twice in term {}", head.number, term_), effects);
  const bool fits_term = head.number <= leader_->inherited ? head.first_view < term_ && head.proposer < sealers_.size()
                                                           : head.first_view == term_ && head.proposer == leader_->node;
  if (head.epoch != epoch() || !fits_term || payload_hash_of(group_.suite, proposal.payload) != head.payload_hash)
    return report(leader_->node, fmt::format("sent an invalid proposal for block {}", head.number), effects);
  slot->entry = Entry{.proposal = hash, .since = awake_ms_};
  if (!known_.try_emplace(hash, Known{proposal}).first->second.considered) effects.push_back(Consider{proposal});
}

// A leader whose next entry cannot be taken here counts as absent, whatever its heartbeats say.
bool Raft::refuses_next_entry() const {
  const Entry* next = entry_at(decided_.number + 1);
  if (!next || next->stage != Stage::received) return false;
  const Known& known = known_.at(next->proposal);
  if (!is_timely(known.proposal.head)) return true;
  return !known.executing && !known.executed && awake_ms_ - next->since > backed_off(limits_.leave_out_timeout_ms);
}

bool Raft::is_timely(const ProposalHead& head) const {
  return time_allows(head, parent_time(head), term_, proposal_time_max());
}

void Raft::on(const AppendReply& reply, NodeIndex from, Effects& effects) {
  if (!is_leader() || reply.term != term_) return;
  if (reply.term_min > term_) return campaign(effects);
  Peer& peer = peers_[from];
  if (reply.is_voting) peer.heard_at = awake_ms_;
  if (reply.received < decided_.number) tell_decided(from, effects);
  if (awake_ms_ < peer.resend_at || PLANTED(raft_entry_sent_once)) return;
  for (const auto& [number, slot] : slots_) {
    if (number <= reply.received || !slot.entry || awake_ms_ - slot.entry->since < limits_.resend_ms / 4) continue;
    PROBE(raft_entry_sent_again);
    send_entry(from, slot.entry->proposal, effects);
    peer.resend_at = awake_ms_ + limits_.resend_ms;
  }
}

void Raft::on(const Commit& vote, NodeIndex from, const Bytes& signature, Effects& effects) {
  if (vote.proposal == decided_.proposal && vote.header != decided_.header)
    report(from,
           fmt::format("sent a header for block {} that differs from the one signed by the majority", decided_.number),
           effects);
  if (vote.number <= decided_.number) return tell_decided(from, effects);
  Slot* slot = slot_of(vote.number);
  if (!slot) return;
  compare_commit(vote, from, effects);
  slot->commits.add(from, vote, signature);
  if (!slot->certificate) slot->certificate = slot->commits.quorum(sealers_);
  if (PLANTED(raft_stale_leader_reads) && !slot->certificate && !leader_ && from == self_index_)
    slot->certificate =
        Certificate{vote.epoch, vote.view, vote.number, vote.proposal, vote.header, {{from, signature}}};
  advance(effects);
}

void Raft::advance(Effects& effects) {
  for (bool has_decided = true; has_decided && !is_halted(); has_decided = decide_next(effects)) {
    observe_again_if(effects);
    recover_if(effects);
    vote_again_if(effects);
    execute_ready(effects);
    if (votes() && leader_) commit_entries(store_entries(effects), effects);
  }
}

// A certified proposal goes before what this term's leader says.
void Raft::execute_ready(Effects& effects) {
  Hash parent = decided_.proposal;
  BlockNumber next = decided_.number + 1;
  for (const auto& [number, slot] : slots_) {
    if (number != next++ || (!slot.certificate && !slot.entry)) return;
    const Hash& proposal = slot.certificate ? slot.certificate->proposal : slot.entry->proposal;
    if (!find(proposal) || find(proposal)->head.number != number || !run(proposal, parent, effects)) return;
    parent = proposal;
  }
}

// Returns the number up to which the leader's log is stored or decided here. Nothing above the end of an epoch is
// executed, so nothing there is stored.
BlockNumber Raft::store_entries(Effects& effects) {
  BlockNumber stored = decided_.number;
  for (Hash parent = decided_.proposal; entry_at(stored + 1); ++stored) {
    Entry& entry = *slots_[stored + 1].entry;
    if (entry.stage == Stage::received) {
      const Known& known = known_.at(entry.proposal);
      if (!known.executed || known.proposal.head.parent != parent || !is_timely(known.proposal.head)) break;
      if (!PLANTED(raft_entry_not_durable))
        persist(EntryRecord{term_, known.proposal, known.executed->header}, effects);
      entry.stage = Stage::stored;
      begun_ms_ = 0;
    }
    parent = entry.proposal;
  }
  return stored;
}

// The record of the term makes the stored entries the log, in place of the earlier one. A Commit is repeated until its
// number is decided.
void Raft::commit_entries(BlockNumber stored, Effects& effects) {
  if (log_term_ != term_ && may_adopt_log(stored, leader_->inherited)) {
    if (log_end().number > stored) PROBE(raft_log_cut);
    log_term_ = term_;
    log_.clear();
    successor_.reset();
    persist_term(effects);
    forget_unreferenced(effects);
  }
  if (!may_commit(log_term_, term_)) return;
  for (BlockNumber number = decided_.number + 1; number <= stored; ++number) {
    Entry& entry = *slots_[number].entry;
    if (entry.stage == Stage::committed && awake_ms_ - entry.committed_at < limits_.resend_ms) continue;
    entry.stage = Stage::committed;
    entry.committed_at = awake_ms_;
    const Logged& logged = log_[number] = {entry.proposal, executed(entry.proposal)->header};
    broadcast(Commit{epoch(), term_, number, logged.proposal, logged.header}, effects);
  }
}

// A certificate of a later term ends this one here, or its leader could propose a second entry for a number.
bool Raft::decide_next(Effects& effects) {
  const BlockNumber number = decided_.number + 1;
  const auto slot = slots_.find(number);
  if (slot == slots_.end() || !slot->second.certificate) return false;
  const ExecutionSummary* summary = executed(slot->second.certificate->proposal);
  if (!summary || find(summary->proposal)->head.parent != decided_.proposal) return false;
  const Certificate certificate = *slot->second.certificate;
  if (!check_header(certificate, summary->header, effects)) return false;
  if (certificate.view > term_) enter_term(certificate.view, std::nullopt, effects);
  const Known known = std::move(known_.extract(certificate.proposal).mapped());
  const ProposalHead& head = known.proposal.head;
  decided_ = {number, certificate.proposal, certificate.header, head.time_ms, certificate};
  decided_at_ = awake_ms_;
  end_dissent(*known.executed);
  failed_terms_ = 0;
  last_proposer_ = head.proposer;
  slots_.erase(slot);
  if (const auto logged = log_.extract(number); logged && logged.mapped().proposal != certificate.proposal)
    log_.clear();
  effects.push_back(Decide{known.proposal, certificate, *known.executed});
  if (known.executed->next_config) switch_epoch(head, *known.executed->next_config, effects);
  forget_unreferenced(effects);
  return true;
}

// Each epoch is a Raft of its own, whose log begins above the last block of the one before.
void Raft::switch_epoch(const ProposalHead& last, const GroupConfig& next, Effects& effects) {
  const bool leads_on = leads_next_epoch(is_leader(), term_, last);
  const bool expects_leader = leader_ && last.first_view == term_ && is_sealer(next, sealers_.node(leader_->node));
  begin_epoch(next, effects);
  for (const auto& [token, pending] : std::exchange(verifying_, {}))
    effects.push_back(RefuseCertified{pending.second.number});
  slots_.clear();
  log_.clear();
  peers_.clear();
  misconduct_.clear();
  successor_.reset();
  log_term_ = 0;
  last_proposer_ = 0;
  if (lost_) lost_->answers.clear();
  enter_term(0, std::nullopt, effects);
  failed_terms_ = 0;
  if (!expects_leader) election_at_ = awake_ms_ + stagger();
  if (!leads_on || !votes()) return;
  PROBE(raft_led_into_epoch);
  lead(effects);
}

}  // namespace hanse::ordering::raft
