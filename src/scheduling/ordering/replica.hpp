// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One member's part in ordering, whatever the kind of consensus: opaque proposals go in, and decisions come out in
// order, each with its certificate. The owner validates and executes proposals when it is asked to.
//
// A replica is a core: events are calls, and effects are appended to a list. A send listed after a Persist must wait
// until that record is durable. The replica's own votes count only when they return through on_vote. A restart builds a
// new replica from the records. All containers are bounded by the window and the number of sealers.
#pragma once

#include <map>
#include <memory>

#include "scheduling/ordering/commit_votes.hpp"
#include "scheduling/ordering/condition.hpp"
#include "scheduling/ordering/restore_barrier.hpp"

namespace hanse::ordering {

struct Limits {
  // How long pending work may make no progress. It shrinks to as little as half when blocks are fast.
  TimeMs view_timeout_ms = 600;
  TimeMs view_timeout_ms_max = 60'000;  // cap of the exponential back-off
  TimeMs leave_out_timeout_ms = 5'000;  // a known includable transaction may be left out that long
  TimeMs resend_ms = 200;
  TimeMs proposal_ahead_ms_max = 5'000;  // a proposal further ahead of our clock waits
  std::uint32_t window_max = 8;          // undecided numbers
};

struct Head {  // the last decided block
  BlockNumber number = 0;
  Hash proposal;  // genesis: its header hash
  Hash header;
  TimeMs time_ms = 0;
  std::optional<Certificate> certificate;
};

// Describes a decided block for the leader rule.
struct HeadStep {
  BlockNumber number = 0;
  Epoch epoch = 0;
  View first_view = 0;
};

// The state from which a replica starts.
struct Start {
  GroupConfig config;  // of the epoch of head.number + 1
  NodeId self;
  Head head;
  std::vector<HeadStep> steps;  // of the last history_needed() blocks, rising
  std::vector<Record> records;  // The log, without the records that blocks up to head.number erased.
  std::uint64_t next_position = 1;
  TimeMs begun_ms = 0;  // When the ledger was created, or 0 if unknown.
  BlockNumber genesis_number = 0;
};

class Replica {
 public:
  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;
  virtual ~Replica() = default;

  virtual void start(Effects& effects) = 0;
  virtual void stop(Effects&) {}  // The last call before a clean shutdown.
  virtual void on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) = 0;
  virtual void on_peer_view(const NodeId& /*from*/, Epoch, View, Effects&) {}  // what a peer's status says
  virtual void on_peer_gone(const NodeId&) {}

  // Gives up leadership before a clean shutdown: the replica still votes, but never leads again. Does nothing if the
  // other sealers form no quorum without it.
  void resign(Effects& effects);
  // The first call reports that a peer has announced its shutdown, and the second that it is back and has caught up.
  // They only make timers expire earlier.
  virtual void on_peer_stopping(const NodeId& peer) = 0;
  virtual void on_peer_returned(const NodeId&) {}

  // Answers to Verify, Consider, Execute and FetchProposal.
  virtual void on_verified(std::uint64_t token, bool good, Effects& effects) = 0;
  virtual void on_considered(const Hash& proposal, Effects& effects) = 0;
  virtual void on_executed(const ExecutionSummary& summary, Effects& effects) = 0;
  virtual void on_proposal(const Proposal&, Effects&) {}

