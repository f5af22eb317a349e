// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/history_writer.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "storage/commitment/reference_trie.hpp"
#include "storage/ledger/test_block.hpp"
#include "storage/ledger/test_history.hpp"
#include "storage/ledger/verify_ledger.hpp"

namespace hanse::ledger {
namespace {

constexpr BlockNumber kLastImported = 20;

std::unique_ptr<HistoryWriter> writer_on(std::unique_ptr<kv::KvStore> store, std::size_t trie_bytes = 1u << 20) {
  return HistoryWriter::open(std::move(store), trie_bytes).value();
}

std::uint32_t format_of(const Ledger& ledger) {
  return read_be<std::uint32_t>(ledger.written()->get(Bytes{kv::kFormatTag}).value().value().data());
}

struct ImportedLedger : testing::Test {
  TestHistory history;
  Genesis genesis = genesis_of();
  std::unique_ptr<Ledger> ledger = [this] {
    auto store = history.import_into(genesis, kLastImported);
    return Ledger::open(std::move(store), genesis, kWholeHistory).value();
  }();
  std::shared_ptr<const LedgerView> view = ledger->view();
};

TEST_F(ImportedLedger, BeginsAfterTheLastOldBlock) {
  EXPECT_EQ(view->genesis_number(), kLastImported + 1);
  EXPECT_EQ(view->head().number, kLastImported + 1);
  EXPECT_EQ(view->genesis_text().value(), genesis.to_text());
  const BlockHeader header = view->header(kLastImported + 1).value().header;
  EXPECT_TRUE(is_genesis(header));
  EXPECT_EQ(header.parent_hash, view->header_hash(kLastImported).value());
  EXPECT_EQ(ethereum_head_of(header).value_or(EthereumHead()).parent_hash, history.blocks.back().ethereum_hash);
  EXPECT_EQ(verify_ledger(*view).value().state_root, header.state_root);
}

TEST_F(ImportedLedger, KnowsOldBlocksByTheirOwnHashes) {
  for (BlockNumber number = 0; number <= kLastImported; ++number) {
    const Hash& old_hash = history.blocks[static_cast<std::size_t>(number)].ethereum_hash;
    EXPECT_EQ(view->web3_hash(number).value(), old_hash);
    EXPECT_EQ(view->number_of(old_hash).value(), number);
    const BlockHeader header = view->header(number).value().header;
    EXPECT_TRUE(check_imported_header(header, number));
    EXPECT_EQ(keccak256(encode_ethereum_header(header, {}, {}, {})), old_hash);
    EXPECT_EQ(miner_of(header), TestHistory::kMiner);
  }
}

TEST_F(ImportedLedger, ServesOldTransactionsAndLogs) {
  const Transaction& tx = history.blocks[7].transactions[1];
  const Place place = view->place_of(tx.hash).value().value_or(Place());
  EXPECT_EQ(view->transaction(place).value(), (StoredTransaction{tx.kind, history.sender, tx.encoded}));
  EXPECT_EQ(view->receipt(7, 1).value().cumulative_gas_used, 55'000u);
  EXPECT_EQ(view->logs({.first = 0, .last = kLastImported + 1, .limit = 100}).value().size(), 20u);
  EXPECT_EQ(view->head().failed_transaction_count, 20u);
}

TEST_F(ImportedLedger, HasTheLastStateWithoutEmptyAccounts) {
  EXPECT_EQ(view->get(state::account_key(TestHistory::kEmptyAccount)).value(), std::nullopt);
  const Bytes sender = view->get(state::account_key(history.sender)).value().value_or(Bytes());
  EXPECT_EQ(tars::decode<state::Account>(sender).value().nonce, 40u);
  EXPECT_TRUE(view->keeps_state_of(kLastImported + 1));
  EXPECT_TRUE(view->keeps_state_of(kLastImported).error().text.contains("was imported"));
}

TEST_F(ImportedLedger, KeepsItsFormatAfterACheckpoint) {
  EXPECT_EQ(format_of(*ledger), kv::kImportedHistoryFormatVersion);
  state::StateDiff diff;
  diff.put(state::account_key(address(5)), tars::encode(state::Account{U256(1), 0, {}}));
  ASSERT_TRUE(ledger->amend(diff));
  ledger->settle();
  EXPECT_EQ(format_of(*ledger), kv::kImportedHistoryFormatVersion);
}

TEST_F(ImportedLedger, IsRejectedWithAnotherGenesis) {
  Genesis other = genesis;
  other.imported.reset();
  const auto opened = Ledger::open(TestHistory::copy_of(*ledger->written()), other);
  EXPECT_TRUE(opened.error().text.contains("import.history_hash")) << opened.error().text;
  EXPECT_EQ(HistoryWriter::open(TestHistory::copy_of(*ledger->written()), 0).error().code, Code::refused);
}

TEST_F(ImportedLedger, HasNoStateOnAnEmptyDisk) {
  const auto empty = Ledger::open(kv::open_memory(), genesis).value();
  const auto reopened = Ledger::open(TestHistory::copy_of(*empty->written()), genesis).value()->view();
  EXPECT_EQ(reopened->head().header, view->head().header);
  EXPECT_FALSE(reopened->has_state());
  EXPECT_FALSE(reopened->get(state::account_key(history.sender)));
  EXPECT_FALSE(commit_after(*reopened, {}, {}));
  EXPECT_FALSE(verify_ledger(*reopened));
  EXPECT_EQ(reopened->header(0).error().code, Code::not_supported);
}

TEST_F(ImportedLedger, HasAGenesisThatReadsBack) {
  const std::string text = genesis.to_text();
  EXPECT_EQ(Genesis::parse(text).value().imported, genesis.imported);
  const auto error_without = [&](std::string_view key) {
    std::string changed = text;
    return Genesis::parse(changed.insert(changed.find(key), "; ")).error().text;
  };
  for (const char* key : {"last_block", "last_hash", "history_hash", "state_root", "state_trie"})
    EXPECT_TRUE(error_without(key).contains(key)) << error_without(key);
  genesis.balances[address(1)] = U256(1);
  EXPECT_TRUE(Genesis::parse(genesis.to_text()).error().text.contains("[alloc]"));
}

TEST(HistoryWriter, GivesAnEmptyAccountItsLeaf) {
  const TestHistory history;
  std::map<Bytes, Bytes> rows;
  const state::StateDiff diff = history.diff_of(0);
  for (const auto& [key, value] : diff) rows[to_bytes(key)] = to_bytes(value.value_or(BytesView()));
  const Hash root = writer_on(kv::open_memory())->state_root_after(diff).value();
  EXPECT_EQ(root, commitment::reference::state_root(Suite::standard, rows));
  rows.erase(to_bytes(state::account_key(TestHistory::kEmptyAccount)));
  EXPECT_NE(root, commitment::reference::state_root(Suite::standard, rows));
}

TEST(HistoryWriter, ResumesAfterAnyBlockWithTheSameResult) {
  Genesis expected = genesis_of();
  TestHistory().import_into(expected, kLastImported);
  for (const std::size_t trie_bytes : {0u, 1u << 20}) {
    TestHistory history;
    auto writer = writer_on(kv::open_memory(), trie_bytes);
    for (BlockNumber number = 0; number <= kLastImported; ++number) {
      history.extend(*writer, number);
      writer = writer_on(TestHistory::copy_of(writer->view()->snapshot()), trie_bytes);
      EXPECT_EQ(as_text(writer->progress().value_or(ImportProgress()).importer_data), std::to_string(number));
    }
    EXPECT_EQ(writer->history_for(expected).value(), expected.imported);
  }
}

TEST(HistoryWriter, RejectsABlockThatDoesNotFollowAndStaysUsable) {
  TestHistory history;
  const auto writer = writer_on(kv::open_memory());
  history.extend(*writer, 2);
  const state::StateDiff diff = history.diff_of(3);
  const Hash root = writer->state_root_after(diff).value(), parent = history.blocks.back().ethereum_hash;
  EXPECT_TRUE(writer->add(history.block_of(4, parent, root), diff).error().text.contains("expected block 3"));
  EXPECT_TRUE(writer->add(history.block_of(3, root, root), diff).error().text.contains("parent hash"));
  EXPECT_TRUE(writer->add(history.block_of(3, parent, root), {}).error().text.contains("state root"));
  EXPECT_TRUE(writer->add(history.block_of(3, parent, root), diff));
}

TEST(HistoryWriter, ListsTheSlotsOfAnAccount) {
  const auto writer = writer_on(kv::open_memory(), 0);
  TestHistory().extend(*writer, 40);
  std::vector<Hash> expected;
  for (std::uint64_t slot = 1; slot <= 40; ++slot) expected.push_back(U256(slot).to_be());
  EXPECT_EQ(writer->slots_of(TestHistory::kContract).value(), expected);
  EXPECT_TRUE(writer->slots_of(TestHistory::kMiner).value().empty());
}

TEST(HistoryWriter, FinishesACopyAndGoesOnImporting) {
  const TemporaryFolder folder("history");
  const std::string copy = folder.path() / "copy";
  TestHistory history;
  const auto writer = writer_on(kv::open_rocksdb(folder.path() / "work").value());
  history.extend(*writer, 5);
  ASSERT_TRUE(writer->copy_to(copy));
  Genesis genesis = genesis_of();
  genesis.config.features.set(Feature::governance);
  genesis.committee.governors = {{address(8), 1}};
  EXPECT_EQ(Ledger::open(kv::open_rocksdb(copy).value(), genesis).error().code, Code::wrong_genesis);
  TestHistory::finish(*writer_on(kv::open_rocksdb(copy).value()), genesis);
  history.extend(*writer, 6);
  EXPECT_TRUE(writer->finish(genesis).error().text.contains("does not continue"));

  const auto ledger = Ledger::open(kv::open_rocksdb(copy).value(), genesis).value();
  EXPECT_EQ(verify_ledger(*ledger->view()).value().number, 6);
  EXPECT_TRUE(ledger->view()->get(state::table_key(kCommitteeTable, {})).value().has_value());
}

TEST(HistoryWriter, RejectsAGenesisOlderThanTheLastBlock) {
  Genesis genesis = genesis_of();
  TestHistory().import_into(genesis, 1);
  genesis.timestamp_ms = 1;
  const auto writer = writer_on(kv::open_memory());
  TestHistory().extend(*writer, 1);
  EXPECT_TRUE(writer->finish(genesis).error().text.contains("earlier timestamp"));
}

}  // namespace
}  // namespace hanse::ledger
