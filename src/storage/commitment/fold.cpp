// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/fold.hpp"

#include <bit>
#include <numeric>
#include <ranges>

#include "storage/commitment/node_cache.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

constexpr std::size_t kLocatedMax = 128;  // The nodes of this many changes fit easily into the L2 cache.
constexpr std::size_t kChangesPerThreadMin = 64;

std::uint8_t change_nibble(const LeafChange& change, std::size_t at) { return nibble_at(change.path.bytes.data(), at); }

std::uint8_t* put_u16(std::uint8_t* out, std::size_t value) {
  *out++ = static_cast<std::uint8_t>(value >> 8);
  *out++ = static_cast<std::uint8_t>(value);
  return out;
}

std::size_t item_size(const Child& child, BytesView leaf_node) {
  if (child.kind == Child::none) return 1;
  if (!child.item.empty()) return child.item.size();
  return child.kind == Child::leaf && leaf_node.size() < Hash::kSize ? leaf_node.size() : kHashItemSize;
}

// What follows the RLP for this child.
std::size_t tail_size(const Child& child) {
  if (child.kind == Child::leaf) return sized_size(child.key) + sized_size(child.value);
  return child.key.empty() ? 0 : sized_size(child.key) + Hash::kSize;
}

unsigned with_bit(unsigned bits, std::size_t x, bool is_set) { return (bits & ~(1u << x)) | unsigned{is_set} << x; }

// Loads the nodes by which undecided blocks, newest first, have replaced the located ones.
void load_undecided(std::span<const ListedNodes> diffs, ListedNodes located) {
  std::vector<const Node*> newest(located.size());
  for (const ListedNodes diff : diffs) {
    auto next = diff.begin();
    for (std::size_t i = 0; i < located.size(); ++i) {
      while (next != diff.end() && next->rank < located[i].rank) ++next;
      if (newest[i] == nullptr && next != diff.end() && next->rank == located[i].rank) newest[i] = next->node.get();
    }
  }
  std::erase(newest, nullptr);
  for (const Node* node : newest) load(*node, 1);
  for (const Node* node : newest) load(*node, node->lines());
}

// A bucket sort by the first bits of the paths. They are hashes, so a bucket seldom holds two.
std::vector<std::uint32_t> order_of(std::span<const Hash> paths) {
  const int bits = std::min(static_cast<int>(std::bit_width(paths.size())) + 1, 16);
  const auto bucket_of = [&](std::uint32_t i) { return read_be<std::uint16_t>(paths[i].bytes.data()) >> (16 - bits); };
  std::vector<std::uint32_t> next((1u << bits) + 1), order(paths.size());
  for (std::uint32_t i = 0; i < paths.size(); ++i) ++next[bucket_of(i) + 1];
  std::partial_sum(next.begin(), next.end(), next.begin());
  for (std::uint32_t i = 0; i < paths.size(); ++i) order[next[bucket_of(i)]++] = i;
  for (auto first = order.begin(); first != order.end();) {
    const auto end = order.begin() + next[bucket_of(*first)];
    if (end - first > 1) std::sort(first, end, [&](std::uint32_t a, std::uint32_t b) { return paths[a] < paths[b]; });
    first = end;
  }
  return order;
}

}  // namespace

void sort_by_path(Suite suite, const Owner& owner, std::vector<LeafChange>& changes) {
  std::vector<BytesView> messages;
  messages.reserve(changes.size());
  for (const LeafChange& change : changes) messages.push_back(change.key);
  std::vector<Hash> paths(changes.size());
  hash_each(suite, messages, paths);
  if (is_rows_trie(owner)) {
    const std::vector<Hash> slots = paths;
    std::ranges::copy(slots, messages.begin());
    hash_each(suite, messages, paths);
  }
  std::vector<LeafChange> sorted;
  sorted.reserve(changes.size());
  for (const std::uint32_t i : order_of(paths)) sorted.push_back({paths[i], changes[i].key, changes[i].value});
  changes = std::move(sorted);
}

TrieUpdate::TrieUpdate(const Trie& trie, TrieDiff& diff)
    : trie_(trie), diff_(diff), plan_(trie.suite), thread_count_(trie.threads.count) {
  if (trie_.cache != nullptr) spare_ = trie_.cache->take_spare();
}

TrieUpdate::TrieUpdate(const TrieUpdate& parent, TrieDiff& diff, SpareNodes spare)
    : trie_(parent.trie_),
      diff_(diff),
      plan_(trie_.suite),
      spare_(std::move(spare)),
      owner_(parent.owner_),
      merge_(parent.merge_),
      nibbles_(parent.nibbles_),
      sources_(parent.sources_) {}

TrieUpdate::~TrieUpdate() {
  if (trie_.cache != nullptr) trie_.cache->add_spare(std::move(spare_));
}

