// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/consenter.hpp"

#include <algorithm>

#include "base/plant.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::fabric {
namespace {

constexpr BlockNumber kFetchedAheadMax = 256, kUnsyncedBlocksMax = 4;

}  // namespace

Result<std::unique_ptr<Consenter>> Consenter::open(kv::KvStore& store, const OrdererKeys& keys, SignatureCache& cache,
                                                   group::GroupLimits limits, ConsenterRoutes routes, Log log,
                                                   bool may_be_copy) {
  std::unique_ptr<Consenter> self(new Consenter(store, keys, cache, std::move(routes), std::move(log)));
  self->limits_ = limits;
  self->may_be_copy_ = may_be_copy;
  TRY(self->restore());
  self->requested_sync_.number = static_cast<BlockNumber>(self->head_.number);
  return self;
}

Result<void> Consenter::restore() {
  auto loaded = TRY(blocks_.load());
  const Identity& voter = keys_.voter(*loaded.config).identity();
  if (!voter.p256_key && !voter.signs_with_sm2 && loaded.config->consensus != ConsensusKind::raft)
    return fail(Code::bad_key, "under BFT, the key in an orderer's MSP directory must be P-256 or SM2");
  group::Restored& restored = loaded.restored;
  restored.has_recovery_blocks = false;  // Fabric's peers reject an empty block, so the owner submits envelopes.
  restored.may_be_copy = may_be_copy_;
  self_ = restored.self = voter.key_id;
  name_ = {restored.config.suite, restored.config.chain_id, restored.config.group_id};
  config_ = loaded.config;
  chain_id_ = loaded.chain_id;
  head_ = loaded.head;
  head_proposal_ = restored.head.proposal;
  bodies_.clear();
  waiting_for_bodies_.clear();
  cuts_.clear();
  witnesses_.reset();
  proposal_envelopes_ = std::move(loaded.proposed);
  for (const auto& [proposal, envelopes] : proposal_envelopes_)
    for (const EnvelopeBytes& one : envelopes) bodies_[sha256_of({*one})] = one;
  for (const BlockSeal& seal : loaded.voted_for) seals_[seal.hash()] = seal;
  store_id_ = loaded.store_id;
  stores_ = std::move(loaded.stores);
  StoreRank& rank = stores_.own_rank;
  if (rank == StoreRank::unconfirmed && is_at_base() && config_->consenters.size() == 1 && keys_.votes_in(*config_)) {
    rank = StoreRank::unwitnessed;
    TRY(blocks_.save(stores_));
  }
  if (rank == StoreRank::unwitnessed) restored.begun_ms = store_id_;
  if ((rank == StoreRank::unconfirmed || rank == StoreRank::later) && restored.records.empty() &&
      !PLANTED(lost_disk_votes)) {
    restored.records.emplace_back(group::VotesLostRecord{static_cast<std::uint64_t>(store_id_)});
    if (rank == StoreRank::unconfirmed) witnesses_.emplace(self_, store_id_, blocks_.base().number + 1);
  }
  core_.emplace(std::move(restored), limits_);
  update_batch_timeout();
  return {};
}

void Consenter::update_batch_timeout() {
  core_->set_batch_timeout(blocks_.may_have_expiring_data(height()) ? config_->batch_timeout_ms : 0);
}

void Consenter::start() {
  group::Effects effects;
  core_->start(effects);
  carry_out(effects);
  run();
}

void Consenter::stop() {
  group::Effects effects;
  core_->stop(effects);
  carry_out(effects);
}

// After a failure the core gets no ticks, so the age of its head would never grow.
group::GroupStatus Consenter::status() const {
  group::GroupStatus status = core_->status();
  if (failure_) status.head_age = {};
  return status;
}

void Consenter::step(group::Event event) {
  events_.push_back(std::move(event));
  run();
}

void Consenter::run() {
  for (group::Effects effects; !events_.empty(); effects.clear()) {
    if (!failure_) core_->step(events_.front(), effects);
    events_.pop_front();
    carry_out(effects);
  }
  if (last_ticket() > requested_sync_.ticket ||
      static_cast<BlockNumber>(head_.number) >= requested_sync_.number + kUnsyncedBlocksMax)
    request_sync();
}

void Consenter::request_sync() {
  if (failure_) return;
  requested_sync_ = {last_ticket(), static_cast<BlockNumber>(head_.number)};
  routes_.sync(requested_sync_);
}

// A decided block is durable in the records of a quorum, so its own sync may wait for a tick.
void Consenter::on_tick(TimeMs now_ms, TimeMs overshoot_ms) {
  if (static_cast<BlockNumber>(head_.number) > requested_sync_.number) request_sync();
  for (const auto& [hash, proposal] : std::exchange(waiting_for_bodies_, {})) on(group::Execute{proposal});
  const auto searched = failure_ ? Result<void>() : blocks_.continue_expiry_search(height());
  if (!searched && searched.error().code != Code::not_found) failure_ = searched.error();
  else if (!searched)
    log_.warn(
        "blocks wait for BatchTimeout, because the channel may have private data that expires: {}; restore the "
        "archived blocks to let this orderer check them",
        searched.error().text);
  update_batch_timeout();
  now_ms_ = now_ms;
  vote_if_confirmed({now_ms, overshoot_ms});
  step(group::Tick{now_ms, overshoot_ms});
  may_be_copy_ = may_be_copy_ && core_->status().startup_target;
}

void Consenter::on_peer(const NodeId& peer, bool is_connected) {
  if (is_connected && !failure_) introduce(peer, witnesses_.has_value());
  step(group::PeerChanged{peer, is_connected});
}

