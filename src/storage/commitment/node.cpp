// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node.hpp"

#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

constexpr std::uint8_t kTopDepth = 0xff, kShortList = 0xc0;

void read_child(Cursor& items, Cursor& tails, bool is_leaf, bool is_extended, Child& child) {
  const std::uint8_t first = items.rest.empty() ? kHashItem : items.rest[0];
  if (first == kEmptyItem) {
    items.take(1), child = {};
    return;
  }
  child = {.kind = is_leaf ? Child::leaf : Child::branch,
           .item = items.take(is_leaf && first > kShortList ? 1u + first - kShortList : kHashItemSize)};
  if (is_leaf) {
    child.key = tails.sized();
    child.value = tails.sized();
  } else if (is_extended) {
    child.key = tails.sized();
    child.hash = tails.take(Hash::kSize).data();
  } else if (items.is_good) {
    child.hash = child.item.data() + 1;
  }
}

}  // namespace

NodeKey::NodeKey(const Owner& owner) : NodeKey(owner, {}) { bytes_[size_ - 1] = kTopDepth; }

NodeKey::NodeKey(const Owner& owner, BytesView nibbles) {
  bytes_[size_++] = kNodeTag;
  bytes_[size_++] = owner ? 1 : 0;
  if (owner) std::ranges::copy(owner->bytes, &bytes_[size_]), size_ += Address::kSize;
  for (std::size_t i = 0; i < nibbles.size(); i += 2)
    bytes_[size_++] = static_cast<std::uint8_t>(nibbles[i] << 4 | (i + 1 < nibbles.size() ? nibbles[i + 1] : 0));
  bytes_[size_++] = static_cast<std::uint8_t>(nibbles.size());
}

boost::intrusive_ptr<Node> Node::make(BytesView key, std::size_t row_size) {
  auto* const node = new (::operator new(sizeof(Node) + key.size() + row_size)) Node(key.size(), row_size);
  std::ranges::copy(key, reinterpret_cast<std::uint8_t*>(node + 1));
  return node;
}

void intrusive_ptr_release(const Node* node) {
  if (node->owners_.fetch_sub(1, std::memory_order_acq_rel) == 1) ::operator delete(const_cast<Node*>(node));
}

NodePtr Node::parse(Suite suite, BytesView key, BytesView row) {
  const auto node = make(key, row.size());
  std::ranges::copy(row, node->row_to_write());
  Children children;
  if (!node->read(children)) return nullptr;
  const bool is_top = key.back() == kTopDepth;
  if (is_top && children[0].item.size() != kHashItemSize) return nullptr;
  node->hash = is_top ? Hash::of(children[0].item.subspan(1)) : hash_of(suite, node->rlp());
  return node;
}

BytesView Node::rlp() const { return row().subspan(kRowHeadSize, read_be<std::uint16_t>(row().data())); }

bool Node::read(Children& children) const {
  Cursor tails{row()};
  const std::size_t size = tails.number(2), leaves = tails.number(2), extended = tails.number(2);
  Cursor items{tails.take(size)};
  const bool is_top = key().back() == kTopDepth;
  if (!is_top) items.take(size < 57 ? 1 : size < 258 ? 2 : 3);  // the head of the list
  for (std::size_t x = 0; x < (is_top ? 1 : children.size()); ++x)
    read_child(items, tails, (leaves >> x & 1) != 0, (extended >> x & 1) != 0, children[x]);
  return items.is_good && tails.is_good && tails.rest.empty();
}

std::size_t tail_size(const Child& child) {
  if (child.kind == Child::leaf) return sized_size(child.key) + sized_size(child.value);
  return child.key.empty() ? 0 : sized_size(child.key) + Hash::kSize;
}

}  // namespace hanse::commitment
