// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/trie_rows.hpp"

#include <gtest/gtest.h>

#include "storage/commitment/cached_state.hpp"
#include "storage/commitment/test_state.hpp"
#include "storage/ledger/make_proof.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

using commitment::RandomState;

// A ledger with state tries whose blocks change a random state.
struct TrieLedger {
  TrieLedger(std::uint64_t seed, std::uint64_t key_count, std::size_t bytes_max)
      : random(seed, key_count), cache_bytes(bytes_max) {
    open(kv::open_memory());
  }
  void open(std::unique_ptr<kv::KvStore> store) {
    Genesis genesis = genesis_of();
    genesis.balances.clear();
    genesis.config.features.set(Feature::state_trie);
    auto opened = Ledger::open(std::move(store), genesis, kWholeHistory, 0, 0, cache_bytes);
    EXPECT_TRUE(opened) << opened.error().text;
    ledger = std::move(opened.value());
  }
  // Reopens the ledger from what has been written, as after a crash.
  void reopen() {
    kv::WriteBatch rows;
    ASSERT_TRUE(ledger->written()->scan({}, Bytes{kv::kFormatTag, 0}, [&](BytesView key, BytesView value) {
      rows.put(key, value);
      return true;
    }));
    auto store = kv::open_memory();
    ASSERT_TRUE(store->write(rows, false));
    open(std::move(store));
  }
  void append(std::uint64_t change_count) {
    TestBlock block(ledger->view()->head().number + 1);
    block.diff = random.next_block(change_count);
    for (const auto& [key, value] : block.diff)
      if (key[0] == 'a' || key[0] == 's') keys.insert(to_bytes(key));
    block.tries = commit_after(*ledger->view(), {}, block.diff).value();
    block.append_to(*ledger);
  }
  // Executes a block that is never decided. It stays alive, as it does until its view has ended.
  void execute_discarded(std::uint64_t change_count) {
    const state::MapState decided = random.state;
    discarded = commit_after(*ledger->view(), {}, random.next_block(change_count)).value();
    random.state = decided;
  }
  Bytes row(BytesView key) const { return ledger->written()->get(key).value().value_or(Bytes()); }
  SavedTries saved() const { return tars::decode<SavedTries>(row(key_of(Tag::saved_tries))).value(); }
  bool has_partial_format() const { return row(Bytes{kv::kFormatTag}) == Bytes{0, 0, 0, 7}; }

  // Every node on the path of every key that ever existed must be readable, with the hash that its parent has.
  void expect_complete(const commitment::Trie& tries) const {
    ASSERT_FALSE(keys.empty());
    for (const BytesView key : keys)
      ASSERT_TRUE(storage_proof(tries, Address::of(key.subspan(1)), Hash::of(key.subspan(1 + Address::kSize))));
  }
  void expect_flat_state(const LedgerView& view) const {
    for (const Bytes& key : keys) ASSERT_EQ(view.get(key).value(), view.snapshot().get(key).value());
    const std::vector<Bytes> all(keys.begin(), keys.end());
    ASSERT_EQ(view.get_all(all).value(), view.snapshot().get_all(all).value());
  }

  RandomState random;
  std::size_t cache_bytes;
  std::unique_ptr<Ledger> ledger;
  commitment::TrieDiffPtr discarded;
  std::set<Bytes> keys;  // All accounts and slots that any block has changed.
};

TEST(TrieCheckpoint, SurvivesACrashAtAnyStepAndRepeatedCrashes) {
  int interrupted_count = 0;
  for (std::uint64_t seed = 0; seed < 64; ++seed) {
    SCOPED_TRACE(seed);
    TrieLedger chain(seed, 4 + 3 * seed, (8 + seed) << 10);
    Prng prng(seed);
    for (int block = 0; block < 80; ++block) {
      if (seed % 2 != 0) chain.execute_discarded(20);
      chain.append(block % 10 == 0 ? 60 : prng.below(3));
      ASSERT_EQ(chain.has_partial_format(), chain.saved().partial.has_value());
      if (!chain.saved().partial || prng.chance(2, 3)) continue;
      ++interrupted_count;
      chain.reopen();
      const auto view = chain.ledger->view();
      ASSERT_EQ(view->tries().value().root, chain.random.root());
      chain.expect_complete(view->tries().value());
      chain.expect_flat_state(*view);
      chain.expect_complete(pin_state(view, static_cast<BlockNumber>(prng.below(block + 2))).value().tries);
    }
  }
  EXPECT_GT(interrupted_count, 100);
}

