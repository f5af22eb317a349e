// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// PBFT in three message delays, in which the commit vote carries the executed result. The statements that hold are in
// docs/internals/pbft.md, and the rules of voting in rules.hpp.
//
// Numbers decided + 1 … decided + window_max are undecided and have a Slot. Everything else is refused, or answered
// with what is decided.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "scheduling/ordering/pbft/leader_rule.hpp"
#include "scheduling/ordering/pbft/lost_votes.hpp"
#include "scheduling/ordering/pbft/new_view.hpp"
#include "scheduling/ordering/pbft/rules.hpp"
#include "scheduling/ordering/pbft/votes.hpp"
#include "scheduling/ordering/replica.hpp"

namespace hanse::ordering::pbft {

class Pbft final : public Replica {
 public:
  Pbft(const Start& start, Limits limits);

  void start(Effects& effects) override;
  void on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) override;
  void on_verified(std::uint64_t token, bool good, Effects& effects) override;
  void on_considered(const Hash& proposal, Effects& effects) override;
  void on_executed(const ExecutionSummary& summary, Effects& effects) override;
  std::optional<std::uint64_t> question() const override;
  BlockNumber awaited_block() const override;
  void on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber decided, View view) override;
  void on_tick(TimeMs now, std::optional<TimeMs> waiting_since, std::uint64_t backlog, bool behind,
               Effects& effects) override;
  void on_paused_tick(TimeMs now) override;
  bool takes_certified(const Certificate& certificate) const override;
  void on_certified(const Proposal& proposal, const Certificate& certificate, Effects& effects) override;
  std::optional<BlockNumber> may_propose() const override;
  std::size_t kept() const override;
  std::optional<Hash> tip() const override;
  void stop(Effects& effects) override;  // says how far votes have left, so that a restart may go on above
  void on_peer_view(const NodeId& from, Epoch of, View view, Effects& effects) override;
  void on_proposal(const Proposal& proposal, Effects& effects) override;
  void on_peer_stopping(const NodeId& peer) override { stopped_.insert(peer); }
  void on_peer_returned(const NodeId& peer) override { stopped_.erase(peer); }
  View view() const override { return view_; }
  bool in_view() const override { return in_view_; }
  NodeIndex leader(BlockNumber number) const override;
  bool has_fixed_leader() const override { return false; }
  BlockNumber prepared() const override;
  BlockNumber last_possibly_final() const override;
  bool undecided_in_flight() const override { return next_free() > decided_.number + 1; }

 private:
  struct OwnClaim {                       // the prepared record of the highest view
    PreparedCertificate prepared;
    ProposalHead head;
    Hash header;
  };
  struct Slot {                           // an undecided number
    PrepareVotes prepares;                // of all views
    CommitVotes commits;
    std::optional<Certificate> certificate;
    std::optional<OwnClaim> claim;
    std::optional<std::pair<NodeIndex, PrePrepare>> early;   // for a view that is not entered here yet
    // of the current view only:
    std::optional<Hash> proposal;
    std::optional<PreparedCertificate> prepared;
    std::optional<PrePrepare> my_pre_prepare;
    std::size_t resend_rounds = 0;  // since my_pre_prepare was first sent
    std::optional<Hash> my_prepare;
    std::optional<Commit> my_commit;
  };
  struct StoredViewChange {
    ViewChange message;
    Bytes signature;
    bool proved = false;                  // its proofs were checked here
  };
  struct PendingVerify {                  // what a Verified answers
    std::optional<NodeIndex> view_change_of, new_view_of;   // of each sealer one at a time
    View view = 0;
    bool superseded = false;              // that ViewChange, by a later one
    std::optional<NewView> new_view;
    std::optional<std::pair<Proposal, Certificate>> certified;
  };

  // pbft.cpp: votes of the current view
  void on(const PrePrepare& message, NodeIndex from, const Bytes& signature, Effects& effects);
  void on(const Prepare& vote, NodeIndex from, const Bytes& signature, Effects& effects);
  void on(const Commit& vote, NodeIndex from, const Bytes& signature, Effects& effects);
  void on_proposed(const Hash& hash, const Proposal& proposal, Effects& effects) override;
  void accept_proposal(BlockNumber number, const Proposal& proposal, Effects& effects);
  void advance(Effects& effects);
  void execute_ready(Effects& effects);
  void prepare_if(BlockNumber number, Effects& effects);
  void note_prepared(BlockNumber number, Effects& effects);
  void commit_if(BlockNumber number, Effects& effects);
  void note_certificate(BlockNumber number, Effects& effects);
  bool decide_next(Effects& effects);
  void check_results_agree(BlockNumber number, Effects& effects);
  VoteFacts facts_of(const Slot& slot, const Hash& proposal, const ProposalHead& head) const;
  bool plan_allows(BlockNumber number, const Hash& proposal) const;
  bool ends_epoch_below(BlockNumber number) const;

  // pbft_view.cpp: leaving and entering views
  void on(const ViewChange& message, NodeIndex from, const Bytes& signature, Effects& effects);
  void on(const NewView& message, NodeIndex from, const Bytes& signature, Effects& effects);
  void leave_view(View next, Effects& effects);
  void prove(NodeIndex from, Effects& effects);
  void join_higher_view(Effects& effects);
  void try_new_view(Effects& effects);
  NewView new_view_of(const std::vector<NodeIndex>& nodes) const;
  std::optional<Reproposal> first_not_held(const ViewPlan& plan) const;
  bool claims(NodeIndex node, const Hash& proposal) const;
  bool is_claimed(const Hash& proposal) const;
  void enter_view(const NewView& message, const ViewPlan& plan, Effects& effects);
  void take_reproposals(Effects& effects);
  void take_early(Effects& effects);
  void fetch(const Hash& proposal, const std::vector<NodeIndex>& from, Effects& effects);
  ViewChange my_view_change() const;
  void switch_epoch(const GroupConfig& next, Effects& effects);
  void forget_unreferenced(Effects& effects);
  void clear_view_state();
  bool may_answer(NodeIndex from, std::map<NodeIndex, TimeMs>& answered_at) const;
  void pass_new_view(NodeIndex to, Effects& effects);
  void answer_stale(NodeIndex from, Epoch epoch, BlockNumber number, View view, Effects& effects);
  void resend(Effects& effects);
  void note_execution(TimeMs begun);
  TimeMs at_work_until() const;
  bool view_timer_expired(std::optional<TimeMs> waiting_since, std::uint64_t backlog, bool behind) const;
  bool cannot_lead(bool behind) const;
  TimeMs view_timeout() const;
  TimeMs new_view_timeout() const;
  TimeMs backed_off(TimeMs timeout) const;
  void note_pace();

  // pbft_handover.cpp: views that a stopped sealer would stall
  bool is_stopped(NodeIndex sealer) const { return stopped_.contains(sealers_.node(sealer)); }
  bool is_view_blocked(bool behind) const;
  bool is_new_view_blocked() const;
  bool can_replace_stopped() const;

  void restore(const std::vector<Record>& records);
  void note_earlier_life(const ProposalHead& head, const Certificate& certificate, Effects& effects);
  bool may_have_proposed(const ProposalHead& head) const;
  void vote_again_if(Effects& effects);
  void keep_claim(const PreparedRecord& claim);
  void recover_if(Effects& effects);
  bool was_in_epoch_before() const;
  bool awaits(const Hash& proposal) const;
  ViewRecord view_record(std::optional<NewView> entered_by) const;
  void restore_prepared(const PreparedRecord& record);
  bool covers(const VoteBound& bound, BlockNumber number) const;
  BlockNumber muted_up_to() const;
  void raise_bound(BlockNumber number, Effects& effects);
  void send_covered(Message vote, BlockNumber number, Effects& effects);
  Slot* slot_of(BlockNumber number);
  const Slot* slot_at(BlockNumber number) const;
  BlockNumber next_free() const;          // the lowest number without a proposal in this view

  LeaderRule leaders_;
  VoteBound muted_;                       // as a restart found it: votes up to there may have left, so none does again
  VoteBound recorded_;                    // in this life

  BlockNumber epoch_base_ = 0;            // the last block of the epoch before
  std::deque<std::pair<BlockNumber, TimeMs>> decided_at_;   // of the last window_max numbers
  View view_ = 0;
  bool in_view_ = true;
  std::optional<NewView> new_view_;       // entered by, for views > 0
  std::optional<ViewPlan> plan_;
  std::map<BlockNumber, Slot> slots_;
  std::map<NodeIndex, StoredViewChange> view_changes_;      // the highest of each sealer
  std::map<std::uint64_t, PendingVerify> verifying_;
  std::map<NodeIndex, TimeMs> answered_at_, passed_at_;  // decisions told, NewViews passed on
  std::set<NodeId> stopped_;  // Peers that have announced their shutdown and not returned. It outlasts epochs.

  std::optional<LostVotes> lost_;         // set: this replica is silent
  std::vector<PreparedRecord> others_claims_;  // while it is, and recovers by them
  std::optional<EarlierLife> earlier_life_;
  TimeMs progress_at_ = 0, view_entered_at_ = 0, sent_at_ = 0;
  TimeMs others_done_at_ = 0;    // by then a slower replica, too, has executed the long blocks that this one has
  TimeMs leader_behind_at_ = 0;  // the next leader last voted for a number that is decided here
  TimeMs long_block_at_ = 0;     // decided: it took longer than the view timer
  TimeMs slowest_ms_ = 0, second_slowest_ms_ = 0;   // of the last decisions, each from when there was work; they fade
  TimeMs fetched_at_ = 0;                 // proposals asked for
  std::optional<TimeMs> view_change_quorum_at_;
  std::optional<View> new_view_sent_;     // by this node, as the leader of that view
  int failed_views_ = 0;                  // since the last decision
};

}  // namespace hanse::ordering::pbft
