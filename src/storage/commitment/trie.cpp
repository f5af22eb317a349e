// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/trie.hpp"

#include <ranges>

#include "base/hex.hpp"
#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/node_cache.hpp"

namespace hanse::commitment {

Trie Trie::after(TrieDiffPtr diff) const {
  Trie next = *this;
  next.root = diff->root;
  next.diffs.push_back(std::move(diff));
  return next;
}

NodePtr Trie::in_memory(BytesView key, const Hash& hash) const {
  for (const TrieDiffPtr& diff : diffs | std::views::reverse)
    if (NodePtr found = diff->find(key, hash)) return found;
  return cache != nullptr ? cache->find(key, hash) : nullptr;
}

Result<NodePtr> Trie::node(BytesView key, const std::uint8_t* hash) const {
  const Hash wanted = Hash::of({hash, Hash::kSize});
  if (NodePtr found = in_memory(key, wanted)) return found;
  auto found = find ? find(key, wanted) : NodePtr();
  if (found && !*found) return fail(Code::not_found, "state trie node {} is missing", to_hex(key));
  return found;
}

Result<Child> Descent::top(const Hash& root) {
  if (root == proof::empty_root(trie_.suite)) return Child();
  auto node = TRY(trie_.node(NodeKey(owner_), root.bytes.data()));
  Children children;
  held_.emplace_back(std::move(node))->read(children);
  return children[0];
}

Result<NodePtr> Descent::open(const Child& branch, Bytes& nibbles, Children& children) {
  append(nibbles, branch.key);
  if (nibbles.size() >= kPathNibbles) return fail(Code::corrupt, "a state trie branch exceeds the maximum depth");
  auto node = trie_.node(NodeKey(owner_, nibbles), branch.hash);
  if (node) held_.emplace_back(*node)->read(children);
  return node;
}

Result<Child> Descent::find(const Hash& root, const Hash& path, proof::Nodes* nodes) {
  auto at = top(root);
  Bytes nibbles;
  while (at && at->kind == Child::branch) {
    if (nodes != nullptr && !at->key.empty()) nodes->push_back(extension_node(at->key, {at->hash, Hash::kSize}));
    for (std::size_t i = 0; i < at->key.size() && nibbles.size() + i < kPathNibbles; ++i)
      if (at->key[i] != nibble_at(path.bytes.data(), nibbles.size() + i)) return Child();
    Children children;
    const auto node = TRY(open(*at, nibbles, children));
    if (nodes != nullptr) nodes->push_back(to_bytes(node->rlp()));
    nibbles.push_back(nibble_at(path.bytes.data(), nibbles.size()));
    at = children[nibbles.back()];
  }
  if (!at || at->kind == Child::none) return at;
  const Hash own_path = path_of(trie_.suite, owner_, at->key);
  if (nodes != nullptr && at->item.size() == kHashItemSize) {
    Bytes value;
    hashed_value(trie_.suite, owner_, at->value, value);
    nodes->push_back(to_bytes(HashPlan(trie_.suite).leaf(own_path, nibbles.size(), value)));
  }
  return own_path == path ? *at : Child();
}

Bytes extension_node(BytesView nibbles, BytesView branch_hash) {
  HashPlan plan(Suite::standard);
  const auto node = plan.extension(nibbles);
  std::ranges::copy(branch_hash, node.last(Hash::kSize).begin());
  return to_bytes(node);
}

}  // namespace hanse::commitment