const Hash* TrieUpdate::add(const Owner& owner, const Hash& root, std::span<const LeafChange> changes, Merge merge) {
  owner_ = owner;
  merge_ = std::move(merge);
  sources_.clear();
  for (const TrieDiffPtr& diff : trie_.diffs | std::views::reverse) sources_.push_back(diff->nodes_of(owner));
  sources_.emplace_back();
  if (changes.size() <= kLocatedMax) locate(0, changes);
  const Hash* next_root = &proof::empty_root(trie_.suite);
  const NodeKey key(owner);
  Draft draft{.layout = RowLayout(true)};
  if (!open(key, root == *next_root ? nullptr : root.bytes.data(), draft)) return next_root;
  Child& top = draft.placed.emplace_back(0, draft.layout).child;
  if (!changes.empty()) fold(top, 0, changes);
  if (top.kind != Child::none) next_root = &write(key, draft, 0).first->hash;
  else if (draft.was) make(key, 0, draft);
  diff_.end_trie(owner, draft.index);
  return next_root;
}

BytesView TrieUpdate::add_part(const Owner& owner, BytesView nibbles, std::span<const LeafChange> leaves) {
  owner_ = owner;
  merge_ = {};
  std::ranges::copy(nibbles, nibbles_.begin());
  Child part;
  fold(part, nibbles.size(), leaves);
  const BytesView leaf = leaf_node(part, nibbles.size());
  const auto item = plan_.take(item_size(part, leaf));
  write_item(part, leaf, item.data());
  return item;
}

Result<void> TrieUpdate::finish() {
  if (error_) return std::unexpected(*error_);
  plan_.run();
  return {};
}

// Reserves the draft's entry in the diff, and loads the old node unless `hash` is null.
bool TrieUpdate::open(BytesView key, const std::uint8_t* hash, Draft& draft) {
  if (error_) return false;
  const std::uint64_t rank = ListedNode::rank_of(key);
  draft.index = diff_.nodes.size();
  diff_.nodes.push_back({nullptr, rank});
  if (hash == nullptr) return true;
  const Hash wanted = Hash::of({hash, Hash::kSize});
  for (std::size_t i = 0; i < sources_.size() && !draft.was; ++i)
    draft.was = advance_to(sources_[i], rank, key, wanted);
  if (!draft.was) {
    auto node = trie_.node(key, hash);
    if (!node) {
      error_ = node.error();
      return false;
    }
    draft.was = std::move(*node);
  }
  return draft.layout.read(*draft.was);
}

void TrieUpdate::locate(std::size_t first_level, Changes changes) {
  if (trie_.cache == nullptr) return;
  path_prefixes_.clear();
  for (const LeafChange& change : changes) path_prefixes_.push_back(read_be<std::uint64_t>(change.path.bytes.data()));
  trie_.cache->locate(owner_, path_prefixes_, first_level, located_);
  sources_.back() = located_;
  if (sources_.size() > 1) load_undecided(std::span(sources_).first(sources_.size() - 1), located_);
}

const std::uint8_t* TrieUpdate::path_of_leaf(Child& leaf) {
  if (leaf.hash == nullptr) leaf.hash = plan_.keep(path_of(trie_.suite, owner_, leaf.key)).data();
  return leaf.hash;
}

// Finds the nibble at which the changes diverge from the existing child, and uses or creates a branch there.
void TrieUpdate::fold(Child& at, std::size_t depth, Changes changes) {
  const LeafChange &first = changes.front(), &last = changes.back();
  if (changes.size() == 1 && (at.kind == Child::none || (at.kind == Child::leaf && equal(at.key, first.key))))
    return fold_leaf(at, first);
  const auto own_nibble = [&](std::size_t place) {
    if (at.kind == Child::branch) return at.key[place - depth];
    return at.kind == Child::leaf ? nibble_at(path_of_leaf(at), place) : change_nibble(first, place);
  };
  const std::size_t end = std::min(at.kind == Child::branch ? depth + at.key.size() : kPathNibbles, kPathNibbles - 1);
  std::size_t fork = depth;
  for (; fork < end && own_nibble(fork) == change_nibble(first, fork) && own_nibble(fork) == change_nibble(last, fork);
       ++fork)
    nibbles_[fork] = change_nibble(first, fork);
  Draft draft;
  std::optional<Draft::Placed> pushed_down;
  const bool has_branch = at.kind == Child::branch && fork == end;
  if (!open(NodeKey(owner_, {nibbles_.data(), fork}), has_branch ? at.hash : nullptr, draft)) return;
  if (!has_branch && at.kind != Child::none) {
    const std::uint8_t x = own_nibble(fork);
    at.item = {};
    if (at.kind == Child::branch) at.key = at.key.subspan(fork + 1 - depth);
    pushed_down.emplace(x, at);
  }
  fold_children(fork, draft, pushed_down ? &*pushed_down : nullptr, changes);
  close_branch(at, depth, fork, draft);
}

