// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/merkle.hpp"

#include "access/rpc/fisco2/shapes.hpp"
#include "codec/rlp.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr std::size_t kWidth = 16;

std::span<const Bytes> children_of(std::span<const Bytes> level, std::size_t parent) {
  return level.subspan(parent * kWidth, std::min(kWidth, level.size() - parent * kWidth));
}

// The fields as the receipt's JSON shows them. 2.9 added `remainGas`, but no SDK's verifier hashes it.
Bytes encode_receipt(const Receipt& receipt) {
  Bytes logs;
  for (const LogEntry& log : receipt.logs) {
    Bytes topics;
    for (const Hash& topic : log.topics) rlp::put_bytes(topics, topic);
    Bytes fields;
    rlp::put_bytes(fields, log.address);
    rlp::put_list(fields, topics);
    rlp::put_bytes(fields, log.data);
    rlp::put_list(logs, fields);
  }
  Bytes fields;
  rlp::put_bytes(fields, Hash());
  rlp::put_uint(fields, receipt.gas_used);
  rlp::put_bytes(fields, receipt.contract_address.value_or(Address()));
  rlp::put_bytes(fields, bloom_of({&receipt, 1}));
  rlp::put_uint(fields, status_of(receipt.status));
  rlp::put_bytes(fields, receipt.output);
  rlp::put_list(fields, logs);
  Bytes encoded;
  rlp::put_list(encoded, fields);
  return encoded;
}

}  // namespace

MerkleTree::MerkleTree(Suite suite, std::span<const Hash> items) : levels_(1) {
  for (std::uint64_t index = 0; index < items.size(); ++index) {
    Bytes& leaf = levels_.front().emplace_back();
    rlp::put_uint(leaf, index);
    append(leaf, items[index]);
  }
  // The root is the hash of the last single node, or of nothing.
  for (bool is_root = false; !is_root;) {
    is_root = levels_.back().size() <= 1;
    std::vector<Bytes> parents(is_root ? 1 : (levels_.back().size() + kWidth - 1) / kWidth);
    for (std::size_t i = 0; i < parents.size(); ++i) {
      for (const Bytes& child : children_of(levels_.back(), i)) append(parents[i], child);
      parents[i] = to_bytes(hash_of(suite, parents[i]));
    }
    levels_.push_back(std::move(parents));
  }
}

MerkleTree MerkleTree::of_receipts(Suite suite, std::span<const Receipt> receipts) {
  std::vector<Hash> hashes;
  hashes.reserve(receipts.size());
  for (const Receipt& receipt : receipts) hashes.push_back(hash_of(suite, encode_receipt(receipt)));
  return {suite, hashes};
}

void MerkleTree::write_proof(JsonWriter& json, std::size_t index) const {
  json.begin_array();
  for (std::size_t level = 0; level + 1 < levels_.size(); ++level, index /= kWidth) {
    const auto siblings = children_of(levels_[level], index / kWidth);
    json.begin_object().key("left").begin_array();
    for (const Bytes& node : siblings.first(index % kWidth)) json.bare_hex(node);
    json.end_array().key("right").begin_array();
    for (const Bytes& node : siblings.subspan(index % kWidth + 1)) json.bare_hex(node);
    json.end_array().end_object();
  }
  json.end_array();
}

}  // namespace hanse::rpc::fisco2
