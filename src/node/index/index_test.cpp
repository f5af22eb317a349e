// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "node/index/index_batch.hpp"
#include "node/index/token_balances.hpp"

namespace hanse::node::index {
namespace {

Address numbered(std::uint64_t number) {
  Address address;
  address.bytes.back() = static_cast<std::uint8_t>(number);
  return address;
}

Hash topic_of(const Address& address) { return U256::from_be(address).to_be(); }

// A store, and beside it what it should answer.
struct Indexed {
  void add_block(Batch& batch, std::mt19937_64& random) {
    const std::uint64_t count = random() % 8 == 0 ? 700 : random() % 4;  // some are longer than a run
    number += 1 + static_cast<BlockNumber>(random() % 3) * 1'000;
    for (std::uint32_t place = 0; place < count; ++place) {
      const Position position = position_of(number, place);
      Transaction tx{.sender = numbered(random() % 3), .to = numbered(random() % 5)};
      tx.nonce = sent[tx.sender].size();
      Receipt receipt{.block_number = number, .transaction_index = place};
      sent[tx.sender].push_back(position);
      all[tx.sender].insert(position);
      all[*tx.to].insert(position);
      for (std::uint64_t logs = random() % 16 == 0 ? 3 : 0; logs > 0; --logs) {
        const Address token = numbered(5), from = numbered(random() % 9), to = numbered(random() % 9);
        receipt.logs.push_back(
            {token, {keccak256(as_bytes("Transfer(address,address,uint256)")), topic_of(from), topic_of(to)}});
        for (const Address& party : {token, from, to}) {
          all[party].insert(position);
          transfers[party].insert(position);
        }
      }
      batch.add(tx, receipt);
    }
  }

  explicit Indexed(std::mt19937_64& random) {
    for (int batches = 0; batches < 6; ++batches) {
      Batch batch(Suite::standard);
      for (int blocks = 0; blocks < 5; ++blocks) add_block(batch, random);
      EXPECT_TRUE(store->write(std::move(batch).rows({IndexDepth::transactions, number}), false));
    }
  }

  std::unique_ptr<kv::KvStore> store = kv::open_memory();
  BlockNumber number = 0;
  std::map<Address, std::set<Position>> all, transfers;
  std::map<Address, std::vector<Position>> sent;
};

std::vector<Position> page_by_page(const kv::Snapshot& rows, const Address& address, unsigned parts,
                                   std::size_t count) {
  std::vector<Position> seen;
  for (std::optional<Position> before = kPositionEnd; before;) {
    const Found page = newest_before(rows, address, parts, *before, count).value();
    EXPECT_TRUE(page.positions.size() == count || !page.older);
    seen.insert(seen.end(), page.positions.begin(), page.positions.end());
    before = page.older;
  }
  return seen;
}

TEST(IndexRows, AnswerWhatAListOfAllTransactionsWould) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    std::mt19937_64 random(seed);
    Indexed indexed(random);
    const auto rows = indexed.store->snapshot();
    EXPECT_EQ(read_head(*rows).value()->number, indexed.number);
    for (std::uint64_t i = 0; i < 10; ++i) {
      const Address address = numbered(i);
      const std::set<Position>&all = indexed.all[address], &transfers = indexed.transfers[address];
      const std::size_t count = 1 + random() % 60;
      ASSERT_EQ(page_by_page(*rows, address, kAnyPart, count), std::vector(all.rbegin(), all.rend())) << seed;
      ASSERT_EQ(page_by_page(*rows, address, kInTransfer, count), std::vector(transfers.rbegin(), transfers.rend()))
          << seed;

      const Position first = position_of(static_cast<BlockNumber>(random() % (indexed.number + 1)));
      std::vector<Position> oldest(all.lower_bound(first), all.end());
      oldest.resize(std::min(oldest.size(), count));
      std::ranges::reverse(oldest);
      ASSERT_EQ(oldest_from(*rows, address, first, position_of(indexed.number + 1), count).value(), oldest) << seed;

      const std::vector<Position>& sent = indexed.sent[address];
      for (std::size_t nonce = 0; nonce < sent.size(); nonce += 1 + random() % 40)
        ASSERT_EQ(find_nonce(*rows, address, nonce).value(), sent[nonce]) << seed;
      ASSERT_EQ(find_nonce(*rows, address, sent.size()).value(), std::nullopt) << seed;
    }
  }
}

