// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/token_transfers.hpp"

namespace hanse::node::index {
namespace {

constexpr std::size_t kWordSize = 32;

Address address_in(const Hash& topic) { return Address::of(BytesView(topic).last(Address::kSize)); }
U256 word_at(BytesView words, std::size_t index) { return U256::from_be(words.subspan(index * kWordSize, kWordSize)); }

// Returns the items of the uint256[] whose offset is word `index` of `data`, or no items if it is out of bounds.
BytesView array_at(BytesView data, std::size_t index) {
  const U256 offset = word_at(data, index);
  if (offset > U256(data.size() - kWordSize)) return {};
  const BytesView array = data.subspan(offset.limbs[0]);
  const U256 count = word_at(array, 0);
  return count < U256(array.size() / kWordSize) ? array.subspan(kWordSize, count.limbs[0] * kWordSize) : BytesView();
}

}  // namespace

TransferDecoder::Topic::Topic(Suite suite, std::string_view signature)
    : of_suite(hash_of(suite, as_bytes(signature))), keccak(keccak256(as_bytes(signature))) {}

TransferDecoder::TransferDecoder(Suite suite)
    : transfer_(suite, "Transfer(address,address,uint256)"),
      single_(suite, "TransferSingle(address,address,address,uint256,uint256)"),
      batch_(suite, "TransferBatch(address,address,address,uint256[],uint256[])") {}

std::optional<TransferParties> TransferDecoder::parties_of(const LogEntry& log) const {
  const std::vector<Hash>& topics = log.topics;
  if (topics.size() >= 3 && transfer_.matches(topics[0]))
    return TransferParties{address_in(topics[1]), address_in(topics[2])};
  if (topics.size() == 4 && (single_.matches(topics[0]) || batch_.matches(topics[0])))
    return TransferParties{address_in(topics[2]), address_in(topics[3])};
  return std::nullopt;
}

std::vector<Transfer> TransferDecoder::transfers_in(const LogEntry& log) const {
  const auto parties = parties_of(log);
  if (!parties) return {};
  if (transfer_.matches(log.topics[0])) {
    if (log.topics.size() == 4)
      return {{*parties, {log.address, TokenStandard::erc721}, U256::from_be(log.topics[3]), 1}};
    if (log.data.size() < kWordSize) return {};
    return {{*parties, {log.address, TokenStandard::erc20}, std::nullopt, word_at(log.data, 0)}};
  }
  if (log.data.size() < 2 * kWordSize) return {};
  const Token token{log.address, TokenStandard::erc1155};
  if (single_.matches(log.topics[0])) return {{*parties, token, word_at(log.data, 0), word_at(log.data, 1)}};
  const BytesView ids = array_at(log.data, 0), amounts = array_at(log.data, 1);
  if (ids.size() != amounts.size()) return {};
  std::vector<Transfer> transfers(ids.size() / kWordSize);
  for (std::size_t i = 0; i < transfers.size(); ++i)
    transfers[i] = {*parties, token, word_at(ids, i), word_at(amounts, i)};
  return transfers;
}

}  // namespace hanse::node::index