void TrieUpdate::fold_leaf(Child& at, const LeafChange& change) {
  at.value = merge_ ? merge_(change, at.value, plan_) : change.value;
  if (at.value.empty()) at = {};
  else {
    at.kind = Child::leaf;
    at.item = {};
    at.key = change.key;
    at.hash = change.path.bytes.data();
  }
}

// `pushed_down` stood where the branch is put, and becomes its child.
void TrieUpdate::fold_children(std::size_t fork, Draft& draft, const Draft::Placed* pushed_down, Changes changes) {
  const bool locates = changes.size() > kLocatedMax && draft.was;
  const std::size_t threads_max = std::min(thread_count_, changes.size() / kChangesPerThreadMin);
  boost::container::static_vector<Subtrie, 16> subtries;
  while (!changes.empty()) {
    const std::uint8_t x = change_nibble(changes.front(), fork);
    std::size_t count = 1;
    while (count < changes.size() && change_nibble(changes[count], fork) == x) ++count;
    if (pushed_down != nullptr && pushed_down->x <= x) draft.placed.push_back(*std::exchange(pushed_down, nullptr));
    if (draft.placed.empty() || draft.placed.back().x != x) draft.placed.emplace_back(x, draft.layout);
    subtries.push_back({&draft.placed.back(), changes.first(count)});
    changes = changes.subspan(count);
  }
  if (pushed_down != nullptr) draft.placed.push_back(*pushed_down);
  const Subtries all(subtries.data(), subtries.size());
  if (const std::size_t threads = std::min(threads_max, all.size()); threads > 1)
    fold_in_parallel(fork, all, threads, locates);
  else fold_subtries(fork, all, locates);
}

void TrieUpdate::fold_subtries(std::size_t fork, Subtries subtries, bool locates) {
  for (const auto& [placed, changes] : subtries) {
    nibbles_[fork] = placed->x;
    if (locates && changes.size() <= kLocatedMax) locate(fork + 2, changes);
    fold(placed->child, fork + 1, changes);
  }
}

// Each thread takes several neighbouring subtries, so that its hashes still fill the SIMD lanes.
void TrieUpdate::fold_in_parallel(std::size_t fork, Subtries subtries, std::size_t thread_count, bool locates) {
  constexpr std::size_t kNodesPerChange = 4;
  std::vector<TrieDiff> diffs(thread_count);
  std::vector<std::unique_ptr<TrieUpdate>> updates;
  const auto share = [&](std::size_t i) {
    const std::size_t first = subtries.size() * i / thread_count;
    return subtries.subspan(first, subtries.size() * (i + 1) / thread_count - first);
  };
  for (std::size_t i = 0; i < thread_count; ++i) {
    std::size_t node_count = 0;
    for (const Subtrie& subtrie : share(i)) node_count += kNodesPerChange * subtrie.changes.size();
    diffs[i].nodes.reserve(node_count);
    updates.emplace_back(new TrieUpdate(*this, diffs[i], spare_.take(thread_count - i, node_count)));
  }
  trie_.threads.for_each(thread_count, [&](std::size_t i) {
    updates[i]->fold_subtries(fork, share(i), locates);
    if (!updates[i]->error_) updates[i]->plan_.run();
  });
  for (const Subtrie& subtrie : subtries) subtrie.placed->child.height = -1;
  for (std::size_t i = 0; i < thread_count; ++i) {
    if (!error_) error_ = updates[i]->error_;
    std::ranges::move(diffs[i].nodes, std::back_inserter(diff_.nodes));
    diffs[i].nodes.clear();
    spare_.add(std::exchange(updates[i]->spare_, {}));
    finished_.push_back(std::move(updates[i]));
  }
}

void TrieUpdate::close_branch(Child& at, std::size_t depth, std::size_t fork, Draft& draft) {
  const NodeKey key(owner_, {nibbles_.data(), fork});
  const BytesView extension = plan_.keep(BytesView(nibbles_).subspan(depth, fork - depth));
  unsigned present = draft.layout.present;
  for (const auto& [x, child] : draft.placed) present = with_bit(present, x, child.kind != Child::none);
  if ((present & (present - 1)) != 0) {
    const auto [node, height] = write(key, draft, fork + 1);
    at = {.kind = Child::branch, .height = height, .key = extension, .hash = node->hash.bytes.data()};
    return;
  }
  if (draft.was) make(key, 0, draft);
  at = {};
  if (present == 0) return;
  collapsed_.push_back(draft.was);
  const auto x = static_cast<std::uint8_t>(std::countr_zero(present));
  const auto placed = std::ranges::find(draft.placed, x, &Draft::Placed::x);
  at = moved_up(placed == draft.placed.end() ? draft.layout.child(x) : placed->child, x, extension);
}

