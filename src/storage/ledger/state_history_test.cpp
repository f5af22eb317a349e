// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/state_history.hpp"

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/kv/tikv/test_store.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

using State = std::map<Bytes, Bytes>;

std::vector<Bytes> some_keys() {
  std::vector<Bytes> keys;
  for (std::uint64_t i = 0; i < 6; ++i) {
    keys.push_back(to_bytes(state::account_key(address(i))));
    keys.push_back(to_bytes(state::slot_key(address(1), hash(i))));
    keys.push_back(state::table_key("t", Bytes(i, 0)));  // each is the beginning of the next
  }
  std::ranges::sort(keys);
  return keys;
}

// Blocks that change some keys each, and what the state was after every one of them.
class Chain {
 public:
  void append(Ledger& ledger, int count) {
    for (int i = 0; i < count; ++i) {
      TestBlock block(ledger.view()->head().number + 1);
      block.diff = {};
      State& now = states_.emplace_back(states_.back());
      for (const Bytes& key : some_keys()) {
        if (prng_.below(3) != 0) continue;
        const auto old = now.find(key);
        const auto before = old == now.end() ? std::nullopt : state::StateDiff::Before(old->second);
        const Bytes was = before ? to_bytes(*before) : Bytes();
        if (before && prng_.below(3) == 0) {
          block.diff.erase(key, was);
          now.erase(key);
          continue;
        }
        Bytes value(key[0] == 's' ? 32 : prng_.below(3), 0);
        if (!value.empty()) value.back() = static_cast<std::uint8_t>(1 + prng_.below(255));
        if (value == was && before) continue;
        block.diff.put(key, value, before ? state::StateDiff::Before(was) : std::nullopt);
        now[key] = value;
      }
      block.append_to(ledger);
    }
  }
  void check(const Ledger& ledger, BlockNumber number) const {
    const StateAt state(ledger.view(), number);
    const auto values = state.get_all(some_keys());
    ASSERT_TRUE(values) << number << ": " << values.error().text;
    for (std::size_t i = 0; i < values->size(); ++i) {
      const State& expected = states_[static_cast<std::size_t>(number)];
      const auto found = expected.find(some_keys()[i]);
      EXPECT_EQ((*values)[i], found == expected.end() ? std::nullopt : std::optional(found->second))
          << number << " " << i;
    }
  }

 private:
  Prng prng_{7};
  std::vector<State> states_{State{}};
};

std::unique_ptr<Ledger> ledger_on(const TemporaryFolder& folder, HistoryLimit history) {
  auto store = kv::tikv::store_under_test(kv::open_rocksdb((folder.path() / "data").string()));
  EXPECT_TRUE(store) << store.error().text;
  return std::move(*Ledger::open(std::move(*store), genesis_of(), history));
}

TEST(StateHistory, GivesTheStateAfterEachBlock) {
  const TemporaryFolder folder("history");
  for (const bool on_disk : {false, true}) {
    Chain chain;
    auto ledger = on_disk ? ledger_on(folder, kWholeHistory)
                          : std::move(*Ledger::open(kv::open_memory(), genesis_of(), kWholeHistory));
    chain.append(*ledger, 40);
    for (BlockNumber number = 1; number <= 40; ++number) chain.check(*ledger, number);
    if (!on_disk) continue;
    ledger->settle();
    for (BlockNumber number = 1; number <= 40; ++number) chain.check(*ledger, number);  // out of tables
    EXPECT_EQ(StateAt(ledger->view(), 41).get(some_keys()[0]).error().code, Code::not_found);
  }
}

// Test blocks are one second apart.
TEST(StateHistory, KeepsAPeriodAcrossRestartsAndNeverClaimsWhatIsGone) {
  const TemporaryFolder folder("history");
  Chain chain;
  const auto expect_oldest = [&](HistoryLimit limit, int added_count, BlockNumber oldest) {
    const auto ledger = ledger_on(folder, limit);
    chain.append(*ledger, added_count);
    ledger->settle();
    for (BlockNumber number = oldest; number <= ledger->view()->head().number; ++number) chain.check(*ledger, number);
    EXPECT_FALSE(ledger->view()->keeps_state_of(oldest - 1)) << oldest;
  };
  expect_oldest({5}, 10, 5);
  expect_oldest({5, 12}, 0, 5);
  expect_oldest({5, 12}, 20, 18);
  expect_oldest({5, 12}, 3, 21);
  expect_oldest({20, 12}, 10, 23);
  expect_oldest({5, 100}, 2, 23);
  expect_oldest({100}, 2, 23);
  expect_oldest({5}, 0, 42);
}

