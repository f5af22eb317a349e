// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/node_cache.hpp"

#include <gtest/gtest.h>

#include <thread>

#include "storage/commitment/cached_state.hpp"
#include "storage/commitment/test_state.hpp"
#include "storage/commitment/test_tries.hpp"

namespace hanse::commitment {
namespace {

// A cache above stored nodes, and a pipeline of undecided blocks above the cache.
struct Pipeline {
  Pipeline(std::uint64_t seed, std::uint64_t key_count, std::size_t cache_bytes)
      : random(seed, key_count), cache(cache_bytes) {}

  void execute(std::uint64_t change_count) {
    Trie parent = decided_tries();
    for (const auto& [diff, state] : undecided) parent = parent.after(diff);
    const state::StateDiff changes = random.next_block(change_count);
    for (const auto& [key, value] : changes) keys.insert(to_bytes(key));
    const TrieDiffPtr diff = commit(parent, changes).value();
    ASSERT_EQ(diff->root, random.root());
    undecided.emplace_back(diff, random.state);
  }
  void discard() {
    undecided.pop_back();
    random.state = undecided.empty() ? decided_state : undecided.back().second;
  }
  void decide() {
    cache.add(*undecided.front().first);
    stored.trie.root = undecided.front().first->root;
    decided_state = undecided.front().second;
    undecided.pop_front();
    cache.trim();
  }
  // The stored nodes must then be exactly those of the decided state.
  void checkpoint() {
    for (const NodePtr& node : cache.take_unsaved()) stored.save(*node);
    cache.mark_saved(cache.version());
    cache.trim();
    state::StateDiff all;
    for (const auto& [key, value] : decided_state.rows) all.put(key, value);
    StoredTries expected;
    expected.add(all);
    ASSERT_TRUE(stored.rows == expected.rows);
  }
  // Returns the number of keys for which the cache has an answer.
  std::size_t check_reads(NodeCache::Version version, const state::MapState& state) const {
    const std::vector<BytesView> all(keys.begin(), keys.end());
    const auto values = read_cached(Suite::standard, cache, version, all);
    for (const auto& [key, value] : std::views::zip(all, values))
      if (value) EXPECT_EQ(*value, state.get(key).value());
    return static_cast<std::size_t>(std::ranges::count(values, true, &CachedValue::has_value));
  }
  Trie decided_tries() const { return {.root = stored.trie.root, .find = stored.trie.find, .cache = &cache}; }

