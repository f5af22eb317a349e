// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A stored node: one branch of a trie as the proofs show it, together with the leaves and extensions that hang from it,
// so that the trie needs nothing of the flat state. Above the first branch of each trie stands a top node with a single
// child. A node is found by its place, and believed only if it has the hash that its parent names. It never changes
// once its fold is over, and any thread may hold it. The bytes: docs/STORAGE.md §1.
#pragma once

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <optional>

#include "base/seeded_hash.hpp"
#include "crypto/suite.hpp"

namespace hanse::commitment {

constexpr std::uint8_t kNodeTag = 0x96;   // the first byte of a node's key (storage/ledger/rows.hpp)
constexpr std::uint8_t kTopDepth = 0xff;  // the last byte of a top node's key
constexpr std::size_t kPathNibbles = 2 * Hash::kSize;
constexpr std::size_t kLineBytes = 64;  // of the processor's cache; a node takes whole lines

using Owner = std::optional<Address>;  // of a trie of slots or rows; none: the trie of accounts

class NodeKey {
 public:
  explicit NodeKey(const Owner& owner);            // of its top node
  NodeKey(const Owner& owner, BytesView nibbles);  // of the branch below these nibbles
  operator BytesView() const { return {bytes_.data(), size_}; }

 private:
  std::array<std::uint8_t, 3 + Address::kSize + Hash::kSize> bytes_;
  std::size_t size_ = 0;
};

// What stands at a place in a trie. It borrows its bytes.
struct Child {
  enum Kind : std::uint8_t { none, leaf, branch };
  Kind kind = none;
  int height = -1;                     // of a branch whose hash a plan has yet to fill in
  BytesView item;                      // as the parent's RLP holds it; empty: it has to be written anew
  BytesView key;                       // of a leaf; of a branch the nibbles of the extension above it
  BytesView value;                     // of a leaf (leaf.hpp)
  const std::uint8_t* hash = nullptr;  // of a branch; of a leaf its path, where that is known
};
using Children = std::array<Child, 16>;

class Node;
using NodePtr = boost::intrusive_ptr<const Node>;  // owners: the diff that made it, the cache, and readers

class Node {
 public:
  // Whose row is still to be written; an empty row says that the node is gone. It takes the memory of `spare`, which
  // has as many lines and no other owner.
  static boost::intrusive_ptr<Node> make(BytesView key, std::size_t row_size, NodePtr spare = nullptr);
  static std::size_t lines_for(std::size_t key_size, std::size_t row_size) {
    return (sizeof(Node) + key_size + row_size + kLineBytes - 1) / kLineBytes;
  }
  static NodePtr parse(Suite suite, BytesView key, BytesView row);  // null: the row is malformed

  BytesView key() const { return {bytes(), key_size_}; }
  BytesView row() const { return {bytes() + key_size_, row_size_}; }
  std::uint8_t* row_to_write() { return reinterpret_cast<std::uint8_t*>(this + 1) + key_size_; }
  bool is_top() const { return key().back() == kTopDepth; }
  bool is(BytesView with_key, const Hash& with_hash) const { return hash == with_hash && equal(key(), with_key); }
  bool is_gone() const { return row_size_ == 0; }
  bool has_one_owner() const { return owners_.load(std::memory_order_acquire) == 1; }
  std::size_t lines() const { return lines_for(key_size_, row_size_); }

  BytesView rlp() const;                // of a branch
  bool read(Children& children) const;  // of a top node only the first; false: the row is malformed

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

// The key of a node in a table. Its hash goes with it, so that a search touches no node but the one that it finds.
struct HashedKey {
  explicit HashedKey(BytesView key) : bytes(key), hash(seeded_hash(key)) {}
  bool operator==(const HashedKey& other) const { return hash == other.hash && equal(bytes, other.bytes); }
  struct Hasher {
    using is_avalanching = void;
    std::size_t operator()(const HashedKey& key) const { return key.hash; }
  };

  BytesView bytes;
  std::uint64_t hash;
};

// Has the processor fetch the first lines of a node. Nodes lie all over the memory, and waiting for each in turn would
// be most of the work.
inline void fetch(const Node* node, std::size_t lines = 1) {
  for (std::size_t i = 0; i < lines; ++i) __builtin_prefetch(reinterpret_cast<const char*>(node) + i * kLineBytes);
}

}  // namespace hanse::commitment
