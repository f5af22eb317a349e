// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/fold.hpp"

#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

std::uint8_t nibble_of(const LeafChange& change, std::size_t at) { return nibble_at(change.path.bytes.data(), at); }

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

}  // namespace

void put_in_order(Suite suite, const Owner& owner, std::vector<LeafChange>& changes) {
  std::vector<BytesView> messages;
  messages.reserve(changes.size());
  for (const LeafChange& change : changes) messages.push_back(change.key);
  std::vector<Hash> paths(changes.size());
  hash_each(suite, messages, paths);
  if (holds_rows(owner)) {
    const std::vector<Hash> slots = paths;
    std::ranges::copy(slots, messages.begin());
    hash_each(suite, messages, paths);
  }
  std::vector<std::pair<std::uint64_t, std::size_t>> order;  // by the first bytes of the path
  order.reserve(changes.size());
  for (std::size_t i = 0; i < paths.size(); ++i) order.emplace_back(read_be<std::uint64_t>(paths[i].bytes.data()), i);
  std::ranges::sort(order, [&](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : paths[a.second] < paths[b.second];
  });
  std::vector<LeafChange> sorted;
  sorted.reserve(changes.size());
  for (const auto& [start, i] : order) sorted.push_back({paths[i], changes[i].key, changes[i].value});
  changes = std::move(sorted);
}

const Hash* Fold::add(const Owner& owner, const Hash& root, std::span<const LeafChange> changes, Merge merge) {
  owner_ = owner, merge_ = std::move(merge);
  const Hash& empty = proof::empty_root(trie_.suite);
  const NodeKey key(owner);
  Children children;
  NodePtr before = root == empty ? nullptr : load(key, root.bytes.data(), children);
  Child top = changes.empty() ? children[0] : fold(children[0], 0, changes);
  if (top.kind != Child::none) return &write(key, {&top, 1}, 0, std::move(before)).first->hash;
  if (before) keep(std::move(before), Node::make(key, 0));
  return &empty;
}

BytesView Fold::add_part(const Owner& owner, BytesView nibbles, std::span<const LeafChange> leaves) {
  owner_ = owner, merge_ = {};
  std::ranges::copy(nibbles, nibbles_.begin());
  Child part = fold({}, nibbles.size(), leaves);
  const BytesView leaf = leaf_node(part, nibbles.size());
  const auto item = plan_.take(item_size(part, leaf));
  write_item(part, leaf, item.data());
  return item;
}

Result<void> Fold::finish() {
  if (error_) return std::unexpected(*error_);
  plan_.run();
  return {};
}

NodePtr Fold::load(BytesView key, const std::uint8_t* hash, Children& children) {
  auto node = error_ ? NodePtr() : trie_.node(key, hash);
  if (!node) error_ = node.error();
  if (error_) return nullptr;
  constexpr std::size_t kCacheLine = 64;  // reading goes from size to size, and would wait for each line in turn
  for (std::size_t at = 0; at < (*node)->row().size(); at += kCacheLine) __builtin_prefetch(&(*node)->row()[at]);
  (*node)->read(children);
  return std::move(*node);
}

const std::uint8_t* Fold::path_of_leaf(Child& leaf) {
  if (leaf.hash == nullptr) leaf.hash = plan_.keep(path_of(trie_.suite, owner_, leaf.key)).data();
  return leaf.hash;
}

// Finds the nibble at which the changes and what stands here part ways. There stands a branch, or one is put there.
Child Fold::fold(Child at, std::size_t depth, Changes changes) {
  const LeafChange &first = changes.front(), &last = changes.back();
  if (changes.size() == 1 && (at.kind == Child::none || (at.kind == Child::leaf && equal(at.key, first.key))))
    return fold_leaf(first, at.value);
  const auto own_nibble = [&](std::size_t place) {
    if (at.kind == Child::branch) return at.key[place - depth];
    return at.kind == Child::leaf ? nibble_at(path_of_leaf(at), place) : nibble_of(first, place);
  };
  const std::size_t end = std::min(at.kind == Child::branch ? depth + at.key.size() : kPathNibbles, kPathNibbles - 1);
  std::size_t fork = depth;
  for (; fork < end && own_nibble(fork) == nibble_of(first, fork) && own_nibble(fork) == nibble_of(last, fork); ++fork)
    nibbles_[fork] = nibble_of(first, fork);
  Children children;
  NodePtr before;
  if (at.kind == Child::branch && fork == end) {
    before = load(NodeKey(owner_, {nibbles_.data(), fork}), at.hash, children);
    if (!before) return {};
  } else if (at.kind != Child::none) {
    Child& below = children[own_nibble(fork)];
    below = at, below.item = {};
    if (at.kind == Child::branch) below.key = at.key.subspan(fork + 1 - depth);
  }
  return fold_branch(depth, fork, children, std::move(before), changes);
}

Child Fold::fold_leaf(const LeafChange& change, BytesView found) {
  const BytesView value = merge_ ? merge_(change, found) : change.value;
  if (value.empty()) return {};
  return {.kind = Child::leaf, .key = change.key, .value = value, .hash = change.path.bytes.data()};
}

