// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The inside of a group host: its strands, each a thread in a process, and what the group thread keeps. Members are in
// the order in which they may be needed by those below them; stop() ends the threads from the outside in.
#pragma once

#include <atomic>
#include <deque>
#include <map>
#include <mutex>
#include <unordered_map>

#include "node/group/core_host.hpp"
#include "node/group/device_votes.hpp"
#include "node/group/group_host.hpp"
#include "node/group/header_exchange.hpp"
#include "node/group/health/group_metrics.hpp"
#include "node/group/health/health_monitor.hpp"
#include "node/group/peers/incoming.hpp"
#include "node/group/seat_claims.hpp"
#include "node/group/subscribers.hpp"
#include "node/group/writer.hpp"
#include "node/runtime/node_clock.hpp"
#include "storage/ledger/log_index.hpp"

namespace hanse::node {

// What the inbox holds beside events of the core.
struct Durable { std::uint64_t ticket = 0; BlockNumber appended = 0; };
struct PoolQuestion {
  std::optional<Address> sender;
  GroupHost::WaitingReply reply;
};
struct BodiesAdmitted {};  // Admission has passed everything that came before a request for bodies.
struct HeadersReceived {
  NodeId from;
  SignedHeaders headers;
};
struct LogsIndexed {
  std::optional<kv::WriteBatch> section;
};  // none: nothing to write yet
using Input = std::variant<group::Event, Durable, ExecutedPtr, PoolQuestion, HeadersReceived, CheckedHeaders,
                           LogsIndexed, VoteSigned, BodiesAdmitted>;

struct GroupHost::Impl final : CoreHost {
  Impl(GroupHostConfig config, std::unique_ptr<ledger::Ledger> ledger, Runtime& runtime, Registry& registry,
       const Log& log);

  // ---- group_host.cpp
  void start(Network network);
  void stop();
  std::chrono::milliseconds turn();
  bool tick_if_due();                       // true: the core was told the time
  void take(group::Event& event);
  void take(Durable& durable);
  void take(ExecutedPtr& executed);
  void take(PoolQuestion& question);
  void take(HeadersReceived& received);
  void take(CheckedHeaders& checked);
  void take(LogsIndexed& indexed);
  void take(VoteSigned& answer);
  void take(BodiesAdmitted&) { ask_for_still_missing(); }
  void step(const group::Event& event);
  void start_incoming();
  void share_memory(const GroupConfig& of_group);
  void tell_core(group::Event event) { inbox.push_answer(std::move(event)); }
  void list_pool();
  void publish_status();
  void claim_seat();
  bool hears_everybody() const {
    return config.is_placeholder || is_behind || is_isolated || !hanse::is_member(ledger->view()->config(), self);
  }

  // ---- carry_out.cpp: the effects of the core (core_host.hpp)
  void flush_effects();
  void sign_and_send(group::SendVote& vote, Ticket after) override;
  Bytes serialize_vote(const ordering::Message& message, const Bytes& signature) const override;
  void transmit(Outgoing outgoing) override;
  void queue_own_vote(group::VoteReceived vote) override;
  void write_record(group::Persist& effect, Ticket ticket) override;
  void write_block(group::Append& effect, Ticket ticket) override;
  void on(group::SendPeer& effect) override;
  void on(group::Verify& effect) override;
  void on(const group::Gossip& effect) override;
  void on(const group::ServeBlocks& effect) override;
  void on(const group::Execute& effect) override;
  void on(const group::Discard& effect) override;
  void on(const group::DropBodies& effect) override;
  void on(const group::Verdict& effect) override;
  void on(const group::Accepted& effect) override;
  void on(const group::Decided& effect) override;
  void on_send_dropped() override { metrics.dropped_messages.add(); }
  void send_signed_votes();
  void execute(const Proposal& proposal);
  void execute_those_that_waited();
  void ask_for_block(BlockNumber number, std::span<const Hash> transactions);
  void ask_for_missing(const NodeId& from, group::BodyRequest request);
  void ask_for_still_missing();
  // Undecided ones, and those that the writer still has: parent, grandparent, and so on.
  std::optional<std::vector<ExecutedPtr>> ancestors_above(const ledger::LedgerView& view,
                                                          const Proposal& proposal) const;

  // ---- publish_blocks.cpp
  void published(std::span<const ExecutedPtr> blocks);                    // on the writer thread
  void release_bodies(const ExecutedProposal& stored);
  void post_replies(Subscribers::Answers answers);
  void index_logs();

  // ---- constant after start()
  const GroupHostConfig config;
  const ordering::GroupName name;
  const NodeId self;
  Runtime& runtime;
  Log log;
  GroupMetrics metrics;

  // ---- shared with other threads
  std::unique_ptr<ledger::Ledger> ledger;
  BodyStore bodies;
  RecentHints hints;
  ClientWaiters waiters;
  Subscribers subscribers;
  StrandQueue<Input> inbox;                 // of the group thread
  std::atomic<std::size_t> peer_bytes{0};   // taken from peers since it looked
  DeviceRequests device_requests;           // closed by stop()
  ledger::LogIndexer log_indexer;           // of one job at a time
  std::atomic<bool> pool_is_full{false};    // as the group thread saw it last: nothing of clients is even looked at
  std::atomic<bool> is_behind{false};       // its configuration may be an old one
  std::atomic<bool> is_isolated{false};     // No member has been connected for a while.
  mutable std::mutex status_mutex;
  group::GroupStatus core_status;
  TimeMs published_ms = 0;  // the steady time of `core_status`
  const TimeMs opened_ms = runtime.steady_ms();

  // ---- the group thread's
  std::unique_ptr<group::GroupCore> core;
  bool core_started = false;
  std::vector<Input> inputs;                                              // of a turn
  group::Effects effects;
  std::optional<DeviceVotes> device_votes;                                // set: a device has the key
  std::deque<group::VoteReceived> own_votes;                              // have left, not yet seen by the core
  std::unordered_map<Hash, ExecutedPtr> executed;                         // until appended or discarded
  std::unordered_map<Hash, std::shared_ptr<std::atomic<bool>>> executing; // set: given up
  std::vector<Proposal> waiting_for_bodies;
  std::vector<std::pair<NodeId, group::BodyRequest>> to_ask;  // once admission has passed what came before
  struct { BlockNumber number = 0; TimeMs at_ms = 0; std::size_t count = 0; } asked_for;   // the last one, and how many were
  std::map<BlockNumber, ExecutedPtr> appending;
  std::vector<WaitingReply> awaiting_pool_list;
  TimeMs list_pool_at_ms = 0;
  SeatClaims seat_claims;
  std::optional<TimeMs> member_seen_ms;
  NodeClock clock;
  TimeMs ticked_ms = 0, active_ms = 0, expired_ms = 0;
  TimeMs ticked_steady_ms = 0;
  BlockNumber index_logs_at = 0;  // when the chain is that long; highest: a job is at it

  // ---- the other threads, the last to start and the first to stop at the end
  std::unique_ptr<Jobs> jobs, client_jobs, news_jobs;  // outlive stop(): clients may still read
  Peers peers;
  HeaderExchange headers;
  HealthMonitor monitor;
  std::unique_ptr<Writer> writer;
  std::unique_ptr<Execution> execution;
  std::unique_ptr<Admission> admission;
  std::unique_ptr<Incoming> incoming;
};

}  // namespace hanse::node
