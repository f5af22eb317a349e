// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One orderer's part in one channel: a GroupCore that orders envelopes instead of transactions. The consenter keeps the
// envelopes, signs and verifies votes, cuts blocks and writes them.
//
// It has no thread, clock or socket, so the simulator runs it unchanged. The owner makes all calls from one thread, and
// a route must not call back into the consenter before it returns.
#pragma once
#include <deque>
#include <unordered_map>

#include "base/log.hpp"
#include "fabric/consenter/history_proof.hpp"
#include "fabric/consenter/ordered_blocks.hpp"
#include "fabric/consenter/votes.hpp"
#include "node/group/core_host.hpp"
#include "scheduling/group/group_core.hpp"

namespace hanse::fabric {

struct OrdererKeys {
  Signer identity;  // Signs blocks, and votes under PBFT.
  Signer tls;       // Signs votes under Raft, whose configuration names no other key.
  const Signer& voter(const ChannelConfig& config) const {
    return config.consensus == ConsensusKind::raft ? tls : identity;
  }
  bool votes_in(const ChannelConfig& config) const {
    return std::ranges::count(config.consenters, voter(config).identity().key_id, &ConsenterEntry::vote_key) > 0;
  }
};

// The last write and the last block that a requested sync must make durable.
struct SyncPoint {
  std::uint64_t ticket = 0;
  BlockNumber number = 0;
};

struct ConsenterRoutes {
  // Sends the message to one consenter, or to all if `to` is unset. It may lose the message.
  std::function<void(const std::optional<NodeId>& to, BytesView message)> send;
  // Starts a sync of the store. The owner calls on_synced() with the same point when the sync has finished.
  std::function<void(SyncPoint)> sync;
  // Reports that one more block has been decided.
  std::function<void()> decided;
};

class Consenter final : private node::CoreHost {
 public:
  using Reply = std::move_only_function<void(Result<void>)>;
  struct Submission {
    std::string envelope;
    // Succeeds if the envelope is in the pool or was ordered recently. Errors: pool_full, unreachable.
    Reply reply;
  };

  // Restores a consenter from a store that OrderedBlocks::begin() has initialised. The store, the keys and the cache
  // must outlive it. `may_be_copy` is as in group::Restored. Errors: io, corrupt, bad_key.
  static Result<std::unique_ptr<Consenter>> open(kv::KvStore& store, const OrdererKeys& keys, SignatureCache& cache,
                                                 group::GroupLimits limits, ConsenterRoutes routes, Log log,
                                                 bool may_be_copy = false);

  void start();
  void begin_handover() { step(group::BeginHandover{}); }
  // Lets the core write its last records. The owner must sync the store afterwards.
  void stop();
  void on_tick(TimeMs now_ms, TimeMs overshoot_ms = 0);
  void on_peer(const NodeId& peer, bool is_connected);
  // Handles a message, or drops it if it is malformed. The caller must have authenticated `from`. Returns the
  // features that the sender supports, if the message is a status.
  std::optional<Features> on_message(const NodeId& from, BytesView bytes);
  void on_synced(const SyncPoint& point);
  // Offers the envelopes to the pool, and calls each reply exactly once before it returns.
  void submit(std::vector<Submission> submissions);

  // Returns a proof with the requested parts, or nothing if no configuration follows the base. Errors: io, corrupt.
  Result<std::optional<HistoryProof>> prove_history(const HistoryRequest& request) const;
  // Verifies the proof and compares it with this ledger. Errors: refused and others for a false proof; io, corrupt.
  Result<HistoryComparison> compare_history(const HistoryProof& proof, const PublicKey& sender_tls_key) const;

  // Returns true until a consenter whose store may be a copy has passed its startup check (group::StartupCheck).
  bool may_be_copy() const { return may_be_copy_; }
  // Returns false if this may be the consenter's first store, which needs no recovery to start voting.
  bool may_have_voted() const { return !witnesses_ || has_objection_; }
  const ConfigPtr& config() const { return config_; }
  const NodeId& self() const { return self_; }
  std::uint64_t height() const { return head_.number + 1; }
  bool is_at_base() const { return head_.number == blocks_.base().number; }
  // Returns true if this consenter has neither voted nor stored a block above its base.
  bool is_unused() const { return is_at_base() && !blocks_.has_records(); }
  // Returns true if Fabric's own nodes must accept the blocks that follow this configuration.
  bool serves_fabric(const ChannelConfig& config) const {
    return blocks_.base().number > 0 || config.has_capability(kFabricPeersCapability);
  }
  const OrderedBlocks& blocks() const { return blocks_; }
  OrderedBlocks& blocks() { return blocks_; }  // Only for archiving.
  Result<Block> opened_block(std::uint64_t number) const {
    return blocks_.opened_block(number, [this](const Proposal& proposal) { return envelopes_of(proposal); });
  }
  group::GroupStatus status() const;
  // Returns the error of a failed write or signature. The consenter then does nothing, and must be opened again.
  const std::optional<Error>& failure() const { return failure_; }

