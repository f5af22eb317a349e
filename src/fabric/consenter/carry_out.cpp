// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Carries out the effects of a consenter's core, in order.
#include "base/check.hpp"
#include "fabric/consenter/consenter.hpp"
#include "fabric/wire/envelopes.hpp"
#include "scheduling/group/payload.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kMessageBytes = 1u << 20;      // Bodies are sent in messages of about this size.
constexpr std::size_t kResponseBytesMax = 8u << 20;  // The requester fetches the rest separately.
constexpr std::size_t kKeptPayloads = 8;             // Bodies of recent blocks are kept for lagging consenters.
constexpr unsigned kOpenRequestsMax = 4;

}  // namespace

void Consenter::sign_and_send(group::SendVote& vote, Ticket after) {
  Result<Bytes> signature;
  const Signer& voter = keys_.voter(*config_);
  const auto* commit = std::get_if<ordering::Commit>(&vote.message);
  if (commit && config_->consensus != ConsensusKind::raft) {
    const auto seal = seals_.find(commit->header);
    if (seal == seals_.end()) return;  // The block has been decided.
    signature = sign_commit(voter, id_of(self_), ordering::digest_of(name_, vote.message), seal->second);
  } else if (ordering::is_signed(vote.message)) {
    signature = sign_vote(voter, ordering::digest_of(name_, vote.message));
  }
  if (signature) send_vote(self_, std::move(vote), std::move(*signature), after);
  else failure_ = signature.error();
}

Bytes Consenter::serialize_vote(const ordering::Message& message, const Bytes& signature) const {
  return encode_message(SignedVote{message, signature});
}

void Consenter::on(group::SendPeer& effect) {
  if (effect.to && std::holds_alternative<group::BlockRequest>(effect.message))
    open_block_requests_[*effect.to] = std::min(open_block_requests_[*effect.to] + 1, kOpenRequestsMax);
  if (auto* status = std::get_if<group::SyncStatus>(&effect.message)) status->first_whole = blocks_.first_block();
  send(effect.to, encode_message(std::move(effect.message)));
}

// Unlike votes, bodies can be sent before earlier writes are durable.
void Consenter::send_bodies(const std::optional<NodeId>& to, std::span<const Hash> hashes, bool is_response) {
  group::Bodies piece{.asked = is_response};
  std::size_t piece_bytes = 0, all_bytes = 0;
  const auto send_piece = [&] {
    if (!piece.transactions.empty())
      routes_.send(to, encode_message(group::PeerMessage(std::exchange(piece, {.asked = is_response}))));
    all_bytes += std::exchange(piece_bytes, 0);
  };
  for (const Hash& hash : hashes) {
    const auto body = bodies_.find(hash);
    if (body == bodies_.end() || (is_response && all_bytes > kResponseBytesMax)) continue;
    piece.transactions.push_back({.bytes = to_bytes(*body->second)});
    piece_bytes += body->second->size();
    if (piece_bytes > kMessageBytes) send_piece();
  }
  send_piece();
}

void Consenter::on(const group::ServeBlocks& effect) {
  group::BlockReply reply;
  std::size_t bytes = 0;
  for (BlockNumber number = effect.first;
       number < effect.first + effect.count && number <= static_cast<BlockNumber>(head_.number); ++number) {
    auto block = blocks_.certified(number);
    if (!block) {
      log_.error("cannot serve blocks: {}", block.error().text);
      return;
    }
    for (const EncodedTransaction& one : block->transactions) bytes += one.bytes.size();
    if (!reply.blocks.empty() && bytes > kResponseBytesMax) break;
    reply.blocks.push_back(std::move(*block));
  }
  routes_.send(effect.to, encode_message(group::PeerMessage(std::move(reply))));
}

Hash Consenter::hash_of(const Proposal& proposal) const {
  return proposal_hash(name_.suite, name_.chain_id, name_.group_id, proposal.head);
}

// Writes are synchronous and a sync covers all earlier ones, so their tickets are not needed here.
void Consenter::write_record(group::Persist& effect, Ticket) {
  const Cut nothing;
  const Cut* cut = &nothing;
  if (const Proposal* proposal = ordering::proposal_in(effect.record)) {
    const auto found = cuts_.find(hash_of(*proposal));
    CHECK(found != cuts_.end());  // The core votes only for proposals that have been cut.
    cut = &found->second;
  }
  if (const auto written = blocks_.add_record(effect, cut->seal, cut->envelopes); !written) failure_ = written.error();
  witnesses_.reset();  // A core that writes records has completed its own recovery from a lost log.
}

void Consenter::on(group::Verify& effect) {
  std::vector<SignatureCheck> checks;
  checks.reserve(effect.checks.size());
  for (const auto& one : effect.checks)
    checks.push_back(vote_check(one.signer, id_of(one.signer), one.digest, one.signature));
  cache_.check(checks);
  events_.emplace_back(group::Verified{
      effect.token, std::ranges::all_of(checks, [](const SignatureCheck& one) { return *one.is_valid; })});
}

