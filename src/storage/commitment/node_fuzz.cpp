// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/commitment/trie_part.hpp"

namespace hanse::commitment {
namespace {

// A damaged row of the store is refused, or can be read.
FUZZ_TARGET(trie_node, .per_byte = 32) {
  std::vector<Bytes> keys;
  if (split_keys(input, keys)) CHECK(keys.size() <= input.size());
  for (const NodeKey& key : {NodeKey({}), NodeKey({}, {})})
    if (const NodePtr node = Node::parse(Suite::standard, key, input)) {
      Children children;
      CHECK(node->read(children));
      for (const Child& child : children) static_cast<void>(AccountLeaf::of(child.value));
    }
}

// Leaves of each kind of trie, and a branch that has the hash that is wanted.
FUZZ_TARGET(trie_part, .per_byte = 512, .fixed = 1u << 20) {
  for (const Owner& owner : {Owner(), Owner(Address()), Owner(proof::kRowsAccount)})
    CHECK(!check_part(Suite::standard, whole_trie(owner, {}), {.leaves = to_bytes(input)}));
  if (const auto checked = check_part(Suite::standard, whole_trie({}, keccak256(input)), {.branch = to_bytes(input)}))
    CHECK(input.size() < 17 || checked->below.size() <= 17);
}

}  // namespace
}  // namespace hanse::commitment
