// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A stored trie node: one branch, together with the leaves and extensions directly below it, so that the trie does not
// depend on the flat state. Above each trie's first branch is a top node with a single child. A node is keyed by its
// path, and accepted only if it has the hash in its parent. It is immutable once its trie update has finished, and may
// be shared between threads. The format is in docs/internals/storage/keys.md.
#pragma once

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <optional>

#include "crypto/suite.hpp"

namespace hanse::commitment {

constexpr std::uint8_t kNodeTag = 0x96;   // the first byte of a node's key (storage/ledger/rows.hpp)
constexpr std::uint8_t kTopDepth = 0xff;  // the last byte of a top node's key
constexpr std::size_t kPathNibbles = 2 * Hash::kSize;
constexpr std::size_t kLineBytes = 64;  // The size of a CPU cache line. A node occupies whole lines.

constexpr std::uint8_t nibble_at(const std::uint8_t* path, std::size_t at) {
  return at % 2 != 0 ? path[at / 2] & 15 : path[at / 2] >> 4;
}

using Owner = std::optional<Address>;  // The account that owns a storage trie. Unset for the account trie.

class NodeKey {
 public:
  explicit NodeKey(const Owner& owner);            // of its top node
  NodeKey(const Owner& owner, BytesView nibbles);  // of the branch below these nibbles
  operator BytesView() const { return {bytes_.data(), size_}; }

 private:
  std::array<std::uint8_t, 3 + Address::kSize + Hash::kSize> bytes_;
  std::size_t size_ = 0;
};

// A view of one child of a node. It borrows its bytes.
struct Child {
  enum Kind : std::uint8_t { none, leaf, branch };
  Kind kind = none;
  int height = -1;                     // of a branch whose hash a plan has yet to fill in
  BytesView item;                      // Its item in the parent's RLP. Empty if it must be encoded again.
  BytesView key;                       // A leaf's key, or the nibbles of the extension above a branch.
  BytesView value;                     // of a leaf (leaf.hpp)
  const std::uint8_t* hash = nullptr;  // A branch's hash, or a leaf's path if that is known.
};
using Children = std::array<Child, 16>;

class Node;
using NodePtr = boost::intrusive_ptr<const Node>;  // owners: the diff that made it, the cache, and readers

class Node {
 public:
  // Allocates a node whose row the caller then writes. An empty row marks a deleted node. Reuses the memory of `spare`,
  // which must have the same number of lines and no other owner.
  static boost::intrusive_ptr<Node> make(BytesView key, std::size_t row_size, NodePtr spare = nullptr);
  static std::size_t lines_for(std::size_t key_size, std::size_t row_size) {
    return (sizeof(Node) + key_size + row_size + kLineBytes - 1) / kLineBytes;
  }
  static NodePtr parse(Suite suite, BytesView key, BytesView row);  // Returns null if the row is malformed.
  // Like parse() for each row, but hashes them together. A missing row gives null.
  static std::vector<NodePtr> parse_all(Suite suite, std::span<const Bytes> keys,
                                        std::span<const std::optional<Bytes>> rows);

  BytesView key() const { return {bytes(), key_size_}; }
  BytesView row() const { return {bytes() + key_size_, row_size_}; }
  std::uint8_t* row_to_write() { return reinterpret_cast<std::uint8_t*>(this + 1) + key_size_; }
  bool is_top() const { return key().back() == kTopDepth; }
  bool is(BytesView with_key, const Hash& with_hash) const { return hash == with_hash && equal(key(), with_key); }
  bool is_gone() const { return row_size_ == 0; }
  bool has_one_owner() const { return owners_.load(std::memory_order_acquire) == 1; }
  std::size_t lines() const { return lines_for(key_size_, row_size_); }

  BytesView rlp() const;  // of a branch
  // Decodes the children; a top node has only the first. Returns false if the row is malformed.
  bool read(Children& children) const;

  Hash hash;  // of a top node: the root

 private:
  Node(std::size_t key_size, std::size_t row_size)
      : key_size_(static_cast<std::uint32_t>(key_size)), row_size_(static_cast<std::uint32_t>(row_size)) {}
  const std::uint8_t* bytes() const { return reinterpret_cast<const std::uint8_t*>(this + 1); }
  friend void intrusive_ptr_add_ref(const Node* node) { node->owners_.fetch_add(1, std::memory_order_relaxed); }
  friend void intrusive_ptr_release(const Node* node);

  mutable std::atomic<std::uint32_t> owners_ = 1;
  std::uint32_t key_size_, row_size_;  // both follow in the same allocation
};

// The parts of a node's key. They borrow its bytes.
struct NodePath {
  explicit NodePath(BytesView key);
  // Returns the link to follow from a position at `level`. A top node has only link 0.
  std::uint8_t link(std::size_t level) const { return level == 0 ? 0 : nibble_at(packed.data(), level - 1); }

  Owner owner;
  std::size_t level;  // 0 for a top node, and otherwise one more than the number of nibbles
  BytesView packed;   // two nibbles per byte
};

// Reads a byte of each line. A loop of such loads overlaps their misses, and unlike prefetches they are never dropped.
inline void load(const Node& node, std::size_t lines) {
  for (std::size_t i = 0; i < lines; ++i)
    static_cast<void>(reinterpret_cast<const volatile char*>(&node)[i * kLineBytes]);
}

// Prefetches a node's first cache lines. Nodes are scattered in memory, so cache misses would otherwise dominate.
inline void fetch(const Node* node, std::size_t lines = 1) {
  for (std::size_t i = 0; i < lines; ++i) __builtin_prefetch(reinterpret_cast<const char*>(node) + i * kLineBytes);
}

}  // namespace hanse::commitment
