// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/log_index.hpp"

#include <gtest/gtest.h>

#include "storage/kv/tikv/test_store.hpp"
#include "storage/ledger/test_block.hpp"

namespace hanse::ledger {
namespace {

std::unique_ptr<Ledger> chain_of(BlockNumber count) {
  auto ledger = std::move(*Ledger::open(kv::tikv::store_under_test(kv::open_memory()).value(), genesis_of()));
  for (BlockNumber number = 1; number <= count; ++number) TestBlock(number).append_to(*ledger, false);
  return ledger;
}

// The sections that there are logs for; how many.
int index(Ledger& ledger, LogIndexer& indexer) {
  int count = 0;
  for (;; ++count) {
    const auto rows = indexer.next(*ledger.view());
    EXPECT_TRUE(rows) << rows.error().text;
    if (!rows || !*rows) break;
    EXPECT_TRUE(ledger.write(**rows, false));
  }
  ledger.publish();
  return count;
}

std::vector<BlockNumber> blocks_of(const LedgerView& view, const port::GetLogs& query) {
  const auto entries = view.logs(query);
  EXPECT_TRUE(entries) << entries.error().text;
  std::vector<BlockNumber> blocks;
  for (const auto& entry : entries.value_or(std::vector<port::GetLogs::Entry>()))
    if (blocks.empty() || blocks.back() != entry.block_number) blocks.push_back(entry.block_number);
  return blocks;
}

// Each block has logs of two addresses of its own, with a topic that all have and one of its own.
TEST(LogIndex, AnswersAsTheFiltersOfSingleBlocksDo) {
  const auto ledger = chain_of(250);
  const auto before = ledger->view();
  LogIndexer indexer(160);
  EXPECT_EQ(index(*ledger, indexer), 12) << "eight bytes a block: twenty blocks each";
  const auto view = ledger->view();
  const auto sections = log_sections(view->snapshot(), 30, 70);
  ASSERT_TRUE(sections && sections->size() == 3);
  EXPECT_EQ(sections->front().first, 21);
  EXPECT_EQ(sections->back().last, 80);
  const port::GetLogs queries[] = {
      {.last = 2'000, .addresses = {address(71), address(1'560), address(2'491), address(77'777)}},
      {.first = 8, .last = 248, .addresses = {address(71), address(1'560), address(2'491)}},
      {.last = 2'000, .topics = {{}, {hash(30), hash(2'000)}}},
      {.last = 2'000, .addresses = {address(1'560)}, .topics = {{hash(100)}, {hash(1'560)}}},
      {.last = 2'000, .addresses = {address(1'560)}, .topics = {{hash(100)}, {hash(30)}}},
      {.first = 50, .last = 170, .topics = {{hash(100)}}},
      {.first = 230, .last = 2'000},
  };
  for (const port::GetLogs& query : queries) EXPECT_EQ(blocks_of(*view, query), blocks_of(*before, query));
  EXPECT_EQ(blocks_of(*view, queries[0]), (std::vector<BlockNumber>{7, 156, 249}));
}

TEST(LogIndex, ListsTheBlocksOfWhatFewHave) {
  const auto ledger = chain_of(250);
  LogIndexer indexer(2'000);
  ASSERT_EQ(index(*ledger, indexer), 1);
  const auto view = ledger->view();
  const auto sections = log_sections(view->snapshot(), 1, 1);
  ASSERT_TRUE(sections && sections->size() == 1);
  const auto blocks = [&](const port::GetLogs& query) {
    return *blocks_with(view->snapshot(), sections->front(), query);
  };
  EXPECT_EQ(blocks({.addresses = {address(71)}}), std::vector<BlockNumber>{7});
  EXPECT_EQ(blocks({.addresses = {address(77'777)}}), std::vector<BlockNumber>());
  EXPECT_EQ(blocks({.topics = {{hash(100)}}}), std::nullopt) << "all have it";
  EXPECT_EQ(blocks({.addresses = {address(71)}, .topics = {{hash(100)}}}), std::vector<BlockNumber>{7});
}

TEST(LogIndex, GoesOnWhereItEndedBefore) {
  const auto ledger = chain_of(150);
  LogIndexer first(480), second(480);
  EXPECT_EQ(index(*ledger, first), 2);
  for (BlockNumber number = 151; number <= 200; ++number) TestBlock(number).append_to(*ledger, false);
  EXPECT_EQ(index(*ledger, second), 1);
  const auto sections = log_sections(ledger->view()->snapshot(), 0, 1'000);
  ASSERT_TRUE(sections && sections->size() == 3);
  EXPECT_EQ(sections->back().first, 121);
  EXPECT_EQ(sections->back().last, 180);
}

TEST(LogIndex, ADamagedSectionIsSaidToBe) {
  const auto ledger = chain_of(100);
  LogIndexer indexer(800);
  ASSERT_EQ(index(*ledger, indexer), 1);
  std::vector<Bytes> keys;
  ASSERT_TRUE(ledger->view()->snapshot().scan(key_of(Tag::log_section), Bytes{0x95}, [&](BytesView key, BytesView) {
    keys.push_back(to_bytes(key));
    return true;
  }));
  ASSERT_GT(keys.size(), 100u);
  kv::WriteBatch damage;
  for (const Bytes& key : keys) damage.put(key, Bytes{1, 2, 3});
  ASSERT_TRUE(ledger->write(damage, false));
  ledger->publish();
  EXPECT_EQ(ledger->view()->logs({.last = 100}).error().code, Code::corrupt);
}

}  // namespace
}  // namespace hanse::ledger
