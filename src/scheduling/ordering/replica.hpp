// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One member's part in ordering, whatever the kind of consensus: opaque proposals go in, and decisions come out in
// order, each with its certificate. The owner validates and executes proposals when it is asked to.
//
// A replica is a core. Events come in as calls and effects go out in a list, in which a send that stands after a
// Persist leaves only when that is durable. Own votes count only when they come back through on_vote. A restart makes a
// new replica from the records. All containers are bounded by the window and the sealers.
#pragma once

#include <map>
#include <memory>

#include "scheduling/ordering/commit_votes.hpp"
#include "scheduling/ordering/condition.hpp"
#include "scheduling/ordering/restore_barrier.hpp"

namespace hanse::ordering {

struct Limits {
  TimeMs view_timeout_ms = 600;  // without progress, while there is work; down to half of it where blocks are quick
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

struct HeadStep {
  BlockNumber number = 0;
  Epoch epoch = 0;
  View first_view = 0;
};  // a decided block, for the leader rule

struct Start {         // what a replica is built from
  GroupConfig config;  // of the epoch of head.number + 1
  NodeId self;
  Head head;
  std::vector<HeadStep> steps;  // of the last history_needed() blocks, rising
  std::vector<Record> records;  // of the log: none that a block up to head.number erased
  std::uint64_t next_position = 1;
  TimeMs begun_ms = 0;  // when the ledger was; 0: unknown
};

class Replica {
 public:
  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;
  virtual ~Replica() = default;

  virtual void start(Effects& effects) = 0;
  virtual void stop(Effects&) {}  // last, in good order
  virtual void on_vote(const NodeId& from, const Message& message, const Bytes& signature, Effects& effects) = 0;
  virtual void on_peer_view(const NodeId& /*from*/, Epoch, View, Effects&) {}  // what a peer's status says
  virtual void on_peer_gone(const NodeId&) {}

  // Answers to Verify, Consider, Execute and FetchProposal.
  virtual void on_verified(std::uint64_t token, bool good, Effects& effects) = 0;
  virtual void on_considered(const Hash& proposal, Effects& effects) = 0;
  virtual void on_executed(const ExecutionSummary& summary, Effects& effects) = 0;
  virtual void on_proposal(const Proposal&, Effects&) {}

  // A replica that does not know what it voted for has a question. The others answer how far they are.
  virtual std::optional<std::uint64_t> question() const = 0;
  virtual void on_standing(const NodeId& from, std::uint64_t question, Epoch of, BlockNumber decided, View view) = 0;
  // A restored replica also collects its peers' statuses (restore_barrier.hpp). restore_awaits() returns the members
  // whose status is missing, or nothing if the replica is not at that barrier.
  void on_member_report(const NodeId& from, const MemberReport& report);
  std::optional<std::vector<NodeId>> restore_awaits() const;

  // `waiting_since`: when the oldest transaction that could be included arrived; `backlog`: blocks' worth that wait.
  // `behind`: peers in good standing claim to have decided more.
  virtual void on_tick(TimeMs now, std::optional<TimeMs> waiting_since, std::uint64_t backlog, bool behind,
                       Effects& effects) = 0;
  // Instead of on_tick, while this replica is told no votes: nobody is to blame for that.
  virtual void stand_still(TimeMs now) = 0;
  // Timers keep the time of the ticks. Proposals get one that is so much earlier, or the others would let them wait.
  void set_overshoot(TimeMs overshoot_ms) { overshoot_ms_ = overshoot_ms; }
  void note_clock(TimeMs ahead_ms) { clock_ahead_ms_ = ahead_ms; }  // of this replica's, before those of its peers

  // Sync. takes_certified: the next call of on_certified may be this one.
  virtual bool takes_certified(const Certificate& certificate) const = 0;
  virtual void on_certified(const Proposal& proposal, const Certificate& certificate, Effects& effects) = 0;

  // Sealing: the number that this node leads and may propose now, if there is one; then propose(). `after_parent_ms`
  // is the least between the times of the two blocks.
  virtual std::optional<BlockNumber> may_propose() const = 0;
  void propose(Bytes payload, Effects& effects, TimeMs after_parent_ms = 1);

  Condition condition() const;
  const Head& decided() const { return decided_; }
  const GroupConfig& config() const { return config_; }
  Epoch epoch() const { return config_.epoch; }
  std::optional<NodeIndex> self() const { return self_index_; }
  virtual View view() const = 0;     // Raft's term
  virtual bool in_view() const = 0;  // false: that view has no leader yet, as far as is known here
  virtual NodeIndex leader(BlockNumber number) const = 0;
  virtual bool has_fixed_leader() const = 0;  // false: each sealer gets to propose what it alone holds
  virtual BlockNumber prepared() const { return decided_.number; }  // up to there only Commits are missing
  virtual std::string misconduct() const { return {}; }  // what a sealer did that this kind does not tolerate
  virtual std::size_t kept() const = 0;                  // messages, certificates and proposals in memory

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
  virtual TimeMs proposal_time() const { return now_ - overshoot_ms_; }

  bool votes() const { return condition() == Condition::voting; }
  bool is_halted() const { return fault_ == Condition::halted; }
  Hash hash_of(const ProposalHead& head) const;
  TimeMs parent_time(const ProposalHead& head) const;
  // All that a fetched block must be, but for its signatures.
  bool is_sound(const Proposal& proposal, const Certificate& certificate) const;
  // Asks for the execution of a proposal that is ready for it. True once it has run and the epoch goes on.
  bool run(const Hash& proposal, const Hash& parent, Effects& effects);
  // Each halts, and answers false, when the header that was computed here is another one.
  bool check_header(const Certificate& certificate, const Hash& computed, Effects& effects);
  bool check_header(BlockNumber number, const Hash& voted, const Hash& computed, Effects& effects);
  void begin_epoch(const GroupConfig& next, Effects& effects);
  std::map<Hash, Known>::iterator forget(std::map<Hash, Known>::iterator known, Effects& effects);
  // Whether this sealer could fall silent without stopping the group.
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
  Head decided_;
  std::map<Hash, Known> known_;
  std::uint64_t next_token_ = 1;
  TimeMs now_ = 0, clock_ahead_ms_ = 0;
  TimeMs begun_ms_;  // its ledger, in which it has not voted; 0: unknown, or it has

 private:
  std::uint64_t next_position_;
  TimeMs overshoot_ms_ = 0;
  std::optional<RestoreBarrier> barrier_;
};

std::unique_ptr<Replica> make_replica(const Start& start, Limits limits);  // of the kind that the configuration names

}  // namespace hanse::ordering