void Consenter::on_synced(const SyncPoint& point) {
  if (failure_) return;
  on_durable(point.ticket);
  step(group::Appended{point.number});
}

std::optional<Features> Consenter::on_message(const NodeId& from, BytesView bytes) {
  auto message = decode_message(bytes);
  if (!message || (config_->consensus != ConsensusKind::raft && !has_commit_seals(*message))) {
    log_.debug("dropped a message from another consenter: {}",
               message ? "a Commit message has no seal" : message.error().text);
    return std::nullopt;
  }
  const auto* status = std::get_if<group::SyncStatus>(std::get_if<group::PeerMessage>(&*message));
  const auto features = status != nullptr ? std::optional(Features{status->supported_features}) : std::nullopt;
  if (auto* vote = std::get_if<SignedVote>(&*message)) handle(from, std::move(*vote));
  else if (const auto* introduction = std::get_if<Introduction>(&*message)) handle(from, *introduction);
  else handle_peer_message(from, std::get<group::PeerMessage>(std::move(*message)));
  return features;
}

void Consenter::handle_peer_message(const NodeId& from, group::PeerMessage peer) {
  if (const auto* bodies = std::get_if<group::Bodies>(&peer)) handle(from, *bodies);
  else if (auto* reply = std::get_if<group::BlockReply>(&peer)) handle(from, std::move(*reply));
  else if (const auto* request = std::get_if<group::BodyRequest>(&peer)) handle(from, *request);
  else step(group::PeerReceived{from, std::move(peer)});
}

std::uint32_t Consenter::id_of(const NodeId& consenter) const {
  const auto found = std::ranges::find(config_->consenters, consenter, &ConsenterEntry::vote_key);
  return found == config_->consenters.end() ? 0 : found->id;
}

// A stale vote only shows that its sender may be behind, so its signature is not verified.
void Consenter::handle(const NodeId& from, SignedVote vote) {
  const group::GroupStatus now = core_->status();
  const ordering::Settled settled{now.epoch, now.view, now.decided, now.prepared};
  if (ordering::is_redundant_vote(settled, vote.message)) return;
  if (ordering::is_signed(vote.message) && !ordering::is_stale_vote(settled, vote.message) &&
      !cache_.verify(vote_check(from, id_of(from), ordering::digest_of(name_, vote.message), vote.signature)))
    return;
  step(group::VoteReceived{from, std::move(vote.message), std::move(vote.signature)});
}

void Consenter::handle(const NodeId& from, const group::Bodies& bodies) {
  group::TransactionsAdmitted event{.from = from, .asked = bodies.asked};
  std::vector<std::string> envelopes;
  for (const EncodedTransaction& one : bodies.transactions) {
    if (one.bytes.size() > kEnvelopeBytesMax) continue;
    const TxSummary summary = summary_of(as_text(one.bytes), *config_);
    if (bodies.asked && core_->still_missing({&summary.hash, 1}).empty()) continue;
    event.transactions.push_back(summary);
    envelopes.emplace_back(as_text(one.bytes));
  }
  admit(std::move(event), std::move(envelopes));
}

void Consenter::submit(std::vector<Submission> submissions) {
  group::TransactionsAdmitted event;
  std::vector<std::string> envelopes;
  for (Submission& one : submissions) {
    replies_.emplace(event.transactions.emplace_back(summary_of(one.envelope, *config_)).hash, std::move(one.reply));
    envelopes.push_back(std::move(one.envelope));
  }
  admit(std::move(event), std::move(envelopes));
  for (auto& [hash, reply] : std::exchange(replies_, {}))
    reply(fail(Code::unreachable, "the orderer cannot write to its disk or cannot sign"));
}

// Bodies that were requested for a proposal are kept even if the pool rejects them.
void Consenter::admit(group::TransactionsAdmitted event, std::vector<std::string> envelopes) {
  for (std::size_t i = 0; i < envelopes.size(); ++i) {
    const Hash& hash = event.transactions[i].hash;
    if (bodies_.try_emplace(hash, std::make_shared<const std::string>(std::move(envelopes[i]))).second && !event.asked)
      unaccepted_.insert(hash);
  }
  step(std::move(event));
  for (const Hash& refused : std::exchange(unaccepted_, {})) bodies_.erase(refused);
}

// Keeps only envelopes that match the payload hash, so one consenter cannot poison another's response.
void Consenter::handle(const NodeId& from, group::BlockReply reply) {
  if (open_block_requests_[from] == 0) return;
  --open_block_requests_[from];
  const auto decided = static_cast<BlockNumber>(head_.number);
  for (CertifiedBlock& block : reply.blocks) {
    EnvelopeList envelopes;
    Bytes payload;
    for (const EncodedTransaction& one : std::exchange(block.transactions, {})) {
      append(payload, sha256_of({*envelopes.emplace_back(std::make_shared<const std::string>(as_text(one.bytes)))}));
      reply.bytes_kept += one.bytes.size();
    }
    const ProposalHead& head = block.proposal.head;
    if (payload != block.proposal.payload || payload_hash_of(name_.suite, payload) != head.payload_hash) return;
    if (head.number > decided && head.number <= decided + kFetchedAheadMax)
      proposal_envelopes_.try_emplace(key_of(block.proposal), std::move(envelopes));
  }
  step(group::PeerReceived{from, std::move(reply)});
}

void Consenter::handle(const NodeId& from, const group::BodyRequest& request) {
  if (request.hashes.size() <= group::kBodiesAskedMax) send_bodies(from, request.hashes, true);
}

}  // namespace hanse::fabric