  // Returns the challenge of a replica that has lost its votes. Peers reply with their progress through on_standing.
  virtual std::optional<std::uint64_t> question() const = 0;
  virtual void on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber decided, View view) = 0;
  // Returns the block that the other sealers must decide before this one can vote again, or 0 if there is none.
  virtual BlockNumber awaited_block() const { return 0; }
  // A restored replica also collects its peers' statuses (restore_barrier.hpp). restore_awaits() returns the members
  // whose status is missing, or nothing if the replica is not at that barrier.
  void on_member_report(const NodeId& from, const MemberReport& report);
  std::optional<std::vector<NodeId>> restore_awaits() const;

  // Advances time. `waiting_since` is the arrival of the oldest includable transaction, `backlog` is the pending work
  // in blocks, and `behind` means that peers in good standing claim to have decided more.
  virtual void on_tick(TimeMs now, std::optional<TimeMs> waiting_since, std::uint64_t backlog, bool behind,
                       Effects& effects) = 0;
  // Replaces on_tick while the owner withholds votes from this replica, so that no peer is timed out for the pause.
  virtual void on_paused_tick(TimeMs now) = 0;
  // Sets the times with which proposals are stamped and checked, relative to the tick time. Timers are unaffected.
  void set_clock_offsets(TimeMs stamp_ms, TimeMs check_ms) {
    stamp_offset_ms_ = stamp_ms;
    check_offset_ms_ = check_ms;
  }
  void note_clock(TimeMs ahead_ms) { clock_ahead_ms_ = ahead_ms; }  // Records the lead over the peers' clocks.

  // Returns true if the synced block with this certificate may be passed to on_certified next.
  virtual bool takes_certified(const Certificate& certificate) const = 0;
  virtual void on_certified(const Proposal& proposal, const Certificate& certificate, Effects& effects) = 0;

  // Returns the block number that this node may propose now, if any; only then call propose(). `after_parent_ms` is the
  // minimum difference between the timestamps of the block and its parent.
  virtual std::optional<BlockNumber> may_propose() const = 0;
  // Returns the proposal's hash. That may not be tip(), because a Byzantine leader can propose the next block early.
  Hash propose(Bytes payload, Effects& effects, TimeMs after_parent_ms = 1);

  Condition condition() const;
  const Head& decided() const { return decided_; }
  const GroupConfig& config() const { return config_; }
  const SealerSet& sealers() const { return sealers_; }
  Epoch epoch() const { return config_.epoch; }
  std::optional<NodeIndex> self() const { return self_index_; }
  virtual View view() const = 0;     // Raft's term
  virtual bool in_view() const = 0;  // Returns false while no leader of the view is known.
  virtual NodeIndex leader(BlockNumber number) const = 0;
  virtual bool has_fixed_leader() const = 0;  // If false, every sealer gets a turn to propose.
  // Returns the highest number up to which only Commits are missing.
  virtual BlockNumber prepared() const { return decided_.number; }
  // Returns the last decided number, or a higher one that may have become final with a vote that the replica lost.
  virtual BlockNumber last_possibly_final() const { return decided_.number; }
  // Describes a sealer's fault that this consensus kind does not tolerate, if one was seen.
  virtual std::string misconduct() const { return {}; }
  virtual std::size_t kept() const = 0;  // Counts the messages, certificates and proposals in memory.

  // Undecided proposals: by hash, and the undecided ancestors of a proposal, nearest first.
  const Proposal* find(const Hash& proposal) const;
  const ExecutionSummary* executed(const Hash& proposal) const;
  std::vector<Hash> undecided_ancestors(const Hash& parent) const;
  virtual bool undecided_in_flight() const = 0;
  virtual std::optional<Hash> tip() const = 0;  // the proposal that the next one would extend

 protected:
  struct Known {  // a proposal whose hash was computed here
    Proposal proposal;
    bool considered = false;
    bool executing = false;
    TimeMs executing_since = 0;
    std::optional<ExecutionSummary> executed;
  };

  Replica(const Start& start, Limits limits);
  virtual void on_proposed(const Hash& hash, const Proposal& proposal, Effects& effects) = 0;
  virtual void on_resigned(Effects&) {}

  bool votes() const { return condition() == Condition::voting; }
  bool is_halted() const { return fault_ == Condition::halted; }
  Hash hash_of(const ProposalHead& head) const;
  TimeMs parent_time(const ProposalHead& head) const;
  TimeMs proposal_time_max() const { return now_ + check_offset_ms_ + limits_.proposal_ahead_ms_max; }
  // Validates a fetched block, except for its signatures.
  bool is_sound(const Proposal& proposal, const Certificate& certificate) const;
  // Requests execution if the proposal is ready. Returns true once it has been executed without ending the epoch.
  bool run(const Hash& proposal, const Hash& parent, Effects& effects);
  // Halts the replica and returns false if the locally computed header differs.
  bool check_header(const Certificate& certificate, const Hash& computed, Effects& effects);
  // Stops voting if a block that was executed again has another header than the replica voted for.
  void compare_with_own_vote(BlockNumber number, const Hash& voted, const Hash& computed, Effects& effects);
  void end_dissent(const ExecutionSummary& decided);  // Call it after each decision.
  void begin_epoch(const GroupConfig& next, Effects& effects);
  std::map<Hash, Known>::iterator forget(std::map<Hash, Known>::iterator known, Effects& effects);
  // Returns true if the group would keep its quorum without this sealer.
  bool is_dispensable() const;
  // Returns where a restored replica may vote again. It does so once, when the barrier opens.
  std::optional<RecoveryPoint> pass_restore_barrier();
  bool is_older_than_ledger(const ProposalHead& head) const;
  std::uint64_t record_votes_lost(BlockNumber shown_by, Effects& effects);  // returns the question
  static void broadcast(Message message, Effects& effects);                 // after all that was persisted
  void persist(Record record, Effects& effects);
  void halt(std::string reason, Effects& effects);
  void halt_for_older_ledger(Effects& effects);

  GroupConfig config_;
  GroupName group_;
  Limits limits_;
  NodeId self_;
  SealerSet sealers_;
  std::optional<NodeIndex> self_index_;
  std::optional<Condition> fault_;  // dissenting or halted
  BlockNumber dissents_until_ = 0;
  bool has_resigned_ = false;
  Head decided_;
  std::map<Hash, Known> known_;
  std::uint64_t next_token_ = 1;
  TimeMs now_ = 0, clock_ahead_ms_ = 0;
  TimeMs begun_ms_;  // When the ledger was created. 0 if unknown, or if the replica has voted since.

 private:
  std::uint64_t next_position_;
  TimeMs stamp_offset_ms_ = 0, check_offset_ms_ = 0;
  std::optional<RestoreBarrier> barrier_;
};

std::unique_ptr<Replica> make_replica(const Start& start, Limits limits);  // of the kind that the configuration names

}  // namespace hanse::ordering
