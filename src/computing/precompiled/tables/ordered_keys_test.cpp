// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/tables/ordered_keys.hpp"

#include <set>

#include "base/prng.hpp"
#include "computing/precompiled/contract_fixture.hpp"

namespace hanse::precompiled {
namespace {

struct OrderedKeysTest : testing::Test, vm::EvmFixture {
  GroupConfig config;
  const Bytes input = Bytes(4);
  vm::Callee callee{.input = input, .gas = ~0ull >> 1};

  OrderedKeysTest() { begin(); }

  std::vector<std::string> from(std::string_view first, std::size_t count = ~0ull) {
    Call call(callee, *evm, config);
    std::vector<std::string> keys;
    EXPECT_TRUE(OrderedKeys(call, "/t").walk(first, [&](const std::string& key) -> Result<bool> {
      keys.push_back(key);
      return keys.size() < count;
    }));
    return keys;
  }
  // Gas that it took.
  std::uint64_t change(bool is_added, std::string_view key) {
    Call call(callee, *evm, config);
    OrderedKeys keys(call, "/t");
    EXPECT_TRUE(is_added ? keys.insert(key) : keys.erase(key));
    return call.gas_used();
  }
};

// Keys that come and go in any order, and in the two orders that fill and empty a tree from one end.
TEST_F(OrderedKeysTest, AreWhatAnOrderedSetHolds) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    Prng prng(seed);
    std::set<std::string> expected;
    std::uint64_t next = 0, gas_max = 0;
    for (int i = 0; i < 1500; ++i) {
      const bool grows = i < 900;
      if (expected.empty() || prng.between(0, 9) < (grows ? 8u : 1u)) {
        const std::uint64_t number = seed % 3 == 0   ? next++
                                     : seed % 3 == 1 ? 100'000 - next++
                                                     : prng.between(0, 99'999);
        const std::string key = fmt::format("{:06}", number);
        if (expected.insert(key).second) gas_max = std::max(gas_max, change(true, key));
      } else {
        auto gone =
            seed % 2 == 0 ? expected.begin() : expected.lower_bound(fmt::format("{:06}", prng.between(0, 99'999)));
        if (gone == expected.end()) gone = expected.begin();
        gas_max = std::max(gas_max, change(false, *gone));
        expected.erase(gone);
      }
    }
    ASSERT_EQ(from(""), std::vector<std::string>(expected.begin(), expected.end())) << seed;
    const std::string middle = fmt::format("{:06}", 50'000);
    ASSERT_EQ(from(middle, 3).size(),
              std::min<std::size_t>(3, std::distance(expected.lower_bound(middle), expected.end())));
    const auto above = expected.lower_bound(middle);
    ASSERT_EQ(from(middle, 1), above == expected.end() ? std::vector<std::string>() : std::vector{*above});
    EXPECT_LT(gas_max, 250'000u);
    while (!expected.empty()) change(false, *expected.begin()), expected.erase(expected.begin());
    EXPECT_TRUE(from("").empty());
  }
  journal->end_transaction(true);
  EXPECT_TRUE(journal->diff()->empty()) << "rows are left behind";
}

// Sixteen thousand names passed through a folder that never held more than forty.
TEST_F(OrderedKeysTest, AQueueCostsNoMoreAsItGoesOn) {
  std::uint64_t gas = 0;
  for (std::uint64_t i = 0; i < 16'000; ++i) {
    gas = change(true, fmt::format("{:08}", i));
    if (i >= 40) gas += change(false, fmt::format("{:08}", i - 40));
  }
  EXPECT_LT(gas, 150'000u);
  EXPECT_EQ(from("").size(), 40u);
}

}  // namespace
}  // namespace hanse::precompiled
