// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One orderer's part in one channel: a GroupCore, with envelopes in the place of transactions. It holds the bodies,
// signs and checks votes, cuts blocks and writes them. It has no thread, clock or socket, so the simulator runs it as
// it is. Routes never call back before they return.
#pragma once
#include <deque>
#include <unordered_map>

#include "base/log.hpp"
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/consenter/votes.hpp"
#include "node/group/held_sends.hpp"
#include "scheduling/group/group_core.hpp"

namespace hanse::fabric {

struct OrdererKeys {
  Signer identity;  // signs blocks, and votes under PBFT
  Signer tls;       // signs votes under Raft, whose configuration names no other key
  const Signer& voter(const ChannelConfig& config) const {
    return config.consensus == ConsensusKind::raft ? tls : identity;
  }
  bool votes_in(const ChannelConfig& config) const {
    return std::ranges::count(config.consenters, voter(config).identity().key_id, &ConsenterEntry::vote_key) > 0;
  }
};

// How far the store had been written when a sync was asked for.
struct SyncPoint {
  std::uint64_t ticket = 0;
  BlockNumber number = 0;
};

struct ConsenterRoutes {
  std::function<void(const std::optional<NodeId>& to, BytesView message)> send;  // none: to all; it may be lost
  std::function<void(SyncPoint)> sync;                                           // then on_synced()
  std::function<void()> decided;                                                 // there is one more block
};

class Consenter {
 public:
  using Reply = std::move_only_function<void(Result<void>)>;
  struct Submission {
    std::string envelope;
    Reply reply;  // it waits in the pool, or was ordered not long ago. Errors: pool_full, unreachable
  };

  // The store has begun (OrderedBlocks), and outlives the consenter, as do the keys and the cache.
  static Result<std::unique_ptr<Consenter>> open(kv::KvStore& store, const OrdererKeys& keys, SignatureCache& cache,
                                                 group::GroupLimits limits, ConsenterRoutes routes, Log log);

  void start();
  void stop();  // in good order; the store is synced afterwards
  void on_tick(TimeMs now_ms, TimeMs overshoot_ms = 0);
  void on_peer(const NodeId& peer, bool is_connected);
  void on_message(const NodeId& from, BytesView bytes);  // the link has proved the sender
  void on_synced(const SyncPoint& point);
  void submit(std::vector<Submission> submissions);

  const ConfigPtr& config() const { return config_; }
  const NodeId& self() const { return self_; }
  std::uint64_t height() const { return head_.number + 1; }
  const OrderedBlocks& blocks() const { return blocks_; }
  Result<Block> opened_block(std::uint64_t number) const {
    return blocks_.opened_block(number, [this](const Proposal& proposal) { return envelopes_of(proposal); });
  }
  group::GroupStatus status() const { return core_->status(); }
  // Once the store has refused a write nothing more happens: a new consenter must begin from what is durable.
  const std::optional<Error>& failure() const { return failure_; }

 private:
  struct Cut : CutBlock {
    EnvelopeList envelopes;
    ConfigPtr config;  // that it was cut under
  };
  struct Outgoing {
    std::optional<NodeId> to;
    Bytes bytes;
    std::optional<group::VoteReceived> own;
  };

  Consenter(kv::KvStore& store, const OrdererKeys& keys, SignatureCache& cache, ConsenterRoutes routes, Log log)
      : blocks_(store), keys_(keys), cache_(cache), routes_(std::move(routes)), log_(std::move(log)) {}

  // consenter.cpp: what comes in
  Result<void> restore();  // makes the core from the store
  void step(group::Event event);
  void run();
  void take(const NodeId& from, SignedVote vote);
  void take(const NodeId& from, const group::Bodies& bodies);
  void take(const NodeId& from, group::BlockReply reply);
  void take(const NodeId& from, const group::BodyRequest& request);
  void admit(group::TransactionsAdmitted event, std::vector<std::string> envelopes);
  std::uint32_t id_of(const NodeId& consenter) const;

  // introductions.cpp: whether a new store may vote
  void introduce(const NodeId& to, bool is_question);
  void take(const NodeId& from, const Introduction& introduction);
  void note_in_new_store(const Certificate& certificate);
  void vote_if_confirmed(const group::Tick& tick);
  void save_stores();

  // carry_out.cpp: what the core asks for
  void carry_out(group::Effects& effects);
  void on(group::SendVote& effect);
  void on(group::SendPeer& effect);
  void on(const group::Gossip& effect) { send_bodies(std::nullopt, effect.hashes, false); }
  void on(const group::ServeBlocks& effect);
  void on(const group::Persist& effect);
  void on(const group::Verify& effect);
  void on(const group::Execute& effect);
  void on(const group::Discard& effect);
  void on(group::Append& effect);
  void on(const group::DropBodies& effect);
  void on(const group::Verdict& effect);
  void on(const group::Accepted& effect);
  void on(const group::Decided&) { routes_.decided(); }
  void on(const group::Halt& effect) { log_.error("halted, a person is needed: {}", effect.reason); }
  void on(const group::Note& effect) { log_.info("{}", effect.text); }
  void send(Outgoing outgoing, std::uint64_t after_ticket);
  void leave(Outgoing outgoing);
  void send_bodies(const std::optional<NodeId>& to, std::span<const Hash> hashes, bool were_asked_for);
  std::optional<EnvelopeList> envelopes_of(const Proposal& proposal) const;
  Hash hash_of(const Proposal& proposal) const;
  void ask_for_sync();

  OrderedBlocks blocks_;
  const OrdererKeys& keys_;
  SignatureCache& cache_;
  const ConsenterRoutes routes_;
  const Log log_;
  group::GroupLimits limits_;
  std::optional<group::GroupCore> core_;
  ordering::GroupName name_;
  NodeId self_;
  ConfigPtr config_;
  Hash genesis_, head_proposal_;
  BlockSeal head_;
  std::deque<group::Event> events_;

  std::unordered_map<Hash, EnvelopeBytes> bodies_;  // of the pool, and of the last few blocks
  std::deque<Bytes> last_payloads_;
  std::map<ProposalKey, EnvelopeList> listed_;  // of restored proposals and fetched blocks
  std::map<NodeId, unsigned> asked_for_blocks_;
  std::map<Hash, Proposal> lacking_bodies_;
  std::map<Hash, Cut> cuts_;
  std::map<Hash, BlockSeal> seals_;  // by their hash
  std::set<Hash> newcomers_;         // bodies that the pool has not accepted yet
  std::multimap<Hash, Reply> replies_;

  StoreId store_id_ = 0;
  KnownStores stores_;
  std::optional<Witnesses> witnesses_;  // while the store is unconfirmed and has no record
  TimeMs now_ms_ = 0, introduced_ms_ = 0;

  node::HeldSends<Outgoing> held_;
  std::uint64_t promise_ticket_ = 0;
  SyncPoint asked_;
  std::optional<Error> failure_;
};

}  // namespace hanse::fabric
