// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/list_trie.hpp"

#include <ranges>

#include "base/check.hpp"
#include "codec/rlp.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/commitment/hash_plan.hpp"

namespace hanse::commitment {
namespace {

class ListTrie {
 public:
  ListTrie(Suite suite, const Messages& items, bool keeps_nodes) : plan_(suite), keeps_nodes_(keeps_nodes) {
    const std::size_t count = items.ends.size(), zero_at = place_of_zero(count);
    Bytes key;
    leaves_.reserve(count);
    for (std::size_t place = 0; place < count; ++place) {
      const std::size_t index = place < zero_at ? place + 1 : place == zero_at ? 0 : place;
      const std::size_t begin = index == 0 ? 0 : items.ends[index - 1];
      CHECK(items.ends[index] - begin >= Hash::kSize);
      key.clear();
      rlp::put_uint(key, std::uint64_t{index});
      leaves_.push_back({plan_.keep(key), BytesView(items.bytes).subspan(begin, items.ends[index] - begin)});
    }
    write(leaves_, 0, root_.bytes.data());
    plan_.run();
  }

  const Hash& root() const { return root_; }
  proof::Nodes prove(std::size_t index) const {
    CHECK(index < leaves_.size());
    const std::size_t zero_at = place_of_zero(leaves_.size());
    const Leaf* const leaf = &leaves_[index == 0 ? zero_at : index <= zero_at ? index - 1 : index];
    proof::Nodes out;
    for (const auto& [below, node] : nodes_ | std::views::reverse)
      if (leaf >= &below.front() && leaf <= &below.back()) out.push_back(to_bytes(node));
    return out;
  }

 private:
  // Index 0 is the key 0x80, so it sorts behind the other keys of one byte.
  static std::size_t place_of_zero(std::size_t count) { return std::min<std::size_t>(count - 1, 0x7f); }

  struct Leaf {
    BytesView key, value;
    std::uint8_t nibble(std::size_t at) const { return nibble_at(key.data(), at); }
  };
  using Leaves = std::span<const Leaf>;

  // These three functions return the height of the node whose hash fills the hole.
  int write(Leaves leaves, std::size_t depth, Hole into) {
    if (leaves.size() == 1) return planned(leaves, plan_.leaf(leaves[0].key, depth, leaves[0].value), 0, into);
    Bytes shared;
    for (std::size_t at = depth; leaves.front().nibble(at) == leaves.back().nibble(at); ++at)
      shared.push_back(leaves.front().nibble(at));
    if (shared.empty()) return write_branch(leaves, depth, into);
    const auto node = plan_.extension(shared);
    return planned(leaves, node, 1 + write_branch(leaves, depth + shared.size(), node.last(Hash::kSize).data()), into);
  }

  int write_branch(Leaves leaves, std::size_t depth, Hole into) {
    std::array<std::size_t, 17> counts{};  // the last is the value of the branch, which is empty
    std::size_t items = counts.size();
    for (const Leaf& leaf : leaves) items += counts[leaf.nibble(depth)]++ == 0 ? Hash::kSize : 0;
    const auto node = plan_.take(list_head_size(items) + items);
    std::uint8_t* out = put_list_head(node.data(), items);
    int height = 0;
    for (Leaves rest = leaves; const std::size_t count : counts) {
      *out++ = count == 0 ? kEmptyItem : kHashItem;
      if (count == 0) continue;
      height = std::max(height, 1 + write(rest.first(count), depth + 1, out));
      rest = rest.subspan(count);
      out += Hash::kSize;
    }
    return planned(leaves, node, height, into);
  }

  int planned(Leaves below, BytesView node, int height, Hole into) {
    plan_.hash(node, height, into);
    if (keeps_nodes_) nodes_.emplace_back(below, node);
    return height;
  }

  HashPlan plan_;
  std::vector<Leaf> leaves_;  // in the order of their keys
  const bool keeps_nodes_;
  std::vector<std::pair<Leaves, BytesView>> nodes_;  // children first, each with the leaves below it
  Hash root_;
};

}  // namespace

Hash list_root(Suite suite, const Messages& items) {
  return items.ends.empty() ? proof::empty_root(suite) : ListTrie(suite, items, false).root();
}

ListProver list_prover(Suite suite, const Messages& items) {
  CHECK(!items.ends.empty());
  return std::bind_front(&ListTrie::prove, std::make_shared<const ListTrie>(suite, items, true));
}

Messages transaction_leaves(std::span<const Transaction* const> transactions) {
  Messages leaves;
  std::size_t bytes = 0;
  for (const Transaction* tx : transactions) bytes += tx->encoded.size();
  leaves.bytes.reserve(bytes);
  leaves.ends.reserve(transactions.size());
  for (const Transaction* tx : transactions) {
    append_transaction_leaf(leaves.bytes, *tx);
    leaves.end_one();
  }
  return leaves;
}

Messages receipt_leaves(std::span<const Transaction* const> transactions, std::span<const Receipt> receipts,
                        FixedBytes<256>& all) {
  CHECK(transactions.size() == receipts.size());
  const LogHashes hashes(receipts);
  Messages leaves;
  leaves.bytes.reserve(receipts.size() * (Bloom::kSize + 16) + hashes.log_count() * 160);
  for (std::size_t i = 0; i < receipts.size(); ++i) {
    append_receipt_leaf(leaves.bytes, *transactions[i], receipts[i], hashes.bloom_of(i));
    leaves.end_one();
  }
  all = hashes.bloom_of_all();
  return leaves;
}

}  // namespace hanse::commitment
