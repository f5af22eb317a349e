// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/consenter/history_proof.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "fabric/config/config_update.hpp"
#include "fabric/consenter/consenter.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

// Half of the limit leaves room for the certificates.
constexpr std::size_t kConfigBytesMax = kHistoryProofBytesMax / 2;

Result<void> verify_certificate(const CertifiedSeal& block, const ChannelConfig& config,
                                const ordering::GroupName& name, SignatureCache& cache) {
  const Certificate& of = block.certificate;
  const Hash digest = ordering::commit_digest(name, {of.epoch, of.view, of.number, of.proposal, of.header});
  std::set<NodeIndex> signers;
  const auto add_signer = [&](const IndexedSignature& one) {
    if (one.node >= config.consenters.size() || !signers.insert(one.node).second) return false;
    const ConsenterEntry& signer = config.consenters[one.node];
    return cache.verify(vote_check(signer.vote_key, signer.id, digest, one.signature));
  };
  if (of.epoch == config.tree.sequence && of.header == block.seal.hash() &&
      std::ranges::all_of(of.signatures, add_signer) &&
      signers.size() >= quorum_weight(config.consensus, config.consenters.size()))
    return {};
  return fail(Code::refused, "block {} is not signed by a quorum of the consenters", block.seal.number);
}

// Returns the configuration in a block that follows `config`.
Result<ConfigPtr> verify_config_block(const CertifiedSeal& block, const ChannelConfig& config,
                                      const ordering::GroupName& name, SignatureCache& cache) {
  TRY(verify_certificate(block, config, name, cache));
  if (sha256_of({block.config_envelope}) != block.seal.data_hash || block.seal.last_config != block.seal.number)
    return fail(Code::refused, "block {} does not contain that configuration", block.seal.number);
  const auto envelope = TRY(decode<Envelope>(block.config_envelope));
  const auto payload = TRY(open_payload(envelope.payload, config.rules));
  return next_config(config, payload.data, cache);
}

bool has_signature_of(const NodeId& consenter, const Certificate& verified, const ChannelConfig& config) {
  return std::ranges::any_of(verified.signatures, [&](const IndexedSignature& one) {
    return config.consenters[one.node].vote_key == consenter;
  });
}

}  // namespace

Bytes encode_history(const HistoryProof& proof) { return tars::encode(proof); }
Bytes encode_history(const HistoryRequest& request) { return tars::encode(request); }

Result<HistoryProof> decode_history_proof(BytesView bytes) {
  if (bytes.size() > kHistoryProofBytesMax) return fail(Code::too_large, "proof too large: {} bytes", bytes.size());
  return tars::decode<HistoryProof>(bytes, kHistoryProofBytesMax);
}

Result<HistoryRequest> decode_history_request(BytesView bytes) { return tars::decode<HistoryRequest>(bytes); }

Result<std::optional<HistoryProof>> Consenter::prove_history(const HistoryRequest& request) const {
  const std::uint64_t base = blocks_.base().number;
  if (head_.last_config <= base) return std::nullopt;
  const auto read_block = [this](std::uint64_t number) { return blocks_.ordered(static_cast<BlockNumber>(number)); };
  const auto latest = TRY(read_block(head_.last_config));
  HistoryProof proof{.channel_id = config_->id, .latest_config = latest.seal};
  std::size_t bytes = 0;
  for (std::uint64_t number = head_.last_config; request.needs_configs && number > base;) {
    const auto stored = TRY(read_block(number));
    const auto block = TRY(blocks_.opened_block(number));
    bytes += block.data->envelopes.front().size();
    if (bytes > kConfigBytesMax) break;
    proof.configs.push_back({stored.seal, stored.certificate, block.data->envelopes.front()});
    if (number - 1 == base) break;
    const auto parent = TRY(read_block(number - 1));
    number = parent.seal.last_config;
  }
  std::ranges::reverse(proof.configs);
  if (request.block_number > base && request.block_number <= head_.number) {
    const auto stored = TRY(read_block(request.block_number));
    proof.requested_block = CertifiedSeal{stored.seal, stored.certificate};
  }
  return proof;
}

Result<bool> Consenter::has_block(const BlockSeal& seal) const {
  if (seal.number <= blocks_.base().number || seal.number > head_.number) return false;
  const auto own = TRY(blocks_.ordered(static_cast<BlockNumber>(seal.number)));
  return own.seal.hash() == seal.hash();
}

// Returns the configuration that follows one of this ledger's blocks.
Result<ConfigPtr> Consenter::config_after(std::uint64_t number) const {
  if (number >= head_.last_config) return config_;
  std::uint64_t last_config = 0;
  if (number > blocks_.base().number) {  // The block's envelopes may have been archived.
    last_config = TRY(blocks_.ordered(static_cast<BlockNumber>(number))).seal.last_config;
  } else if (number > 0) {
    const auto block = TRY(blocks_.opened_block(number));
    last_config = TRY(last_config_of(block));
  }
  const auto config_block = TRY(blocks_.opened_block(last_config));
  return ChannelConfig::from(config_block, config_->origin);
}

Result<HistoryComparison> Consenter::compare_history(const HistoryProof& proof, const PublicKey& sender_tls_key) const {
  const auto is_known = TRY(has_block(proof.latest_config));
  if (is_known) return HistoryComparison();
  if (proof.configs.empty()) return HistoryComparison{.request = {.needs_configs = true}};

  std::uint64_t last_shared = blocks_.base().number;
  std::span unknown(proof.configs);
  for (; !unknown.empty() && unknown.front().seal.number > last_shared; unknown = unknown.subspan(1)) {
    const BlockSeal& seal = unknown.front().seal;
    const auto is_shared = TRY(has_block(seal));
    if (!is_shared || seal.last_config != seal.number) break;
    last_shared = seal.number;
  }
  if (unknown.empty()) return HistoryComparison();
  const ConfigPtr shared_config = TRY(config_after(last_shared));
  ConfigPtr config = shared_config;
  for (const CertifiedSeal& block : unknown) config = TRY(verify_config_block(block, *config, name_, cache_));
  // Anyone who has seen the blocks could replay them after a deliberate rollback.
  if (std::ranges::count(config->consenters, sender_tls_key, &ConsenterEntry::tls_key) == 0)
    return fail(Code::refused, "the sender is not a consenter in the configuration that it has sent");
  // Consenters that were removed long ago could sign another history from the time when they were a quorum.
  const CertifiedSeal& first = unknown.front();
  if (shared_config != config_ && !has_signature_of(self_, first.certificate, *shared_config))
    return fail(Code::refused, "block {} is signed only by the consenters of an old configuration", first.seal.number);

  const CertifiedSeal& last = unknown.back();
  HistoryComparison stale{.config = config, .config_block = {last.seal.header(), BlockData{{last.config_envelope}}}};
  if (first.seal.number <= head_.number) stale.forked_block = first.seal.number;
  if (stale.forked_block || head_.number == last_shared) return stale;
  HistoryComparison incomplete{.request = {.needs_configs = true, .block_number = head_.number}};
  const std::optional<CertifiedSeal>& theirs = proof.requested_block;
  if (!theirs || theirs->seal.number > head_.number) return incomplete;
  TRY(verify_certificate(*theirs, *shared_config, name_, cache_));
  const auto is_same = TRY(has_block(theirs->seal));
  if (is_same) return theirs->seal.number == head_.number ? stale : incomplete;
  stale.forked_block = theirs->seal.number;
  return stale;
}

}  // namespace hanse::fabric