 private:
  struct Cut : CutBlock {
    EnvelopeList envelopes;
    ConfigPtr config;  // The configuration under which the block was cut.
  };

  Consenter(kv::KvStore& store, const OrdererKeys& keys, SignatureCache& cache, ConsenterRoutes routes, Log log)
      : CoreHost(log), blocks_(store), keys_(keys), cache_(cache), routes_(std::move(routes)), log_(std::move(log)) {}

  // consenter.cpp: incoming events
  Result<void> restore();  // Creates the core from the store.
  void update_batch_timeout();
  void step(group::Event event);
  void run();
  void handle(const NodeId& from, SignedVote vote);
  void handle(const NodeId& from, const group::Bodies& bodies);
  void handle(const NodeId& from, group::BlockReply reply);
  void handle(const NodeId& from, const group::BodyRequest& request);
  void handle_peer_message(const NodeId& from, group::PeerMessage peer);
  void admit(group::TransactionsAdmitted event, std::vector<std::string> envelopes);
  std::uint32_t id_of(const NodeId& consenter) const;

  // introductions.cpp: whether a new store may vote
  void introduce(const NodeId& to, bool is_request);
  void handle(const NodeId& from, const Introduction& introduction);
  void update_store_rank(const Certificate& certificate);
  void vote_if_confirmed(const group::Tick& tick);
  void save_stores();

  // history_proof.cpp
  Result<bool> has_block(const BlockSeal& seal) const;
  Result<ConfigPtr> config_after(std::uint64_t number) const;

  // carry_out.cpp: the effects of the core (node/group/core_host.hpp).
  void sign_and_send(group::SendVote& vote, Ticket after) override;
  Bytes serialize_vote(const ordering::Message& message, const Bytes& signature) const override;
  void transmit(Outgoing outgoing) override { routes_.send(outgoing.to, *outgoing.bytes); }
  void queue_own_vote(group::VoteReceived vote) override { events_.emplace_back(std::move(vote)); }
  void write_record(group::Persist& effect, Ticket ticket) override;
  void write_block(group::Append& effect, Ticket ticket) override;
  void on(group::SendPeer& effect) override;
  void on(group::Verify& effect) override;
  void on(const group::Gossip& effect) override { send_bodies(std::nullopt, effect.hashes, false); }
  void on(const group::ServeBlocks& effect) override;
  void on(const group::Execute& effect) override;
  void on(const group::Discard& effect) override;
  void on(const group::DropBodies& effect) override;
  void on(const group::Verdict& effect) override;
  void on(const group::Accepted& effect) override;
  void on(const group::Decided&) override { routes_.decided(); }
  bool has_failed() const override { return failure_.has_value(); }
  void send_bodies(const std::optional<NodeId>& to, std::span<const Hash> hashes, bool is_response);
  std::optional<EnvelopeList> envelopes_of(const Proposal& proposal) const;
  Hash hash_of(const Proposal& proposal) const;
  void request_sync();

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
  Hash chain_id_, head_proposal_;
  BlockSeal head_;
  std::deque<group::Event> events_;

  std::unordered_map<Hash, EnvelopeBytes> bodies_;  // The envelopes of the pool and of the last few blocks.
  std::deque<Bytes> last_payloads_;
  std::map<ProposalKey, EnvelopeList> proposal_envelopes_;  // Kept for restored proposals and fetched blocks.
  std::map<NodeId, unsigned> open_block_requests_;
  std::map<Hash, Proposal> waiting_for_bodies_;
  std::map<Hash, Cut> cuts_;
  std::map<Hash, BlockSeal> seals_;  // The key is the seal's hash.
  std::set<Hash> unaccepted_;        // The envelopes that the pool has not accepted yet.
  std::multimap<Hash, Reply> replies_;

  StoreId store_id_ = 0;
  KnownStores stores_;
  std::optional<Witnesses> witnesses_;  // Set while the store is unconfirmed and has no record.
  bool has_objection_ = false;          // True if a witness has named an earlier store.
  bool may_be_copy_ = false;
  TimeMs now_ms_ = 0, introduced_ms_ = 0;

  SyncPoint requested_sync_;
  std::optional<Error> failure_;
};

}  // namespace hanse::fabric