// A branch keeps its key, which is its whole way from the root; only its extension grows.
Child TrieUpdate::moved_up(Child only, std::uint8_t x, BytesView extension) {
  only.item = {};
  if (only.kind == Child::leaf) return only;
  const auto longer = plan_.take(extension.size() + 1 + only.key.size());
  std::ranges::copy(extension, longer.begin());
  longer[extension.size()] = x;
  std::ranges::copy(only.key, longer.subspan(extension.size() + 1).begin());
  only.key = longer;
  return only;
}

// Empty unless it is a leaf that has to be written anew.
BytesView TrieUpdate::leaf_node(Child& leaf, std::size_t depth) {
  if (leaf.kind != Child::leaf || !leaf.item.empty()) return {};
  hashed_value(trie_.suite, owner_, leaf.value, value_);
  return plan_.leaf({path_of_leaf(leaf), Hash::kSize}, depth, value_);
}

// `depth` is that of the children. A top node has one, and its RLP is that child's item alone.
std::pair<const Node*, int> TrieUpdate::write(BytesView key, Draft& draft, std::size_t depth) {
  const RowLayout& old = draft.layout;
  const bool is_top = old.count() == 1;
  boost::container::static_vector<BytesView, 16> leaf_nodes;
  std::size_t items = old.items(0, old.count()).size() + (is_top ? 0 : 1), tails = old.tails(0, old.count()).size();
  unsigned leaves = old.leaves, extended = old.extended;
  for (auto& [x, child] : draft.placed) {
    leaf_nodes.push_back(leaf_node(child, depth));
    leaves = with_bit(leaves, x, child.kind == Child::leaf);
    extended = with_bit(extended, x, child.kind == Child::branch && !child.key.empty());
    items = items + item_size(child, leaf_nodes.back()) - old.items(x, x + 1).size();
    tails = tails + tail_size(child) - old.tails(x, x + 1).size();
  }
  const std::size_t size = is_top ? items : list_head_size(items) + items;
  Node* const node = make(key, kRowHeadSize + size + tails, draft);
  std::uint8_t* const rlp = put_u16(put_u16(put_u16(node->row_to_write(), size), leaves), extended);
  std::uint8_t *item = is_top ? rlp : put_list_head(rlp, items), *tail = rlp + size;
  std::size_t next = 0;
  const auto copy_up_to = [&](std::size_t end) {
    item = put_bytes(item, old.items(next, end));
    tail = put_bytes(tail, old.tails(next, end));
    next = end + 1;
  };
  int below = -1;
  for (std::size_t i = 0; i < leaf_nodes.size(); ++i) {
    const auto& [x, child] = draft.placed[i];
    copy_up_to(x);
    below = std::max(below, write_item(child, leaf_nodes[i], item));
    item += item_size(child, leaf_nodes[i]);
    if (((leaves | extended) >> x & 1) != 0) tail = write_tail(child, tail);
  }
  copy_up_to(old.count());
  if (is_top) plan_.copy(rlp + 1, below, node->hash.bytes.data());
  else {
    *item = kEmptyItem;
    plan_.hash({rlp, size}, below + 1, node->hash.bytes.data());
  }
  return {node, below + 1};
}

// Returns the hashing height at which the item is complete.
int TrieUpdate::write_item(const Child& child, BytesView leaf_node, std::uint8_t* out) {
  if (child.kind == Child::none) {
    *out = kEmptyItem;
    return -1;
  }
  if (!child.item.empty()) {
    put_bytes(out, child.item);
    return -1;
  }
  if (child.kind == Child::leaf && leaf_node.size() < Hash::kSize) {
    put_bytes(out, leaf_node);
    return -1;
  }
  *out++ = kHashItem;
  if (child.kind == Child::leaf) {
    plan_.hash(leaf_node, 0, out);
    return 0;
  }
  if (child.key.empty()) {
    plan_.copy(child.hash, child.height, out);
    return child.height;
  }
  const auto extension = plan_.extension(child.key);
  plan_.copy(child.hash, child.height, extension.last(Hash::kSize).data());
  plan_.hash(extension, child.height + 1, out);
  return child.height + 1;
}

std::uint8_t* TrieUpdate::write_tail(const Child& child, std::uint8_t* out) {
  out = put_sized(out, child.key);
  if (child.kind == Child::leaf) return put_sized(out, child.value);
  plan_.copy(child.hash, child.height, out);
  return out + Hash::kSize;
}

Node* TrieUpdate::make(BytesView key, std::size_t row_size, Draft& draft) {
  auto node = spare_.make(key, row_size);
  Node* const made = node.get();
  diff_.nodes[draft.index].node = std::move(node);
  return made;
}

}  // namespace hanse::commitment
