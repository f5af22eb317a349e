// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Raft with pre-votes, in which an entry is acknowledged by a signed Commit with its execution result. The invariants
// are in docs/internals/raft.md, and the voting rules in rules.hpp.
//
// The log is the decided blocks and the few entries above them. Block sync takes the place of snapshots. A leader
// proposes up to one window ahead, and replicas keep two, since they may learn of a decision later than the leader.
#pragma once

#include <set>

#include "scheduling/ordering/replica.hpp"

namespace hanse::ordering::raft {

class Raft final : public Replica {
 public:
  Raft(const Start& start, Limits limits);

  void start(Effects& effects) override;
  void on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) override;
  void on_verified(std::uint64_t token, bool good, Effects& effects) override;
  void on_considered(const Hash& proposal, Effects& effects) override;
  void on_executed(const ExecutionSummary& summary, Effects& effects) override;
  std::optional<std::uint64_t> question() const override;
  void on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber decided, View view) override;
  void on_tick(TimeMs now, std::optional<TimeMs> waiting_since, std::uint64_t backlog, bool behind,
               Effects& effects) override;
  void on_paused_tick(TimeMs now) override;
  bool takes_certified(const Certificate& certificate) const override;
  void on_certified(const Proposal& proposal, const Certificate& certificate, Effects& effects) override;
  std::optional<BlockNumber> may_propose() const override;
  std::size_t kept() const override;
  std::optional<Hash> tip() const override;
  void on_peer_gone(const NodeId& peer) override;
  void on_peer_stopping(const NodeId& peer) override;
  View view() const override { return term_; }
  bool in_view() const override { return !self_index_ || (leader_ && pre_votes_.empty()); }
  NodeIndex leader(BlockNumber) const override { return leader_ ? leader_->node : last_proposer_; }
  bool has_fixed_leader() const override { return true; }
  std::string misconduct() const override { return misconduct_; }
  bool undecided_in_flight() const override { return received() > decided_.number; }
  BlockNumber last_possibly_final() const override;
  LogEnd log_end() const;

 private:
  enum class Stage : std::uint8_t { received, stored, committed };
  struct Entry {  // from the leader of this term
    Hash proposal;
    Stage stage = Stage::received;
    TimeMs since = 0;
    TimeMs committed_at = 0;  // when its Commit last left
  };
  struct Slot {  // an undecided number
    std::optional<Entry> entry;
    CommitVotes commits;
    std::optional<Certificate> certificate;
  };
  struct Logged {
    Hash proposal, header;
  };
  struct Leader {
    NodeIndex node = 0;
    BlockNumber inherited = 0;
    bool is_stopping = false;  // It has announced its shutdown, and the election has not been scheduled yet.
  };
  struct Peer {
    TimeMs heard_at = 0;
    TimeMs resend_at = 0, answer_at = 0;  // The earliest times of the next resend and reply.
  };
  struct LostVotes {
    std::uint64_t question = 0;
    std::optional<RecoveryPoint> recovery;
    std::map<NodeIndex, Term> answers;
  };

  // election.cpp: terms, votes and timers
  void on(const VoteRequest& request, NodeIndex from, Effects& effects);
  void on(const VoteReply& reply, NodeIndex from, Effects& effects);
  void enter_term(Term term, std::optional<NodeIndex> voted_for, Effects& effects);
  void persist_term(Effects& effects);
  void ask_for_pre_votes(Effects& effects);
  void campaign(Effects& effects);
  void count_votes(Effects& effects);
  void lead(Effects& effects);
  void step_down(std::string_view reason, Effects& effects);
  void on_resigned(Effects& effects) override;
  void schedule_early_election();
  void broadcast_role(Effects& effects);
  bool hears_majority() const;
  bool hears_leader() const;
  TimeMs election_timeout() const;
  TimeMs stagger() const;
  TimeMs backed_off(TimeMs timeout) const;
  bool is_majority(const std::set<NodeIndex>& nodes) const;
  bool is_leader() const { return leader_ && leader_->node == self_index_; }

  // replication.cpp: entries, Commits and decisions
  void on(const AppendEntry& message, NodeIndex from, Effects& effects);
  void on(const AppendReply& reply, NodeIndex from, Effects& effects);
  void on(const Commit& vote, NodeIndex from, const Bytes& signature, Effects& effects);
  void on_proposed(const Hash& hash, const Proposal& proposal, Effects& effects) override;
  void take_entry(const Proposal& proposal, Effects& effects);
  void send_entry(std::optional<NodeIndex> to, const Hash& proposal, Effects& effects) const;
  bool refuses_next_entry() const;
  bool is_timely(const ProposalHead& head) const;
  void advance(Effects& effects);
  void execute_ready(Effects& effects);
  BlockNumber store_entries(Effects& effects);
  void commit_entries(BlockNumber stored, Effects& effects);
  bool decide_next(Effects& effects);
  void switch_epoch(const ProposalHead& last, const GroupConfig& next, Effects& effects);

  // raft.cpp: what comes in, and what is kept
  bool is_of_this_epoch(Epoch of, NodeIndex from, Effects& effects);
  void tell_decided(NodeIndex to, Effects& effects);
  void send(std::optional<NodeIndex> to, Message message, Effects& effects) const;
  void compare_commit(const Commit& vote, NodeIndex from, Effects& effects);
  void report(NodeIndex sealer, std::string_view deed, Effects& effects);
  void forget_unreferenced(Effects& effects);
  Slot* slot_of(BlockNumber number);
  const Entry* entry_at(BlockNumber number) const;
  BlockNumber received() const;

  // restore.cpp: a restart, and a lost log
  void restore_log(const std::vector<Record>& records);
  void note_earlier_life(const ProposalHead& head, const Certificate& certificate, Effects& effects);
  std::optional<Term> term_min() const;
  void observe_again_if(Effects& effects);
  void recover_if(Effects& effects);
  void vote_again_if(Effects& effects);

  // Durable:
  Term term_ = 0;
  std::optional<NodeIndex> voted_for_;
  std::optional<NodeIndex> successor_;  // as in TermRecord
  Term log_term_ = 0;
  std::map<BlockNumber, Logged> log_;  // a chain on top of what is decided
  std::optional<LostVotes> lost_;

  // Of this term:
  std::optional<Leader> leader_;
  std::set<NodeIndex> pre_votes_, votes_;  // for this replica, with its own while it asks for them

  std::map<BlockNumber, Slot> slots_;
  std::map<NodeIndex, Peer> peers_;
  std::map<std::uint64_t, std::pair<Proposal, Certificate>> verifying_;
  NodeIndex last_proposer_ = 0;
  std::string misconduct_;  // the first one in this epoch

  // Timers count only the time that this replica was running, so that its own pauses do not time out its peers.
  TimeMs awake_ms_ = 0;
  std::optional<TimeMs> heard_at_;  // from the leader
  TimeMs election_at_ = 0, broadcast_at_ = 0, term_entered_at_ = 0, decided_at_ = 0;
  TimeMs in_sync_at_ = 0;  // When this replica was last in sync with its peers.
  int failed_terms_ = 0;
};

}  // namespace hanse::ordering::raft
