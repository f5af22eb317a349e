// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/ethereum/ethereum_header.hpp"

#include "codec/rlp.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/imported_block.hpp"
#include "protocol/genesis.hpp"
#include "protocol/proof/trie_nodes.hpp"

namespace hanse {
namespace {

void append_log(Bytes& out, const LogEntry& log) {
  Bytes items;
  items.reserve(40 + 33 * log.topics.size() + log.data.size());
  rlp::put_bytes(items, log.address);
  rlp::put_list_head(items, 33 * log.topics.size());
  for (const Hash& topic : log.topics) rlp::put_bytes(items, topic);
  rlp::put_bytes(items, log.data);
  rlp::put_list(out, items);
}

// The genesis block has no room for these fields; they follow from the genesis in its extra data.
std::optional<EthereumHead> head_of_genesis(const BlockHeader& header) {
  if (!as_text(header.extra_data).contains("\nethereum_header = 1\n")) return std::nullopt;
  const auto genesis = Genesis::parse(as_text(header.extra_data));
  if (!genesis) return std::nullopt;
  const Hash& empty = proof::empty_root(Suite::standard);
  EthereumHead head{.transactions_root = empty, .receipts_root = empty, .gas_limit = genesis->config.block_gas_limit};
  if (genesis->imported) head.parent_hash = genesis->imported->last_hash;
  head.hash = ethereum_hash(header, head, {}, {});
  return head;
}

}  // namespace

void append_transaction_leaf(Bytes& out, const Transaction& tx) {
  if (tx.kind == TransactionKind::web3) return append(out, tx.encoded);
  Bytes items;
  rlp::put_bytes(items, tx.hash);
  rlp::put_bytes(items, tx.sender);
  rlp::put_bytes(items, tx.to ? BytesView(*tx.to) : BytesView());
  rlp::put_uint(items, tx.value);
  rlp::put_bytes(items, tx.input);
  out.push_back(kNativeLeafType);
  rlp::put_list(out, items);
}

void append_receipt_leaf(Bytes& out, const Transaction& tx, const Receipt& receipt, const Bloom& bloom) {
  static thread_local Bytes logs, items;  // a block has thousands of receipts
  logs.clear();
  items.clear();
  for (const LogEntry& log : receipt.logs) append_log(logs, log);
  if (receipt.post_state) rlp::put_bytes(items, *receipt.post_state);
  else rlp::put_uint(items, std::uint64_t{receipt.status == 0});
  rlp::put_uint(items, receipt.cumulative_gas_used);
  rlp::put_bytes(items, bloom);
  rlp::put_list(items, logs);
  if (const std::uint8_t type = tx.kind == TransactionKind::web3 ? tx.type : kNativeLeafType; type != 0)
    out.push_back(type);
  rlp::put_list(out, items);
}

Address miner_of(const BlockHeader& header) {
  if (const auto old = imported_block_of(header)) return old->beneficiary;
  const auto sealer = static_cast<std::size_t>(header.sealer);
  return sealer < header.sealer_list.size() ? address_of(Suite::standard, header.sealer_list[sealer]) : Address{};
}

Hash mix_hash_of(const BlockHeader& header) {
  if (const auto old = imported_block_of(header)) return old->mix_hash;
  return header.number == 0 || is_genesis(header) ? Hash() : keccak256(header.parent_hash);
}

Bytes encode_ethereum_header(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom,
                             const Hash& mix_hash) {
  if (auto old = imported_block_of(header)) return std::move(old->header_rlp);
  static const Hash no_uncles = keccak256(Bytes{0xc0}), no_requests = sha256({});
  constexpr std::uint64_t kZero = 0;
  Bytes items, encoded;
  items.reserve(640);
  rlp::put_bytes(items, head.parent_hash);
  rlp::put_bytes(items, no_uncles);
  rlp::put_bytes(items, miner_of(header));
  rlp::put_bytes(items, header.state_root);
  rlp::put_bytes(items, head.transactions_root);
  rlp::put_bytes(items, head.receipts_root);
  rlp::put_bytes(items, bloom);
  rlp::put_uint(items, kZero);  // difficulty
  rlp::put_uint(items, static_cast<std::uint64_t>(header.number));
  rlp::put_uint(items, head.gas_limit);
  rlp::put_uint(items, header.gas_used);
  rlp::put_uint(items, static_cast<std::uint64_t>(header.timestamp_ms / 1000));
  rlp::put_bytes(items, {});  // extra data
  rlp::put_bytes(items, mix_hash);
  rlp::put_bytes(items, FixedBytes<8>());                     // nonce
  rlp::put_uint(items, kZero);                                // base fee
  rlp::put_bytes(items, proof::empty_root(Suite::standard));  // withdrawals
  rlp::put_uint(items, kZero);                                // blob gas used
  rlp::put_uint(items, kZero);                                // excess blob gas
  rlp::put_bytes(items, Hash());                              // parent beacon block root
  rlp::put_bytes(items, no_requests);
  rlp::put_list(encoded, items);
  return encoded;
}

Hash ethereum_hash(const BlockHeader& header, const EthereumHead& head, const Bloom& bloom, const Hash& mix_hash) {
  return keccak256(encode_ethereum_header(header, head, bloom, mix_hash));
}

std::optional<EthereumHead> ethereum_head_of(const BlockHeader& header) {
  if (is_genesis(header)) return head_of_genesis(header);
  const auto extra = tars::decode<HeaderExtra>(header.extra_data);
  if (!extra || !extra->ethereum_hash) return std::nullopt;
  return EthereumHead{*extra->ethereum_hash, extra->ethereum_parent.value_or(Hash()),
                      extra->transactions_trie.value_or(Hash()), extra->receipts_trie.value_or(Hash()),
                      extra->gas_limit};
}

Hash web3_hash_of(const BlockHeader& header, const Hash& header_hash) {
  const auto head = ethereum_head_of(header);
  return head ? head->hash : header_hash;
}

}  // namespace hanse