Child Fold::fold_branch(std::size_t depth, std::size_t fork, Children& children, NodePtr before, Changes changes) {
  while (!changes.empty()) {
    const std::uint8_t x = nibbles_[fork] = nibble_of(changes.front(), fork);
    std::size_t count = 1;
    while (count < changes.size() && nibble_of(changes[count], fork) == x) ++count;
    children[x] = fold(children[x], fork + 1, changes.first(count));
    changes = changes.subspan(count);
  }
  const NodeKey key(owner_, {nibbles_.data(), fork});
  const BytesView extension = plan_.keep(BytesView(nibbles_).subspan(depth, fork - depth));
  const auto is_there = [](const Child& child) { return child.kind != Child::none; };
  if (std::ranges::count_if(children, is_there) > 1) {
    const auto [node, height] = write(key, children, fork + 1, std::move(before));
    return {.kind = Child::branch, .height = height, .key = extension, .hash = node->hash.bytes.data()};
  }
  if (before) keep(std::move(before), Node::make(key, 0));
  const auto* const only = std::ranges::find_if(children, is_there);
  return only == children.end() ? Child()
                                : moved_up(*only, static_cast<std::uint8_t>(only - children.begin()), extension);
}

// A branch keeps its key, which is its whole way from the root; only its extension grows.
Child Fold::moved_up(Child only, std::uint8_t x, BytesView extension) {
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
BytesView Fold::leaf_node(Child& leaf, std::size_t depth) {
  if (leaf.kind != Child::leaf || !leaf.item.empty()) return {};
  hashed_value(trie_.suite, owner_, leaf.value, value_);
  return plan_.leaf({path_of_leaf(leaf), Hash::kSize}, depth, value_);
}

// `depth` is that of the children. A top node has one, and its RLP is that child's item alone.
std::pair<const Node*, int> Fold::write(BytesView key, std::span<Child> children, std::size_t depth, NodePtr before) {
  const bool is_top = children.size() == 1;
  std::array<BytesView, 16> leaf_nodes;
  std::size_t items = is_top ? 0 : 1, tails = 0, leaves = 0, extended = 0;
  for (std::size_t x = 0; x < children.size(); ++x) {
    Child& child = children[x];
    if (child.kind == Child::leaf) leaves |= 1u << x, leaf_nodes[x] = leaf_node(child, depth);
    else if (!child.key.empty()) extended |= 1u << x;
    items += item_size(child, leaf_nodes[x]);
    if (((leaves | extended) >> x & 1) != 0) tails += tail_size(child);
  }
  const std::size_t size = is_top ? items : list_head_size(items) + items;
  const auto node = Node::make(key, kRowHeadSize + size + tails);
  std::uint8_t* const rlp = put_u16(put_u16(put_u16(node->row_to_write(), size), leaves), extended);
  std::uint8_t *item = is_top ? rlp : put_list_head(rlp, items), *tail = rlp + size;
  int below = -1;
  for (std::size_t x = 0; x < children.size(); ++x) {
    below = std::max(below, write_item(children[x], leaf_nodes[x], item));
    item += item_size(children[x], leaf_nodes[x]);
    if (((leaves | extended) >> x & 1) != 0) tail = write_tail(children[x], tail);
  }
  if (is_top) plan_.copy(rlp + 1, below, node->hash.bytes.data());
  else *item = kEmptyItem, plan_.hash({rlp, size}, below + 1, node->hash.bytes.data());
  keep(std::move(before), node);
  return {node.get(), below + 1};
}

// Answers the height after which the item is complete.
int Fold::write_item(const Child& child, BytesView leaf_node, std::uint8_t* out) {
  if (child.kind == Child::none) return *out = kEmptyItem, -1;
  if (child.item.size() == kHashItemSize) return std::memcpy(out, child.item.data(), kHashItemSize), -1;
  if (!child.item.empty()) return std::ranges::copy(child.item, out), -1;
  if (child.kind == Child::leaf && leaf_node.size() < Hash::kSize) return std::ranges::copy(leaf_node, out), -1;
  *out++ = kHashItem;
  if (child.kind == Child::leaf) return plan_.hash(leaf_node, 0, out), 0;
  if (child.key.empty()) return plan_.copy(child.hash, child.height, out), child.height;
  const auto extension = plan_.extension(child.key);
  plan_.copy(child.hash, child.height, extension.last(Hash::kSize).data());
  plan_.hash(extension, child.height + 1, out);
  return child.height + 1;
}

std::uint8_t* Fold::write_tail(const Child& child, std::uint8_t* out) {
  out = put_sized(out, child.key);
  if (child.kind == Child::leaf) return put_sized(out, child.value);
  plan_.copy(child.hash, child.height, out);
  return out + Hash::kSize;
}

void Fold::keep(NodePtr before, NodePtr after) {
  diff_.memory_bytes += after->memory_bytes();
  const std::string_view key = as_text(after->key());
  diff_.nodes.emplace(key, TrieDiff::Change{std::move(before), std::move(after)});
}

}  // namespace hanse::commitment
