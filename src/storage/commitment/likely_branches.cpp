// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/likely_branches.hpp"

#include <algorithm>

#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/leaf.hpp"
#include "storage/commitment/node.hpp"

namespace hanse::commitment {

std::vector<Bytes> likely_branches(Suite suite, std::span<const Bytes> rows) {
  constexpr std::size_t kDepthMax = 3, kAddressEnd = 1 + Address::kSize;
  std::vector<Bytes> keys;
  for (const BytesView row : rows) {
    const bool is_slot = row.size() == kAddressEnd + Hash::kSize && row[0] == 's';
    if (!is_slot && (row.size() != kAddressEnd || row[0] != 'a')) continue;
    const Owner owner = is_slot ? Owner(Address::of(row.subspan(1))) : std::nullopt;
    const Hash path = path_of(suite, owner, row.subspan(is_slot ? kAddressEnd : 1));
    for (Bytes nibbles; nibbles.size() < kDepthMax;) {
      nibbles.push_back(nibble_at(path.bytes.data(), nibbles.size()));
      keys.push_back(to_bytes(NodeKey(owner, nibbles)));
    }
  }
  std::ranges::sort(keys, {}, as_text);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  return keys;
}

}  // namespace hanse::commitment
