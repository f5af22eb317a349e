// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node.hpp"

#if __has_include(<sanitizer/asan_interface.h>)
#include <sanitizer/asan_interface.h>
#endif

#include "storage/commitment/hash_plan.hpp"
#include "storage/commitment/row_layout.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

// Returns null if the row is malformed. Only a top node gets its hash, because its row contains it.
boost::intrusive_ptr<Node> parse_without_hashing(BytesView key, BytesView row) {
  auto node = Node::make(key, row.size());
  put_bytes(node->row_to_write(), row);
  RowLayout layout;
  if (!layout.read(*node)) return nullptr;
  if (!node->is_top()) return node;
  const BytesView item = layout.child(0).item;
  if (item.size() != kHashItemSize) return nullptr;
  node->hash = Hash::of(item.subspan(1));
  return node;
}

}  // namespace

NodeKey::NodeKey(const Owner& owner) : NodeKey(owner, {}) { bytes_[size_ - 1] = kTopDepth; }

NodeKey::NodeKey(const Owner& owner, BytesView nibbles) {
  bytes_[size_++] = kNodeTag;
  bytes_[size_++] = owner ? 1 : 0;
  if (owner) {
    put_bytes(&bytes_[size_], *owner);
    size_ += Address::kSize;
  }
  for (std::size_t i = 0; i < nibbles.size(); i += 2)
    bytes_[size_++] = static_cast<std::uint8_t>(nibbles[i] << 4 | (i + 1 < nibbles.size() ? nibbles[i + 1] : 0));
  bytes_[size_++] = static_cast<std::uint8_t>(nibbles.size());
}

NodePath::NodePath(BytesView key)
    : owner(key[1] != 0 ? Owner(Address::of(key.subspan(2))) : Owner()),
      level(key.back() == kTopDepth ? 0 : key.back() + 1U),
      packed(key.subspan(key.size() - 1 - level / 2, level / 2)) {}

boost::intrusive_ptr<Node> Node::make(BytesView key, std::size_t row_size, NodePtr spare) {
  const std::size_t size = lines_for(key.size(), row_size) * kLineBytes;
  auto* const memory = static_cast<char*>(spare ? const_cast<Node*>(spare.detach()) : ::operator new(size));
#ifdef ASAN_POISON_MEMORY_REGION  // or the sanitizer would let the rest of the last line be read
  const std::size_t used = sizeof(Node) + key.size() + row_size;
  ASAN_UNPOISON_MEMORY_REGION(memory, used);
  ASAN_POISON_MEMORY_REGION(memory + used, size - used);
#endif
  auto* const node = new (memory) Node(key.size(), row_size);
  put_bytes(reinterpret_cast<std::uint8_t*>(node + 1), key);
  return {node, false};
}

void intrusive_ptr_release(const Node* node) {
  if (node->owners_.fetch_sub(1, std::memory_order_acq_rel) == 1) ::operator delete(const_cast<Node*>(node));
}

NodePtr Node::parse(Suite suite, BytesView key, BytesView row) {
  const auto node = parse_without_hashing(key, row);
  if (node && !node->is_top()) node->hash = hash_of(suite, node->rlp());
  return node;
}

std::vector<NodePtr> Node::parse_all(Suite suite, std::span<const Bytes> keys,
                                     std::span<const std::optional<Bytes>> rows) {
  std::vector<NodePtr> nodes;
  std::vector<Node*> branches;
  std::vector<BytesView> encodings;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    auto node = rows[i] ? parse_without_hashing(keys[i], *rows[i]) : nullptr;
    if (node && !node->is_top()) {
      branches.push_back(node.get());
      encodings.push_back(node->rlp());
    }
    nodes.emplace_back(std::move(node));
  }
  std::vector<Hash> hashes(branches.size());
  hash_each(suite, encodings, hashes);
  for (std::size_t i = 0; i < branches.size(); ++i) branches[i]->hash = hashes[i];
  return nodes;
}

BytesView Node::rlp() const { return row().subspan(kRowHeadSize, read_be<std::uint16_t>(row().data())); }

bool Node::read(Children& children) const {
  RowLayout layout;
  if (!layout.read(*this)) return false;
  for (std::size_t x = 0; x < layout.count(); ++x) children[x] = layout.child(x);
  return true;
}

}  // namespace hanse::commitment
