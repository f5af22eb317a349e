// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/nodes_on_ways.hpp"

#include <algorithm>
#include <map>
#include <mutex>

#include "storage/commitment/row_layout.hpp"

namespace hanse::commitment {
namespace {

constexpr std::size_t kReadsPerThreadMin = 32;
constexpr std::size_t kReadsTogetherMax = 8'192;  // Bounds the memory for rows that have not been parsed yet.

class Ways {
 public:
  Ways(const Trie& trie, std::span<const BytesView> rows) : trie_(trie) {
    constexpr std::size_t kAddressEnd = 1 + Address::kSize;
    for (const BytesView row : rows) {
      if (row.size() == kAddressEnd && row[0] == 'a') add({}, row.subspan(1));
      else if (row.size() == kAddressEnd + Hash::kSize && row[0] == 's')
        add(Address::of(row.subspan(1)), row.subspan(kAddressEnd));
      else if (!row.empty() && row[0] == 't') add(proof::kRowsAccount, row);
    }
    for (auto& [owner, paths] : paths_) std::ranges::sort(paths);
    enter({}, trie.root);
  }

  FoundNodes read_all(const ReadRows& read) {
    FoundNodes found;
    while (!missing_.empty()) {
      const std::vector<Step> steps = std::exchange(missing_, {});
      std::vector<NodePtr> nodes(steps.size());
      trie_.threads.for_each_range(steps.size(), kReadsPerThreadMin, [&](std::size_t first, std::size_t end) {
        read_nodes(read, std::span(steps).subspan(first, end - first), std::span(nodes).subspan(first));
      });
      for (std::size_t i = 0; i < steps.size(); ++i) {
        if (!nodes[i]) continue;
        found.emplace(as_text(nodes[i]->key()), nodes[i]);
        go_below(steps[i], *nodes[i]);
      }
    }
    return found;
  }

 private:
  using Paths = std::span<const Hash>;
  struct Step {
    Owner owner;
    NodeKey key;
    Hash hash;
    Bytes nibbles;
    Paths paths;  // that lead through it
  };

  // Leaves a node null if it cannot be read or has another hash.
  void read_nodes(const ReadRows& read, std::span<const Step> steps, std::span<NodePtr> nodes) const {
    for (std::size_t first = 0; first < steps.size(); first += kReadsTogetherMax) {
      std::vector<Bytes> keys;
      for (std::size_t i = first; i < std::min(steps.size(), first + kReadsTogetherMax); ++i)
        keys.push_back(to_bytes(steps[i].key));
      const auto rows = read(keys);
      if (!rows) return;
      std::vector<NodePtr> parsed = Node::parse_all(trie_.suite, keys, *rows);
      for (std::size_t i = 0; i < keys.size(); ++i)
        if (parsed[i] && parsed[i]->hash == steps[first + i].hash) nodes[first + i] = std::move(parsed[i]);
    }
  }

  void add(const Owner& owner, BytesView key) {
    std::vector<Hash>& paths = paths_[owner];
    paths.push_back(path_of(trie_.suite, owner, key));
    if (owner && paths.size() == 1) add({}, *owner);
  }

  void enter(const Owner& owner, const Hash& root) {
    if (const auto paths = paths_.find(owner); paths != paths_.end() && root != proof::empty_root(trie_.suite))
      go_to({owner, NodeKey(owner), root, {}, paths->second});
  }

  void go_to(Step step) {
    if (const NodePtr node = trie_.in_memory(step.key, step.hash)) go_below(step, *node);
    else missing_.push_back(std::move(step));
  }

  void go_below(const Step& step, const Node& node) {
    RowLayout layout;
    if (!layout.read(node)) return;
    if (node.is_top()) return go_into(layout.child(0), step.owner, {}, step.paths);
    const auto nibble_of = [&](const Hash& path) { return nibble_at(path.bytes.data(), step.nibbles.size()); };
    for (Paths rest = step.paths; !rest.empty();) {
      const std::uint8_t x = nibble_of(rest.front());
      const Paths below(rest.begin(), std::ranges::find_if(rest, [&](const Hash& one) { return nibble_of(one) != x; }));
      Bytes nibbles = step.nibbles;
      nibbles.push_back(x);
      go_into(layout.child(x), step.owner, std::move(nibbles), below);
      rest = rest.subspan(below.size());
    }
  }

  void go_into(const Child& child, const Owner& owner, Bytes nibbles, Paths paths) {
    if (child.kind == Child::leaf && !owner && child.key.size() == Address::kSize) {
      if (const auto root = AccountLeaf::of(child.value).storage_root) enter(Address::of(child.key), *root);
    } else if (child.kind == Child::branch && nibbles.size() + child.key.size() < kPathNibbles) {
      append(nibbles, child.key);
      const NodeKey key(owner, nibbles);
      go_to({owner, key, Hash::of({child.hash, Hash::kSize}), std::move(nibbles), paths});
    }
  }

  const Trie& trie_;
  std::map<Owner, std::vector<Hash>> paths_;  // sorted
  std::vector<Step> missing_;
};

}  // namespace

FoundNodes nodes_on_ways(const Trie& trie, std::span<const BytesView> rows, const ReadRows& read) {
  return Ways(trie, rows).read_all(read);
}

Trie with_read_ahead(const Trie& trie, std::function<std::vector<BytesView>()> rows, ReadRows read) {
  struct ReadAhead {
    std::once_flag once;
    FoundNodes nodes;
  };
  Trie together = trie;
  // The copies of the function share what has been read.
  together.find = [&trie, rows = std::move(rows), read = std::move(read), ahead = std::make_shared<ReadAhead>()](
                      BytesView key, const Hash& hash) -> Result<NodePtr> {
    std::call_once(ahead->once, [&] { ahead->nodes = nodes_on_ways(trie, rows(), read); });
    const auto found = ahead->nodes.find(as_text(key));
    if (found != ahead->nodes.end() && found->second->hash == hash) return found->second;
    return trie.find ? trie.find(key, hash) : NodePtr();
  };
  return together;
}

}  // namespace hanse::commitment
