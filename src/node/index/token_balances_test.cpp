// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/index/token_balances.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hanse::node::index {
namespace {

Address account(std::uint64_t number) {
  Address address;
  address.bytes.back() = static_cast<std::uint8_t>(number);
  return address;
}

void write_transfers(kv::KvStore& store, const std::vector<Transfer>& transfers) {
  TokenBatch batch(Suite::standard);
  for (const Transfer& transfer : transfers) batch.add(transfer);
  const kv::WriteBatch rows = std::move(batch).rows(*store.snapshot(), {}).value();
  ASSERT_TRUE(store.write(rows, false));
}

std::vector<Holding> all_pages(const kv::KvStore& store, const auto& list, const auto& subject) {
  std::vector<Holding> all;
  HoldingPage page;
  do {
    page = list(*store.snapshot(), subject, page.next, 2).value();
    all.insert(all.end(), page.items.begin(), page.items.end());
  } while (!page.next.empty());
  return all;
}

TEST(TokenBalances, MatchASimpleModel) {
  const Token token{account(99), TokenStandard::erc1155};
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    std::mt19937_64 random(seed);
    const auto store = kv::open_memory();
    std::map<std::pair<std::optional<U256>, Address>, std::int64_t> model;
    for (int batch = 0; batch < 20; ++batch) {
      std::vector<Transfer> transfers(5);
      for (Transfer& one : transfers) {
        one = {{account(random() % 8), account(random() % 8)}, token, random() % 3, random() % 4};
        for (const std::optional<U256>& id : {one.id, std::optional<U256>()}) {
          model[{id, one.from}] -= static_cast<std::int64_t>(one.amount.limbs[0]);
          model[{id, one.to}] += static_cast<std::int64_t>(one.amount.limbs[0]);
        }
      }
      write_transfers(*store, transfers);
    }
    std::vector<Holding> holders, items, holdings;
    std::uint64_t negative = 0;
    for (const auto& [key, sum] : model) {
      const Holding holding{key.second, token, key.first, static_cast<std::uint64_t>(sum)};
      if (holding.holder.is_zero()) continue;
      if (sum < 0 && !holding.id) ++negative;
      if (sum > 0) (holding.id ? items : holders).push_back(holding);
      if (sum > 0 && holding.holder == account(1)) holdings.push_back(holding);
    }
    std::ranges::stable_sort(holders, std::greater(), &Holding::amount);
    ASSERT_FALSE(items.empty());
    ASSERT_EQ(all_pages(*store, list_holders, token), holders) << seed;
    ASSERT_EQ(all_pages(*store, list_items, token), items) << seed;
    ASSERT_EQ(all_pages(*store, list_holdings, account(1)), holdings) << seed;
    const TokenTotals totals = list_tokens(*store->snapshot(), token.contract, 9).value().at(0);
    EXPECT_EQ(totals.transfers, 100u);
    EXPECT_EQ(totals.holders, holders.size());
    EXPECT_EQ(totals.unexplained, negative);
  }
}

TEST(TokenBalances, DistinguishTheLargestBalanceFromMinusOne) {
  const auto store = kv::open_memory();
  const Token token{account(99)};
  const U256 largest = U256::from_be(Bytes(32, 0xff));
  write_transfers(*store, {{{account(0), account(1)}, token, {}, largest}, {{account(2), account(0)}, token, {}, 1}});
  EXPECT_EQ(all_pages(*store, list_holders, token), (std::vector<Holding>{{account(1), token, {}, largest}}));
}

TEST(TokenBalances, KeepTotalsButSkipIdsInAHugeBlock) {
  const auto store = kv::open_memory();
  const Token token{account(99), TokenStandard::erc1155};
  std::vector<Transfer> transfers(TokenBatch::kIdChangesMax + 9);
  for (std::size_t id = 0; id < transfers.size(); ++id) transfers[id] = {{account(0), account(1)}, token, id, 1};
  write_transfers(*store, transfers);
  EXPECT_EQ(all_pages(*store, list_holders, token).at(0).amount, U256(transfers.size()));
  EXPECT_EQ(list_tokens(*store->snapshot(), {}, 1).value().at(0).skipped_ids, 10u);
}

TEST(TransferDecoder, AcceptsBothHashesInSmGroups) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const Hash topic = hash_of(suite, as_bytes("Transfer(address,address,uint256)"));
    EXPECT_EQ(TransferDecoder(Suite::sm).transfers_in({account(9), {topic, Hash(), Hash()}, Bytes(32)}).size(), 1u);
  }
}

}  // namespace
}  // namespace hanse::node::index