  RandomState random;
  NodeCache cache;
  StoredTries stored;
  state::MapState decided_state;
  std::deque<std::pair<TrieDiffPtr, state::MapState>> undecided;
  std::set<Bytes> keys;
};

TEST(NodeCache, AgreesWithTheReferenceTrieThroughDiscardedBlocksDeletionsAndEvictions) {
  std::size_t answered_count = 0, unanswered_count = 0;
  for (std::uint64_t seed = 0; seed < 24 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    const std::size_t cache_bytes = std::size_t{4} << (10 + seed % 3 * 3);
    Pipeline chain(seed, 4U << seed % 8, cache_bytes);
    Prng prng(seed);
    for (int step = 0; step < 100 && !HasFailure(); ++step) {
      const std::uint64_t choice = prng.below(10);
      if (chain.undecided.empty() || (choice < 4 && chain.undecided.size() < 8)) {
        chain.execute(prng.chance(1, 10) ? 400 : prng.below(12));
      } else if (choice == 4) {
        chain.discard();
      } else if (choice == 5) {
        chain.checkpoint();
        ASSERT_LE(chain.cache.bytes(), cache_bytes);
      } else {
        const state::MapState before = chain.decided_state;
        chain.decide();
        chain.check_reads(chain.cache.version() - 1, before);
        const std::size_t count = chain.check_reads(chain.cache.version(), chain.decided_state);
        answered_count += count;
        unanswered_count += chain.keys.size() - count;
      }
    }
  }
  EXPECT_GT(answered_count, 10'000U);
  EXPECT_GT(unanswered_count, 10'000U);
}

TEST(NodeCache, TellsApartNodesThatShareTheirFirstFourteenNibbles) {
  TrieDiff diff;
  for (std::uint8_t last = 0; last < 3; ++last) {
    Bytes nibbles(20, 7);
    nibbles.back() = last;
    const auto node = Node::make(NodeKey({}, nibbles), 1);
    node->hash.bytes[0] = 1;
    diff.nodes.push_back({node, ListedNode::rank_of(node->key())});
  }
  diff.end_trie({}, 0);
  NodeCache cache(1U << 20);
  cache.add(diff);
  for (const auto& [node, rank] : diff.nodes) {
    EXPECT_EQ(diff.find(node->key(), node->hash), node);
    EXPECT_EQ(cache.find(node->key(), node->hash), node);
  }
}

TEST(NodeCache, EvictsOnlyWhatIsSavedAndRemembersWhatWasJustReplaced) {
  RandomState random(3, 500);
  StoredTries tries;
  NodeCache cache(16u << 10);
  const TrieDiffPtr first = tries.add(random.next_block(2'000));
  cache.add(*first);
  cache.trim();
  ASSERT_TRUE(cache.must_save());
  for (const auto& [node, rank] : first->nodes) ASSERT_TRUE(cache.find(node->key(), node->hash));
  EXPECT_EQ(cache.take_unsaved().size(), first->nodes.size());
  cache.trim();
  EXPECT_GT(cache.bytes(), 16u << 10);
  cache.mark_saved(cache.version());
  cache.trim();
  EXPECT_LE(cache.bytes(), 16u << 10);
  const auto set_balance = [&](std::uint64_t balance) {
    cache.add(*tries.add({{to_bytes(state::account_key({})), tars::encode(state::Account{balance})}}));
    return tries.trie.root;
  };
  const Hash replaced = set_balance(1);
  set_balance(2);
  EXPECT_TRUE(cache.find(NodeKey({}), replaced));
  EXPECT_TRUE(cache.find(NodeKey({}), tries.trie.root));
}

TEST(NodeCache, ReusesTheMemoryOfReplacedNodesThatNobodyHolds) {
  RandomState random(4, 300);
  NodeCache cache(1u << 20);
  Trie trie{.cache = &cache};
  std::vector<std::pair<NodePtr, Bytes>> held;
  std::size_t spare_max = 0;
  for (int block = 0; block < 300; ++block) {
    const TrieDiffPtr first = commit(trie, random.next_block(30)).value();
    const TrieDiffPtr second = commit(trie.after(first), random.next_block(30)).value();
    ASSERT_EQ(second->root, random.root()) << block;
    trie.root = second->root;
    cache.add(*first);
    cache.add(*second);
    cache.trim();
    held.emplace_back(first->nodes.back().node, to_bytes(first->nodes.back().node->row()));
    SpareNodes spare = cache.take_spare();
    spare_max = std::max(spare_max, spare.bytes());
    cache.add_spare(std::move(spare));
    ASSERT_LE(cache.bytes(), 1u << 20);
  }
  EXPECT_GT(spare_max, 0u);
  for (const auto& [node, row] : held) ASSERT_EQ(to_bytes(node->row()), row);
}

TEST(NodeCache, ReadersThatAreBehindSeeWholeNodesWhileBlocksAreAdded) {
  RandomState random(5, 300);
  NodeCache cache(1u << 20);
  Trie trie{.cache = &cache};
  std::mutex mutex;
  std::vector<Hash> roots;
  const std::jthread reader([&](const std::stop_token& stop) {
    for (std::uint64_t i = 0; !stop.stop_requested(); ++i) {
      std::unique_lock lock(mutex);
      if (roots.empty()) continue;
      const Trie old{.root = roots[roots.size() - 1 - i % std::min<std::size_t>(roots.size(), 20)], .cache = &cache};
      lock.unlock();
      const Address address = RandomState::address(i % 300);
      const auto nodes = account_proof(old, address);
      ASSERT_TRUE(nodes ? proof::account_in(Suite::standard, old.root, address, *nodes).has_value()
                        : nodes.error().code == Code::not_found);
    }
  });
  for (int block = 0; block < 1'000; ++block) {
    const TrieDiffPtr diff = commit(trie, random.next_block(30)).value();
    cache.add(*diff);
    cache.trim();
    const std::lock_guard lock(mutex);
    roots.push_back(trie.root = diff->root);
  }
  EXPECT_TRUE(account_proof({.root = roots.end()[-3], .cache = &cache}, RandomState::address(1)));
}

TEST(SpareNodes, GivesTheMemoryOfANodeWithAsManyLines) {
  const NodeKey key({});
  NodePtr node = Node::make(key, 200);
  const Node* const address = node.get();
  SpareNodes spare;
  spare.add(std::move(node), address->lines());
  EXPECT_NE(spare.make(key, 300).get(), address);
  EXPECT_EQ(spare.make(key, 190).get(), address);
  EXPECT_EQ(spare.bytes(), 0u);
  for (int i = 0; i < 10; ++i) {
    spare.add(Node::make(key, 0), 1);
    spare.add(Node::make(key, 50), 2);
  }
  spare.shrink_to(15 * kLineBytes);
  EXPECT_EQ(spare.bytes(), 15 * kLineBytes);
}

}  // namespace
}  // namespace hanse::commitment
