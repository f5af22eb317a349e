// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/cached_state.hpp"

#include <boost/container/static_vector.hpp>

#include "codec/tars.hpp"
#include "storage/commitment/row_layout.hpp"
#include "storage/commitment/sized.hpp"
#include "storage/commitment/state_trie.hpp"

namespace hanse::commitment {
namespace {

// Looks up leaves in the cache together.
class CachedLeaves {
 public:
  CachedLeaves(Suite suite, const NodeCache& cache, NodeCache::Version version)
      : suite_(suite), cache_(cache), version_(version) {}

  // `key` must outlive this object.
  void add(const Owner& owner, BytesView key) {
    paths_.push_back({owner, {}});
    keys_.push_back(key);
  }

  void locate() {
    std::vector<Hash> once(keys_.size());
    hash_each(suite_, keys_, once);
    std::vector<BytesView> row_slots;
    for (std::size_t i = 0; i < paths_.size(); ++i)
      if (is_rows_trie(paths_[i].owner)) row_slots.emplace_back(once[i]);
    std::vector<Hash> twice(row_slots.size());
    hash_each(suite_, row_slots, twice);
    for (std::size_t i = 0, row = 0; i < paths_.size(); ++i)
      paths_[i].path = is_rows_trie(paths_[i].owner) ? twice[row++] : once[i];
    nodes_ = cache_.find_deepest(paths_, version_);
  }

  // Returns the values in the order of add(). A value is empty if there is no such leaf, and unset if the cache cannot
  // tell.
  std::optional<BytesView> next() {
    const auto& [owner, path] = paths_[next_];
    const BytesView key = keys_[next_];
    const NodePtr& node = nodes_[next_++];
    if (!node) return owner && has_empty_trie(*owner) ? std::optional(BytesView()) : std::nullopt;
    RowLayout layout;
    if (!layout.read(*node)) return std::nullopt;
    const std::size_t depth = node->is_top() ? 0 : node->key().back() + 1u;
    const Child child = layout.child(depth == 0 ? 0 : nibble_at(path.bytes.data(), depth - 1));
    if (child.kind != Child::branch) return equal(child.key, key) ? child.value : BytesView();
    for (std::size_t i = 0; i < child.key.size() && depth + i < kPathNibbles; ++i)
      if (child.key[i] != nibble_at(path.bytes.data(), depth + i)) return BytesView();
    return std::nullopt;
  }

 private:
  // An empty trie has no nodes, so only its owner's leaf shows that it is empty.
  bool has_empty_trie(const Address& owner) {
    const auto [known, is_new] = empty_tries_.try_emplace(owner);
    if (!is_new) return known->second;
    CachedLeaves accounts(suite_, cache_, version_);
    accounts.add({}, owner);
    accounts.locate();
    const auto account = accounts.next();
    return known->second = account && !AccountLeaf::of(*account).storage_root;
  }

  const Suite suite_;
  const NodeCache& cache_;
  const NodeCache::Version version_;
  std::vector<BytesView> keys_;
  std::vector<LeafPath> paths_;
  std::vector<NodePtr> nodes_;
  std::size_t next_ = 0;
  std::map<Address, bool> empty_tries_;
};

// The trie of the rows' account does not hold that account's slots.
std::optional<Address> slot_owner_in(BytesView key) {
  if (key.size() != 1 + Address::kSize + Hash::kSize || key[0] != 's') return std::nullopt;
  const Address owner = Address::of(key.subspan(1));
  return is_rows_trie(owner) ? std::nullopt : std::optional(owner);
}

CachedValue next_account(CachedLeaves& leaves) {
  const auto value = leaves.next(), mark = leaves.next();
  if (!value || !mark) return std::nullopt;
  const AccountLeaf leaf = value->empty() ? AccountLeaf() : AccountLeaf::of(*value);
  const state::Account account{leaf.balance, leaf.nonce, leaf.code_hash, !mark->empty()};
  if (account == state::Account()) return CachedValue(std::in_place);
  return tars::encode(account);
}

CachedValue next_slot(CachedLeaves& leaves) {
  const auto value = leaves.next();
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
    const NodePath path(node.key());
    const Owner& owner = path.owner;
    Bytes nibbles;
    for (std::size_t level = 1; level < path.level; ++level) nibbles.push_back(path.link(level));
    const std::size_t depth = nibbles.size();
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

std::vector<CachedValue> read_cached(Suite suite, const NodeCache& cache, NodeCache::Version version,
                                     std::span<const BytesView> state_keys) {
  constexpr std::size_t kTogether = 128;  // The nodes of this many keys fit easily into the L2 cache.
  std::vector<CachedValue> values;
  values.reserve(state_keys.size());
  for (const auto keys : state_keys | std::views::chunk(kTogether)) {
    CachedLeaves leaves(suite, cache, version);
    boost::container::static_vector<FixedBytes<1 + Address::kSize>, kTogether> mark_keys;
    for (const BytesView key : keys) {
      if (const auto address = state::account_in(key)) {
        mark_keys.push_back(state::account_key(*address));
        mark_keys.back().bytes[0] = kMarkTag;
        leaves.add({}, key.subspan(1));
        leaves.add(proof::kRowsAccount, mark_keys.back());
      } else if (const auto owner = slot_owner_in(key)) {
        leaves.add(owner, key.last(Hash::kSize));
      }
    }
    leaves.locate();
    for (const BytesView key : keys)
      values.push_back(state::account_in(key) ? next_account(leaves)
                       : slot_owner_in(key)   ? next_slot(leaves)
                                              : CachedValue());
  }
  return values;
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
