// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The Merkle trees of FISCO BCOS 2.x, against which its SDKs check proofs. They are computed from a committed block, so
// all nodes return the same roots, but sealers sign other ones (docs/internals/wire/sdk.md).
#pragma once

#include "codec/json_writer.hpp"
#include "protocol/block.hpp"

namespace hanse::rpc::fisco2 {

class MerkleTree {
 public:
  MerkleTree(Suite suite, std::span<const Hash> items);
  static MerkleTree of_receipts(Suite suite, std::span<const Receipt> receipts);

  Hash root() const { return Hash::of(levels_.back().front()); }
  // Writes the siblings on the left and right, from the leaf upwards. `index` must be that of an item.
  void write_proof(JsonWriter& json, std::size_t index) const;

 private:
  std::vector<std::vector<Bytes>> levels_;  // The leaves come first.
};

}  // namespace hanse::rpc::fisco2
