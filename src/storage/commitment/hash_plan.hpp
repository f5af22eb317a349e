// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Nodes of a trie are written before the hashes in them are known, with a hole for each; their sizes do not depend on
// the hashes. run() then hashes all nodes of one height together, so that vector code has its lanes full, and fills the
// holes. A leaf has height 0, any other node is higher than all that it refers to.
#pragma once

#include <memory_resource>
#include <vector>

#include "crypto/suite.hpp"

namespace hanse::commitment {

using Hole = std::uint8_t*;  // 32 bytes that get a hash

constexpr std::size_t kHashItemSize = 1 + Hash::kSize;  // a hash as an item of RLP
constexpr std::uint8_t kEmptyItem = 0x80, kHashItem = 0xa0;

constexpr std::uint8_t nibble_at(const std::uint8_t* path, std::size_t at) {
  return at % 2 != 0 ? path[at / 2] & 15 : path[at / 2] >> 4;
}

std::size_t list_head_size(std::size_t items_size);
std::uint8_t* put_list_head(std::uint8_t* out, std::size_t items_size);  // answers where the items begin

class HashPlan {
 public:
  explicit HashPlan(Suite suite) : suite_(suite) {}

  // Memory that lives as long as the plan.
  std::span<std::uint8_t> take(std::size_t size) {
    return {static_cast<std::uint8_t*>(arena_.allocate(size, 1)), size};
  }
  BytesView keep(BytesView bytes);

  // The RLP of a leaf that has the nibbles of `path` from `depth` on.
  BytesView leaf(BytesView path, std::size_t depth, BytesView value);
  // The RLP of an extension, one byte for each nibble. Its last 32 bytes are the hole for its branch.
  std::span<std::uint8_t> extension(BytesView nibbles);

  void hash(BytesView node, int height, Hole into);
  void copy(const std::uint8_t* hash, int height, Hole into);  // once that height is hashed; below 0: at once
  void run();

 private:
  struct Height {
    std::vector<std::pair<BytesView, Hole>> nodes;
    std::vector<std::pair<const std::uint8_t*, Hole>> copies;
  };
  Height& at(int height);

  const Suite suite_;
  std::pmr::monotonic_buffer_resource arena_{4'096};
  std::vector<Height> heights_;
};

}  // namespace hanse::commitment
