// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hashes trie nodes in batches. A node's size does not depend on its children's hashes, so it is written first with a
// hole for each hash. run() then hashes all nodes of one height together, using SIMD, and fills the holes. A leaf has
// height 0, and any other node is higher than all nodes that it refers to.
#pragma once

#include <memory_resource>
#include <vector>

#include "storage/commitment/node.hpp"

namespace hanse::commitment {

using Hole = std::uint8_t*;  // 32 bytes that get a hash

constexpr std::size_t kHashItemSize = 1 + Hash::kSize;  // a hash as an item of RLP
constexpr std::uint8_t kEmptyItem = 0x80, kHashItem = 0xa0;

std::size_t list_head_size(std::size_t items_size);
std::uint8_t* put_list_head(std::uint8_t* out, std::size_t items_size);  // Returns the address of the first item.

class HashPlan {
 public:
  explicit HashPlan(Suite suite) : suite_(suite) {}

  // Allocates memory that lives as long as the plan.
  std::span<std::uint8_t> take(std::size_t size) {
    return {static_cast<std::uint8_t*>(arena_.allocate(size, 1)), size};
  }
  BytesView keep(BytesView bytes);

  // Returns the RLP of a leaf with the nibbles of `path` from `depth` on.
  BytesView leaf(BytesView path, std::size_t depth, BytesView value);
  // Returns the RLP of an extension, given one nibble per byte. Its last 32 bytes are the hole for the branch's hash.
  std::span<std::uint8_t> extension(BytesView nibbles);

  void hash(BytesView node, int height, Hole into);
  // Copies the hash once `height` has been hashed, or immediately if `height` is negative.
  void copy(const std::uint8_t* hash, int height, Hole into);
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
