// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/cached_state.hpp"

#include "codec/tars.hpp"
#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/row_layout.hpp"
#include "storage/commitment/sized.hpp"
#include "storage/commitment/state_trie.hpp"

namespace hanse::commitment {
namespace {

// Looks up leaves in the cache. A result is empty if there is no such leaf, and unset if the cache cannot tell. It is
// valid until the next lookup.
class CachedLeaves {
 public:
  CachedLeaves(Suite suite, const NodeCache& cache, NodeCache::Version version)
      : suite_(suite), cache_(cache), version_(version) {}

  std::optional<BytesView> find(const Owner& owner, BytesView key) {
    const Hash path = path_of(suite_, owner, key);
    node_ = cache_.find_deepest(owner, path, version_);
    if (!node_) return owner ? find_in_empty_trie(*owner) : std::nullopt;
    RowLayout layout;
    if (!layout.read(*node_)) return std::nullopt;
    const std::size_t depth = node_->is_top() ? 0 : node_->key().back() + 1u;
    const Child child = layout.child(depth == 0 ? 0 : nibble_at(path.bytes.data(), depth - 1));
    if (child.kind != Child::branch) return equal(child.key, key) ? child.value : BytesView();
    for (std::size_t i = 0; i < child.key.size() && depth + i < kPathNibbles; ++i)
      if (child.key[i] != nibble_at(path.bytes.data(), depth + i)) return BytesView();
    return std::nullopt;
  }

 private:
  // An empty trie has no nodes, so only its owner's leaf shows that it is empty.
  std::optional<BytesView> find_in_empty_trie(const Address& owner) {
    const auto account = find({}, owner);
    if (!account || AccountLeaf::of(*account).storage_root) return std::nullopt;
    return BytesView();
  }

  const Suite suite_;
  const NodeCache& cache_;
  const NodeCache::Version version_;
  NodePtr node_;
};

using CachedValue = std::optional<std::optional<Bytes>>;

CachedValue cached_account(CachedLeaves& leaves, const Address& address) {
  const auto value = leaves.find({}, address);
  if (!value) return std::nullopt;
  const AccountLeaf leaf = value->empty() ? AccountLeaf() : AccountLeaf::of(*value);
  auto key = state::account_key(address);
  key.bytes[0] = kMarkTag;
  const auto mark = leaves.find(proof::kRowsAccount, key);
  if (!mark) return std::nullopt;
  const state::Account account{leaf.balance, leaf.nonce, leaf.code_hash, !mark->empty()};
  if (account == state::Account()) return CachedValue(std::in_place);
  return tars::encode(account);
}

CachedValue cached_slot(CachedLeaves& leaves, const Address& owner, BytesView slot) {
  if (is_rows_trie(owner)) return std::nullopt;  // That account's trie does not hold its slots.
  const auto value = leaves.find(owner, slot);
  if (!value || value->size() > Hash::kSize) return std::nullopt;
  if (value->empty()) return CachedValue(std::in_place);
  Bytes word(Hash::kSize);
  put_bytes(word.data() + word.size() - value->size(), *value);
  return word;
}

// The keys and hashes of the nodes to load next.
struct NodeReferences {
  std::vector<Bytes> keys;
  std::vector<Hash> hashes;

  void add(const NodeKey& key, const Hash& hash) {
    keys.push_back(to_bytes(key));
    hashes.push_back(hash);
  }

  void add_children(const Node& node) {
    Children children;
    if (!node.read(children)) return;
    const BytesView key = node.key();
    const Owner owner = key[1] != 0 ? Owner(Address::of(key.subspan(2))) : Owner();
    const std::size_t depth = node.is_top() ? 0 : key.back();
    Bytes nibbles;
    for (std::size_t i = 0; i < depth; ++i) nibbles.push_back(nibble_at(&key[owner ? 2 + Address::kSize : 2], i));
    for (std::size_t x = 0; x < children.size(); ++x) {
      const Child& child = children[x];
      if (child.kind == Child::leaf && !owner && child.value.size() > Hash::kSize)
        if (const auto root = AccountLeaf::of(child.value).storage_root) add(NodeKey(Address::of(child.key)), *root);
      if (child.kind != Child::branch) continue;
      nibbles.resize(depth);
      if (!node.is_top()) nibbles.push_back(static_cast<std::uint8_t>(x));
      append(nibbles, child.key);
      if (nibbles.size() < kPathNibbles) add(NodeKey(owner, nibbles), Hash::of({child.hash, Hash::kSize}));
    }
  }
};

}  // namespace

CachedValue read_cached(Suite suite, const NodeCache& cache, NodeCache::Version version, BytesView state_key) {
  CachedLeaves leaves(suite, cache, version);
  if (const auto address = state::account_in(state_key)) return cached_account(leaves, *address);
  if (state_key.size() != 1 + Address::kSize + Hash::kSize || state_key[0] != 's') return std::nullopt;
  return cached_slot(leaves, Address::of(state_key.subspan(1)), state_key.last(Hash::kSize));
}

// Follows hashes from the root instead of scanning, because an interrupted checkpoint can leave unreachable nodes.
// Going depth first reads neighbouring keys while their block is still in the database's cache.
void preload(const Trie& trie, const ReadRows& read, NodeCache& cache, const std::stop_token& stop) {
  constexpr std::size_t kBatchSize = 256;
  std::vector<NodePtr> parents;
  NodeReferences next;
  next.add(NodeKey(Owner()), trie.root);
  while (!next.keys.empty() && !stop.stop_requested()) {
    const auto rows = read(next.keys);
    if (!rows) return;
    std::vector<NodePtr> loaded;
    const std::vector<NodePtr> parsed = Node::parse_all(trie.suite, next.keys, *rows);
    for (std::size_t i = 0; i < next.keys.size(); ++i) {
      const NodePtr& stored = parsed[i];
      if (stored && stored->hash == next.hashes[i]) parents.push_back(loaded.emplace_back(stored));
      else if (auto unsaved = trie.node(next.keys[i], next.hashes[i].bytes.data())) parents.push_back(*unsaved);
    }
    if (!cache.preload(loaded)) return;
    for (next = {}; !parents.empty() && next.keys.size() < kBatchSize; parents.pop_back())
      next.add_children(*parents.back());
  }
}

}  // namespace hanse::commitment
