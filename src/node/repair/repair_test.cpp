// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <random>

#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "node/queries/test_chain.hpp"
#include "node/repair/patch.hpp"
#include "node/repair/rebuild.hpp"
#include "node/snapshot/snapshots.hpp"
#include "node/stores/store_directory.hpp"
#include "scheduling/ordering/kinds.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::node::repair {
namespace {

namespace fs = std::filesystem;
using StoredRows = std::map<Bytes, Bytes>;

StoredRows block_rows_of(const ledger::Ledger& ledger) {
  StoredRows rows;
  const auto add = [&](BytesView key, BytesView value) { return rows.emplace(to_bytes(key), to_bytes(value)).second; };
  CHECK(ledger.written()->scan(key_of(ledger::Tag::head), key_of(ledger::Tag::history), add).has_value());
  return rows;
}

// Returns the SST files of a column family, oldest first. RocksDB names the family in each file's properties.
std::vector<fs::path> tables_of(const std::string& folder, const std::string& family) {
  std::vector<fs::path> tables;
  for (const auto& entry : fs::directory_iterator(folder)) {
    std::ifstream file(entry.path(), std::ios::binary);
    const std::string content(std::istreambuf_iterator<char>(file), {});
    if (entry.path().extension() == ".sst" && content.contains("name" + family)) tables.push_back(entry.path());
  }
  std::ranges::sort(tables);
  return tables;
}

void flip(const fs::path& path, std::streamoff offset) {
  std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
  const int byte = file.seekg(offset).get();
  file.seekp(offset).put(static_cast<char>(~byte));
}

struct Node {
  Node() { open(); }
  StorePlace place() const { return {(folder.path() / "data").string(), chain.genesis, chain.key.public_key}; }
  void open() { chain.open(kv::open_rocksdb(place().folder).value()); }
  void close() {
    chain.ledger->settle();
    chain.ledger.reset();
  }
  BlockNumber count_unreadable() const {
    const auto view = chain.ledger->view();
    BlockNumber count = 0;
    for (BlockNumber number = 1; number <= view->head().number; ++number)
      if (!view->certified_block(number) || !view->receipts(number)) ++count;
    return count;
  }

