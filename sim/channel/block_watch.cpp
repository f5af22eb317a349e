// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/channel/block_watch.hpp"

#include "fabric/wire/envelopes.hpp"

namespace hanse::channel {

BlockWatch::BlockWatch(const ChannelHistory& history)
    : history_(history), chain_{{fabric::hash_of(history.genesis.header)}} {}

void BlockWatch::check(NodeNumber node, std::uint64_t number, const Result<std::string>& bytes) {
  const auto block = bytes ? fabric::decode<fabric::Block>(*bytes) : pass(bytes);
  if (!block) return violations_.add("readable", "n{} cannot give block {}: {}", node, number, block.error().text);
  if (block->header.number != number || block->header.previous_hash != chain_.at(number - 1).hash || !block->data ||
      fabric::hash_of(*block->data) != block->header.data_hash)
    return violations_.add("hash-chain", "block {} of n{} does not follow its parent, or has other data", number, node);
  if (number == height()) extend(*block);
  if (fabric::hash_of(block->header) != chain_[number].hash)
    return violations_.add("agreement", "n{} has another block {}", node, number);
  if (fabric::last_config_of(*block).value_or(number + 1) != chain_[number].last_config)
    return violations_.add("last-config", "block {} of n{} names another last configuration", number, node);
  check_signatures(node, *block);
}

void BlockWatch::extend(const fabric::Block& block) {
  check_limits(block);
  Link link{fabric::hash_of(block.header), sequence(), chain_.back().last_config};
  for (const std::string& envelope : block.data->envelopes) {
    if (block.data->envelopes.size() == 1 && sequence() < history_.changes.size() &&
        envelope == history_.changes[sequence()]) {
      ++link.sequence;
      link.last_config = height();
    } else if (waiting_.erase(envelope) == 0)
      violations_.add("submitted-once", "block {} has an envelope that is flawed, repeated or unknown", height());
  }
  chain_.push_back(std::move(link));
}

void BlockWatch::check_limits(const fabric::Block& block) {
  const fabric::BatchSize& batch = config().batch;
  const std::size_t count = block.data->envelopes.size();
  std::size_t bytes = 0;
  for (const std::string& envelope : block.data->envelopes) bytes += envelope.size();
  const std::size_t bytes_max = count == 1 ? batch.absolute_max_bytes : batch.preferred_max_bytes;
  if (count > batch.max_message_count || bytes > bytes_max)
    violations_.add("batch-size", "block {} has {} envelope(s) of {} bytes, and may have {} of {}", height(), count,
                    bytes, batch.max_message_count, bytes_max);
}

void BlockWatch::check_signatures(NodeNumber node, const fabric::Block& block) {
  using namespace fabric;
  const ChannelConfig& config = *history_.configs[chain_[block.header.number - 1].sequence];
  const Metadata metadata = decode<Metadata>(block.metadata.slots.at(kSignaturesSlot)).value();
  Signers signers;
  for (const MetadataSignature& one : metadata.signatures) {
    std::string creator = decode<SignatureHeader>(one.signature_header).value().creator;
    for (const ConsenterEntry& consenter : config.consenters)
      if (creator.empty() && consenter.id == decode<IdentifierHeader>(one.identifier_header).value().identifier)
        creator = consenter.identity;
    const IdentityPtr signer =
        signer_of(config, signature_cache(), creator,
                  {metadata.value, one.signature_header, one.identifier_header, der_of(block.header)}, one.signature);
    if (signer) signers.add(signer);
  }
  if (!config.policy("/Channel/Orderer/BlockValidation")->is_satisfied_by(signers))
    violations_.add("block-validation", "block {} of n{} has {} good signature(s), which do not satisfy the policy",
                    block.header.number, node, signers.all().size());
}

}  // namespace hanse::channel