TEST(IndexRows, AHistoryMergesBothListsAcrossPages) {
  const auto store = kv::open_memory();
  kv::WriteBatch batch;
  std::vector<Position> expected;
  for (Position position = 30; position > 0; --position) {
    const std::array entries{entry_of(position, kCalled)};
    if (position % 2 == 0) put_entries(batch, numbered(1), entries);
    if (position % 3 == 0) put_entries(batch, numbered(1), entries, EntryList::coins);
    if (position % 2 == 0 || position % 3 == 0) expected.push_back(position);
  }
  ASSERT_TRUE(store->write(batch, false));
  for (std::size_t count = 1; count < 25; ++count) {
    std::vector<Position> seen;
    for (std::optional<Position> before = kPositionEnd; before;) {
      const Found page = history_before(*store->snapshot(), numbered(1), *before, count).value();
      seen.insert(seen.end(), page.positions.begin(), page.positions.end());
      before = page.older;
    }
    ASSERT_EQ(seen, expected) << count;
  }
}

TEST(IndexRows, ARangeOfItemsCountsInFullEvenIfItsIdsAreSkipped) {
  const auto store = kv::open_memory();
  TokenBatch batch(Suite::standard);
  for (const std::uint64_t count : {3, 1'000'000})
    batch.add(numbered(9), {0, NonstandardTransfer::Form::consecutive, Address(), numbered(1), count, count});
  ASSERT_TRUE(store->write(std::move(batch).rows(*store->snapshot(), {}).value(), false));
  const auto rows = store->snapshot();
  const Token token{numbered(9), TokenStandard::erc721};
  EXPECT_EQ(list_holders(*rows, token, {}, 9).value().items.at(0).amount, U256(1'000'003));
  EXPECT_EQ(list_items(*rows, token, {}, 9).value().items.back().id, U256(5));
  EXPECT_EQ(list_tokens(*rows, {}, 9).value().at(0).skipped_ids, 1U);
}

TEST(IndexRows, ASearchForRareEntriesEndsEarlyAndCanGoOn) {
  const auto store = kv::open_memory();
  kv::WriteBatch batch;
  for (BlockNumber number = 1; number <= 25'000; ++number)
    put_entries(batch, numbered(1), std::array{entry_of(position_of(number), number == 7 ? kEmitted : kCalled)});
  ASSERT_TRUE(store->write(batch, false));
  const Found first = newest_before(*store->snapshot(), numbered(1), kEmitted, kPositionEnd, 5).value();
  ASSERT_TRUE(first.positions.empty() && first.older);
  EXPECT_EQ(newest_before(*store->snapshot(), numbered(1), kEmitted, *first.older, 5).value().positions,
            std::vector{position_of(7)});
}

TEST(IndexRows, ContractsOfOneTransactionStayOnOnePageAndUndoneOnesAreLeftOut) {
  Batch batch(Suite::standard);
  batch.add({.sender = numbered(1)}, {.contract_address = numbered(2), .block_number = 1});
  batch.add({.sender = numbered(1)}, {.status = 16, .contract_address = numbered(6), .block_number = 2});
  for (const std::uint64_t made : {3, 4, 5})
    batch.add(3, {.depth = 1, .type = "CREATE", .from = numbered(2), .to = numbered(made), .is_undone = made == 5});
  const auto store = kv::open_memory();
  ASSERT_TRUE(store->write(std::move(batch).rows({}), false));
  const auto rows = store->snapshot();
  EXPECT_EQ(creations_before(*rows, kPositionEnd, 1).value().size(), 2u);
  EXPECT_EQ(creations_before(*rows, position_of(3), 9).value(),
            (std::vector<Creation>{{numbered(2), numbered(1), position_of(1)}}));
  EXPECT_EQ(find_creation(*rows, numbered(4)).value()->creator, numbered(2));
  EXPECT_FALSE(find_creation(*rows, numbered(5)).value());
}

}  // namespace
}  // namespace hanse::node::index