  TemporaryFolder folder{"node"};
  TestChain chain;
};

BlockSources sources_of(std::vector<const TestChain*> members) {
  const auto ids = [count = members.size()] {
    std::vector<NodeId> nodes(count);
    for (std::size_t i = 0; i < count; ++i) nodes[i].bytes[0] = static_cast<std::uint8_t>(i);
    return nodes;
  };
  return {"", ids, [members = std::move(members)](const NodeId& member, const Bytes& request, const std::stop_token&) {
            return archive::serve_old_blocks(*members[member.bytes[0]]->ledger->view(), request);
          }};
}

TEST(Patch, RestoresEveryEntryFromOnlyTheUnreadableBlocks) {
  constexpr int kBlocksPerFile = 30, kFileCount = 4;  // With fewer files, RocksDB searches all of them for each key.
  TestChain intact, forked(2);
  for (int i = 0; i < kFileCount * kBlocksPerFile; ++i) {
    intact.append(1);
    forked.append(1);
  }
  for (std::uint32_t seed = 0; seed < 6; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    Node node;
    for (int i = 1; i <= kFileCount * kBlocksPerFile; ++i) {
      node.chain.append(1);
      if (i % kBlocksPerFile == 0) node.chain.ledger->settle();
    }
    node.close();
    const auto tables = tables_of(node.place().folder, std::array{"85", "86", "8e"}[seed % 3]);
    ASSERT_EQ(tables.size(), kFileCount);
    const fs::path& table = tables[seed % kFileCount];
    flip(table, static_cast<std::streamoff>(random() % (fs::file_size(table) / 2)));
    node.open();
    const BlockNumber unreadable = node.count_unreadable();
    ASSERT_GT(unreadable, 0);
    ASSERT_LE(unreadable, kBlocksPerFile);
    const auto files = node.chain.ledger->damaged_files();
    ASSERT_TRUE(can_patch(files, *node.chain.ledger->view()));

    BlockFetcher from_fork(sources_of({&forked, &node.chain}), {});
    ASSERT_FALSE(write_patch(node.place(), files, *node.chain.ledger->view(), from_fork));
    BlockFetcher fetcher(sources_of({&forked, &node.chain, &intact}), {});
    ASSERT_TRUE(write_patch(node.place(), files, *node.chain.ledger->view(), fetcher));
    EXPECT_EQ(fetcher.count(), unreadable);
    node.close();
    ASSERT_TRUE(apply_patch(node.place(), Log()));
    node.open();
    EXPECT_TRUE(block_rows_of(*node.chain.ledger) == block_rows_of(*intact.ledger));
    node.close();
    EXPECT_TRUE(kv::verify_rocksdb(node.place().folder));
  }
}

// A ledger without blocks, in a group of four, whose log has a view and a prepared proposal.
struct Voter : Node {
  Voter() {
    chain.ledger.reset();
    fs::remove_all(place().folder);
    for (std::uint64_t secret = 1; secret <= 3; ++secret)
      chain.genesis.config.sealers.push_back({KeyPair::from_secret(Suite::standard, U256(secret).to_be())->public_key});
    open();
    const Transaction tx = chain.transaction(1, 0);
    Proposal proposal{{.number = 1}, to_bytes(tx.identity)};
    kv::WriteBatch batch;
    chain.ledger->proposed().add(batch, proposal, std::array{&tx});
    proposal.payload.clear();
    batch.put(key_of(ledger::Tag::history, 1), {});  // It gives the database a file that no vote needs.
    chain.ledger->log().add(batch, {1, std::nullopt, tars::encode(ordering::Record(pbft::ViewRecord{0, 3, {}}))});
    chain.ledger->log().add(batch, {2, 1, tars::encode(ordering::Record(pbft::PreparedRecord{proposal, {}, {}}))});
    CHECK(chain.ledger->write(batch, true).has_value());
  }

  void repair() {
    auto damaged = open_damaged_ledger(place()).value();
    ASSERT_TRUE(rebuild(place(), [&] { return damaged.view; }, nullptr, {}));
    damaged = {};
    ASSERT_TRUE(finish_rebuild(place(), Log()));
    ASSERT_TRUE(install_fetched_store(place()));
    open();
  }
};

TEST(Rebuild, KeepsTheVotesOfADatabaseThatDoesNotOpen) {
  Voter node;
  const StoredRows before = block_rows_of(*node.chain.ledger);
  node.close();
  fs::resize_file(tables_of(node.place().folder, "90").at(0), 10);
  ASSERT_FALSE(kv::open_rocksdb(node.place().folder));
  node.repair();
  EXPECT_TRUE(block_rows_of(*node.chain.ledger) == before);
  EXPECT_TRUE(damaged_stores_of(node.place().folder).empty());
}

TEST(Rebuild, NeedsRoomForTheDatabaseAndItsArchive) {
  const Node node;
  const fs::path archive = node.folder.path() / "archive";
  std::ofstream(archive).put('a');
  EXPECT_TRUE(check_room(node.place(), archive));
  fs::resize_file(archive, 2 * fs::space(archive).capacity);  // The file is sparse.
  EXPECT_EQ(check_room(node.place(), archive).error().code, Code::io);
}

TEST(Rebuild, KeepsTheOldDatabaseAndStopsVotingIfAVoteIsUnreadable) {
  for (const char* family : {"default", "85", "8e"}) {
    Voter node;
    node.close();
    fs::remove(tables_of(node.place().folder, family).back());
    node.repair();
    const auto& records = node.chain.ledger->log().loaded();
    ASSERT_EQ(records.size(), 1U) << family;
    EXPECT_TRUE(std::holds_alternative<ordering::VotesLostRecord>(*tars::decode<ordering::Record>(records[0].record)));
    EXPECT_EQ(damaged_stores_of(node.place().folder).size(), 1U);
  }
}

}  // namespace
}  // namespace hanse::node::repair