TEST(TrieCheckpoint, IsCompletedByACleanShutdown) {
  TrieLedger chain(1, 300, 256u << 10);
  for (int block = 0; block < 200 && !chain.saved().partial; ++block) chain.append(5);
  ASSERT_TRUE(chain.has_partial_format());
  chain.append(1);
  chain.ledger->settle();
  EXPECT_FALSE(chain.saved().partial);
  EXPECT_EQ(chain.saved().root, chain.random.root());
  EXPECT_EQ(chain.row(Bytes{kv::kFormatTag}), (Bytes{0, 0, 0, 4}));
  chain.reopen();
  chain.expect_complete(chain.ledger->view()->tries().value());
}

TEST(TrieCheckpoint, WritesNoMoreThanTheDatabaseCanTake) {
  constexpr std::size_t kCacheBytes = 4U << 20, kStepBytes = kCacheBytes / 64;
  TrieLedger chain(4, 1'000, kCacheBytes);
  chain.ledger->set_checkpoint_policy(
      [] { return CheckpointPolicy{.unsaved_bytes_max = 200U << 10, .batch_bytes_max = 0}; });
  for (int block = 0; block < 30; ++block) {
    TestBlock next(block + 1);
    next.diff = chain.random.next_block(300);
    next.tries = commit_after(*chain.ledger->view(), {}, next.diff).value();
    kv::WriteBatch batch;
    next.add_to(*chain.ledger, batch);
    std::size_t node_bytes = 0;
    batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
      if (value && key[0] == commitment::kNodeTag) node_bytes += value->size();
    });
    ASSERT_LE(node_bytes, kStepBytes + 2'000);
    ASSERT_TRUE(chain.ledger->write(batch, false));
    chain.ledger->publish();
  }
  EXPECT_GT(chain.saved().number, 0);
  chain.ledger->settle();
  EXPECT_FALSE(chain.saved().partial);
  EXPECT_EQ(chain.saved().root, chain.random.root());
}

TEST(PinnedTries, StayReadableAfterCheckpointsAndEvictions) {
  TrieLedger chain(2, 200, 96u << 10);
  std::vector<std::pair<std::shared_ptr<const LedgerView>, commitment::Trie>> pinned;
  for (int round = 0; round < 60; ++round) {
    chain.append(20);
    const auto view = chain.ledger->view();
    for (int block = 0; block < round % 4; ++block) chain.append(1);
    if (const auto tries = view->pinned_tries()) pinned.emplace_back(view, *tries);
  }
  EXPECT_GT(pinned.size(), 30u);
  for (const auto& [view, tries] : pinned) chain.expect_complete(tries);
}

TEST(CachedState, AgreesWithTheFlatStateOfOldAndNewViews) {
  for (std::uint64_t seed = 0; seed < 9; ++seed) {
    SCOPED_TRACE(seed);
    TrieLedger chain(seed, 2 + 25 * seed, std::size_t{8} << (10 + 3 * (seed % 3)));
    std::deque<std::shared_ptr<const LedgerView>> views;
    for (int block = 0; block < 60; ++block) {
      chain.append(block % 5 == 0 ? 100 : 4);
      views.push_back(chain.ledger->view());
      if (views.size() > 3) views.pop_front();
      for (const auto& view : views) chain.expect_flat_state(*view);
      if (block % 20 != 10) continue;
      chain.reopen();
      chain.ledger->preload_tries();
    }
  }
}

TEST(CachedState, AZeroGenesisBalanceIsAbsentOnACacheMissToo) {
  Genesis genesis = genesis_of(0);
  genesis.config.features.set(Feature::state_trie);
  const auto open_view = [&] { return Ledger::open(kv::open_memory(), genesis).value()->view(); };
  const std::vector<Bytes> keys{to_bytes(state::account_key(address(1)))};
  ASSERT_TRUE(open_view()->snapshot().get(keys[0]).value());
  EXPECT_FALSE(open_view()->get(keys[0]).value());
  EXPECT_FALSE(open_view()->get_all(keys).value().at(0));
}

TEST(CachedState, AnswersReadsAfterAPreload) {
  TrieLedger chain(3, 60, 8u << 20);
  for (int block = 0; block < 5; ++block) chain.append(200);
  chain.ledger->settle();
  chain.reopen();
  const auto view = chain.ledger->view();
  commitment::NodeCache cache(8u << 20);
  const auto read = [&](BytesView key) { return read_cached(Suite::standard, cache, 0, {&key, 1}).at(0); };
  EXPECT_FALSE(read(*chain.keys.begin()));
  preload(view->pinned_tries().value(), std::bind_front(&kv::Snapshot::get_all, &view->snapshot()), cache, {});
  std::size_t unanswered_count = 0;
  for (const Bytes& key : chain.keys) {
    const auto cached = read(key);
    if (cached) EXPECT_EQ(*cached, chain.random.state.get(key).value());
    else ++unanswered_count;
  }
  EXPECT_GT(chain.keys.size(), 150u);
  EXPECT_LE(unanswered_count, 6u);  // Each of the three contracts may have two slots that share eight nibbles.
}

}  // namespace
}  // namespace hanse::ledger
