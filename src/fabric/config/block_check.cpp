// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/config/block_check.hpp"

#include <algorithm>

#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

Signers signers_of(const Block& block, const ChannelConfig& config, SignatureCache& cache) {
  Signers signers;
  const auto metadata = decode<Metadata>(block.metadata.slots[kSignaturesSlot]);
  if (!metadata || metadata->signatures.size() > kSignersMax) return signers;
  const std::string header = der_of(block.header);
  for (const MetadataSignature& one : metadata->signatures) {
    std::string creator = decode<SignatureHeader>(one.signature_header).value_or(SignatureHeader()).creator;
    if (creator.empty()) {
      const auto named = decode<IdentifierHeader>(one.identifier_header).value_or(IdentifierHeader());
      const auto consenter = std::ranges::find(config.consenters, named.identifier, &ConsenterEntry::id);
      if (consenter != config.consenters.end()) creator = consenter->identity;
    }
    const std::string& own_header = one.signature_header.empty() ? one.identifier_header : one.signature_header;
    if (auto signer = signer_of(config, cache, creator, {metadata->value, own_header, header}, one.signature))
      signers.add(std::move(signer));
  }
  return signers;
}

}  // namespace

Result<void> verify_block(const Block& block, const ChannelConfig& config, SignatureCache& cache) {
  const auto is_canonical = [&](std::string_view bytes) { return is_canonical_envelope(bytes, config.rules); };
  if (!block.data || !std::ranges::all_of(block.data->envelopes, is_canonical) ||
      hash_of(*block.data) != block.header.data_hash)
    return fail(Code::refused, "the transactions in block {} do not match its header", block.header.number);
  if (block.metadata.slots.empty() ||
      !config.policy("/Channel/Orderer/BlockValidation")->is_satisfied_by(signers_of(block, config, cache)))
    return fail(Code::refused, "the signatures of block {} do not satisfy BlockValidation", block.header.number);
  return {};
}

}  // namespace hanse::fabric