TEST(StateHistory, APeriodOfManyBlocksStartsSlightlyEarlyAndNeverLate) {
  const auto ledger = Ledger::open(kv::open_memory(), genesis_of()).value();
  constexpr TimeMs kLengthMs = 60'000;
  TrailingPeriod period = TrailingPeriod::load(*ledger->view(), 0, kLengthMs).value();
  Prng prng(3);
  std::vector<TimeMs> times{genesis_of().timestamp_ms};
  for (BlockNumber number = 1; number <= 100'000; ++number) {
    times.push_back(times.back() + 1 + static_cast<TimeMs>(prng.below(number % 20'000 == 0 ? 200'000 : 20)));
    period.add(number, times.back());
    const auto last_before = [&](TimeMs time_ms) {
      return std::max<BlockNumber>(std::ranges::upper_bound(times, time_ms) - times.begin() - 1, 0);
    };
    ASSERT_LE(period.first_block(), last_before(times.back() - kLengthMs)) << number;
    const TimeMs exact_ms = times[static_cast<std::size_t>(last_before(times.back() - kLengthMs))];
    ASSERT_GE(period.first_block(), last_before(exact_ms - (kLengthMs / 256))) << number;
  }
}

TEST(StateHistory, KeepsAsManyBlocksAsItShall) {
  const TemporaryFolder folder("history");
  Chain chain;
  {
    const auto ledger = ledger_on(folder, 5);
    chain.append(*ledger, 20);
    for (BlockNumber number = 15; number <= 20; ++number) chain.check(*ledger, number);
    EXPECT_EQ(StateAt(ledger->view(), 14).get(some_keys()[0]).error().code, Code::not_supported);
  }
  {
    const auto ledger = ledger_on(folder, 0);  // nothing is kept of these
    chain.append(*ledger, 2);
    chain.check(*ledger, 22);
    EXPECT_FALSE(StateAt(ledger->view(), 21).get(some_keys()[0]));
  }
  const auto ledger = ledger_on(folder, 100);
  chain.append(*ledger, 3);
  for (BlockNumber number = 22; number <= 25; ++number) chain.check(*ledger, number);
  EXPECT_FALSE(StateAt(ledger->view(), 21).get(some_keys()[0]));
}

TEST(StateHistory, WhatWasNotKeptDoesNotComeBackWhenMoreIsKept) {
  const TemporaryFolder folder("history");
  Chain chain;
  chain.append(*ledger_on(folder, 5), 20);
  for (const BlockNumber blocks : {BlockNumber{100}, kWholeHistory}) {
    const auto ledger = ledger_on(folder, blocks);
    for (BlockNumber number = 15; number <= ledger->view()->head().number; ++number) chain.check(*ledger, number);
    EXPECT_EQ(StateAt(ledger->view(), 14).get(some_keys()[0]).error().code, Code::not_supported);
    chain.append(*ledger, 3);
  }
}

TEST(StateHistory, OfAStoreThatDoesNotSayHowMuchWasKeptTheBeginIsBelieved) {
  const TemporaryFolder folder("history");
  Chain chain;
  chain.append(*ledger_on(folder, 100), 5);
  {
    kv::WriteBatch batch;
    batch.erase(key_of(Tag::history_blocks));
    ASSERT_TRUE((*kv::tikv::store_under_test(kv::open_rocksdb((folder.path() / "data").string())))->write(batch, true));
  }
  const auto ledger = ledger_on(folder, 100);
  for (BlockNumber number = 1; number <= 5; ++number) chain.check(*ledger, number);
}

}  // namespace
}  // namespace hanse::ledger