std::optional<EnvelopeList> Consenter::envelopes_of(const Proposal& proposal) const {
  if (const auto found = proposal_envelopes_.find(key_of(proposal)); found != proposal_envelopes_.end())
    return found->second;
  EnvelopeList envelopes;
  for (const Hash& hash : group::hashes_of(proposal.payload)) {
    const auto body = bodies_.find(hash);
    if (body == bodies_.end()) return std::nullopt;
    envelopes.push_back(body->second);
  }
  return envelopes;
}

void Consenter::on(const group::Execute& effect) {
  const Proposal& proposal = effect.proposal;
  const Hash hash = hash_of(proposal);
  const auto parent = cuts_.find(proposal.head.parent);
  const bool follows_head = proposal.head.parent == head_proposal_;
  if (!follows_head && parent == cuts_.end()) return;  // another block was decided meanwhile
  if (!cuts_.contains(hash)) {
    auto envelopes = envelopes_of(proposal);
    if (!envelopes) {
      waiting_for_bodies_[hash] = proposal;
      return;
    }
    const ConfigPtr config = follows_head                 ? config_
                             : parent->second.next_config ? parent->second.next_config
                                                          : parent->second.config;
    const BlockSeal& parent_seal = follows_head ? head_ : parent->second.seal;
    CutBlock block = cut_block(*config, parent_seal, *envelopes, cache_, serves_fabric(*config));
    cuts_[hash] = {std::move(block), std::move(*envelopes), config};
  }
  const Cut& cut = cuts_[hash];
  ExecutionSummary summary{hash, cut.seal.hash()};
  seals_[summary.header] = cut.seal;
  for (const std::uint32_t index : cut.deferred) summary.not_run.push_back(sha256_of({*cut.envelopes[index]}));
  if (cut.next_config) summary.next_config = group_config_of(*cut.next_config, chain_id_);
  events_.emplace_back(group::Executed{std::move(summary)});
}

// Also drops a queued result, which the core would mistake for that of a later execution.
void Consenter::on(const group::Discard& effect) {
  cuts_.erase(effect.proposal);
  waiting_for_bodies_.erase(effect.proposal);
  std::erase_if(events_, [&](const group::Event& event) {
    const auto* executed = std::get_if<group::Executed>(&event);
    return executed && executed->summary.proposal == effect.proposal;
  });
}

void Consenter::write_block(group::Append& effect, Ticket) {
  const Certificate& of = effect.certificate;
  const auto found = cuts_.find(of.proposal);
  CHECK(found != cuts_.end() && found->second.seal.hash() == of.header);
  const Cut cut = std::move(found->second);
  const Hash digest = ordering::commit_digest(name_, {of.epoch, of.view, of.number, of.proposal, of.header});
  auto metadata = config_->consensus == ConsensusKind::raft ? signature_by(keys_.identity, cut.seal)
                                                            : signatures_by_quorum(cut.seal, digest, of, *config_);
  if (!metadata) {
    failure_ = metadata.error();
    return;
  }
  const OrderedBlock block{std::move(effect.proposal), of, cut.seal, cut.left_out, std::move(*metadata), cut.deferred};
  update_store_rank(of);
  if (failure_) return;
  if (const auto written = blocks_.add_block(block, cut.envelopes); !written) {
    failure_ = written.error();
    return;
  }
  if (const std::size_t refused = cut.left_out.size() - cut.deferred.size(); refused > 0)
    log_.warn("dropped {} envelope(s) from block {}: not allowed by the channel configuration", refused, of.number);
  head_ = cut.seal;
  head_proposal_ = of.proposal;
  if (cut.next_config) config_ = cut.next_config;
  update_batch_timeout();
  std::erase_if(cuts_, [this](const auto& one) { return one.second.seal.number <= head_.number; });
  std::erase_if(seals_, [this](const auto& one) { return one.second.number < head_.number; });
  proposal_envelopes_.erase(proposal_envelopes_.begin(), proposal_envelopes_.lower_bound({of.number + 1, {}}));
  last_payloads_.push_back(group::payload_of(block.settled()));
  if (last_payloads_.size() <= kKeptPayloads) return;
  on(group::DropBodies{group::hashes_of(last_payloads_.front())});
  last_payloads_.pop_front();
}

void Consenter::on(const group::DropBodies& effect) {
  for (const Hash& hash : effect.hashes) bodies_.erase(hash);
}

void Consenter::on(const group::Verdict& effect) {
  auto waiting = replies_.extract(effect.hash);
  if (!waiting) return;
  if (effect.code == Code::already_in_pool || effect.code == Code::already_in_chain) waiting.mapped()({});
  else if (effect.code == Code::pool_full)
    waiting.mapped()(fail(Code::pool_full, "too many pending envelopes; try again later"));
  else waiting.mapped()(fail(Code::unreachable, "this orderer is not a consenter of the channel"));
}

void Consenter::on(const group::Accepted& effect) {
  for (const Hash& hash : effect.hashes) {
    unaccepted_.erase(hash);
    if (auto waiting = replies_.extract(hash)) waiting.mapped()({});
  }
}

}  // namespace hanse::fabric
