// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/archive/archiver.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "base/temporary_folder.hpp"
#include "node/archive/exporter_holds.hpp"
#include "node/archive/make.hpp"
#include "node/archive/restore.hpp"
#include "node/archive/running_group.hpp"
#include "node/queries/test_chain.hpp"
#include "storage/kv/discard_mark.hpp"
#include "storage/ledger/log_index.hpp"

namespace hanse::node::archive {
namespace {

namespace fs = std::filesystem;
using StoredRows = std::map<Bytes, Bytes>;

constexpr BlockNumber kKept = 257, kDue = 140, kAwaited = kKept / 4;

template <class T>
std::string error_of(const Result<T>& result) {
  return result ? "no error" : result.error().text;
}

StoredRows rows_in(const ledger::Ledger& ledger) {
  StoredRows rows;
  const auto add = [&](BytesView key, BytesView value) { return rows.emplace(to_bytes(key), to_bytes(value)).second; };
  CHECK(ledger.written()->scan({}, Bytes{0xff}, add).has_value());
  return rows;
}

const TestChain& whole_chain() {
  static const TestChain chain = [] {
    TestChain made;
    made.genesis.config.block_limit_span = 10;
    made.genesis.config.features.set(Feature::raft);
    made.open(kv::open_memory());
    for (BlockNumber number = 1; number <= kKept + kDue; ++number) made.append(1);
    return made;
  }();
  return chain;
}

TEST(Backfill, FetchesImportedBlocksFromAMember) {
  TestChain member, joined;
  for (TestChain* chain : {&member, &joined}) {
    chain->import_history(9);
    chain->append(1);
  }
  kv::WriteBatch forgotten;
  for (const auto& [key, value] : rows_in(*joined.ledger))
    for (const auto tag : {ledger::Tag::header, ledger::Tag::body, ledger::Tag::receipt, ledger::Tag::proposal})
      if (key[0] == std::to_underlying(tag) && ledger::number_in(key) < 10) forgotten.erase(key);
  put_first_whole(forgotten, 12);
  ASSERT_TRUE(joined.ledger->write(forgotten, false));
  joined.crash();
  const auto write = [&](const kv::WriteBatch& batch, std::optional<BlockNumber>, const std::stop_token&) {
    return joined.ledger->write(batch, false);
  };
  const auto request = [&](BlockNumber last, const std::stop_token&) {
    return serve_old_blocks(*member.ledger->view(), encode_old_blocks_request(last));
  };
  EXPECT_EQ(error_of(RunningGroup(*joined.ledger, joined.genesis, "", {write, request, {}}).backfill("", {})),
            "no error");
  EXPECT_TRUE(rows_in(*joined.ledger) == rows_in(*member.ledger));
}

// A copy of whole_chain(), whose database drops the entries that a mark covers after every write.
struct RetainingNode {
  RetainingNode() { restart(rows_in(*whole_chain().ledger)); }

  void restart(const StoredRows& rows) {
    kv::WriteBatch batch;
    for (const auto& [key, value] : rows) batch.put(key, value);
    auto store = kv::open_memory();
    CHECK(store->write(batch, false).has_value());
    chain = ledger::Ledger::open(std::move(store), whole_chain().genesis, ledger::kWholeHistory).value();
  }

  void drop_marked() const {
    const auto rows = chain->written();
    kv::WriteBatch batch;
    for (const ledger::Tag tag : kArchivedTags) {
      const auto mark = rows->get(kv::discard_mark_key(std::to_underlying(tag))).value();
      const auto erase = [&](BytesView key, BytesView) {
        batch.erase(key);
        return true;
      };
      if (mark) CHECK(rows->scan(key_of(tag), key_of(tag, read_be<BlockNumber>(mark->data() + 8)), erase).has_value());
    }
    CHECK(chain->write(batch, false).has_value());
  }

  // A kill is an error at one of two points: just before a write, or just after it.
  Result<void> write(const kv::WriteBatch& batch, std::optional<BlockNumber> first_whole) {
    if (points_left-- == 0) return fail(Code::io, "killed");
    TRY(chain->write(batch, false));
    drop_marked();
    if (first_whole) chain->set_first_whole(*first_whole);
    chain->publish();
    if (points_left-- == 0) return fail(Code::io, "killed");
    return {};
  }

  // Runs an archiver until it has nothing to do.
  Result<void> run(const ArchiveConfig& config) {
    const auto request = [&](BlockNumber last, const std::stop_token&) -> Result<Bytes> {
      Bytes response = TRY(serve_old_blocks(*whole_chain().ledger->view(), encode_old_blocks_request(last)));
      if (change_response) change_response(response);
      return response;
    };
    RunningGroup group(*chain, whole_chain().genesis, "",
                       {[&](const kv::WriteBatch& batch, std::optional<BlockNumber> first_whole,
                            const std::stop_token&) { return write(batch, first_whole); },
                        request, [&] { return holds; }},
                       config.keep_s);
    Archiver archiver({config, "", metrics, {}}, "group", "group0", group);
    while (TRY(archiver.step())) continue;
    return {};
  }
  Result<void> prune() { return run({.directory = folder.path(), .keep_blocks = 1}); }
  Result<void> prune_in_two_files() {
    holds = {{1 + kAwaited, "a reader"}};
    TRY(prune());
    holds = {};
    return prune();
  }
  Result<void> backfill(const std::string& directory) { return run({.directory = directory, .backfill = true}); }

  BlockNumber first() const { return first_whole_of(*chain->view()); }
  std::string files() const { return folder.path() / "group/group0"; }

  // Every block is complete in the ledger or in the archive.
  void expect_nothing_lost() const {
    for (BlockNumber number = first(); number <= kDue + 1; ++number) {
      ASSERT_EQ(chain->view()->transactions(number).value().size(), 3u) << number;
      ASSERT_EQ(chain->view()->receipts(number).value().size(), 3u) << number;
    }
    if (first() == 1) return;
    const Summary archived = check_archive(Origin(whole_chain().genesis), files()).value();
    EXPECT_EQ(archived.first, 1);
    EXPECT_GE(archived.last, first() - 1);
  }

  TemporaryFolder folder{"retention"};
  Registry metrics;
  std::unique_ptr<ledger::Ledger> chain;
  std::vector<Hold> holds;
  std::function<void(Bytes&)> change_response;
  int points_left = -1;
};

TEST(Archiver, KeepsWhatARestartNeedsWhateverTheSetting) {
  RetainingNode node;
  ASSERT_EQ(error_of(node.prune()), "no error");
  EXPECT_EQ(node.first(), kDue + 1);
  EXPECT_TRUE(node.metrics.render().contains(R"(hanse_archive_first_block{ledger="group0",role="group"} 141)"));
  node.expect_nothing_lost();
}

TEST(Archiver, KeepsTheBlocksOfThePeriod) {
  RetainingNode node;  // Its blocks are a millisecond apart.
  ASSERT_EQ(error_of(node.run({.directory = node.folder.path(), .keep_blocks = 1, .keep_s = 1})), "no error");
  EXPECT_EQ(node.first(), 1);
}

TEST(Archiver, LosesNothingWhenKilledAtAnyPoint) {
  const StoredRows whole = rows_in(*whole_chain().ledger);
  int point = 0;
  for (bool is_killed = true; is_killed; ++point) {
    SCOPED_TRACE(point);
    RetainingNode node;
    node.points_left = point;
    auto done = node.prune_in_two_files();
    if (done) done = node.backfill(node.folder.path());
    is_killed = !done;
    ASSERT_EQ(error_of(done), is_killed ? "killed" : "no error");
    node.restart(rows_in(*node.chain));
    node.expect_nothing_lost();

    node.points_left = -1;
    std::ofstream(node.files() + "/unfinished") << "what a kill in the middle of a file leaves";
    ASSERT_EQ(error_of(node.prune()), "no error");
    node.expect_nothing_lost();
    ASSERT_EQ(error_of(node.backfill(node.folder.path())), "no error");
    ASSERT_TRUE(rows_in(*node.chain) == whole);
  }
  EXPECT_GT(point, 10);
}

TEST(Archiver, RemovesNothingIfAnExistingFileIsDamaged) {
  RetainingNode node;
  node.points_left = 0;
  ASSERT_EQ(error_of(node.prune()), "killed");
  const std::string file = list_files(node.files()).value().at(0).path;
  fs::resize_file(file, fs::file_size(file) - 1);
  EXPECT_TRUE(error_of(node.prune()).contains("truncated"));
  EXPECT_EQ(node.first(), 1);
}

TEST(Archiver, StopsAtTheOldestReader) {
  RetainingNode node;
  node.holds = {{100, "the index"}, {70, "a member"}};
  ASSERT_TRUE(node.prune());
  EXPECT_EQ(node.first(), 70);
}

TEST(Archiver, RejectsAMissingDirectoryAndAGapUntilTheOperatorAcceptsIt) {
  RetainingNode node;
  EXPECT_TRUE(error_of(node.run({.directory = node.files(), .keep_blocks = 1})).contains("is not a directory"));
  node.holds = {{70, "a member"}};
  ASSERT_TRUE(node.prune());
  node.holds = {};
  fs::remove_all(node.files());  // This is what a standby with its own directory sees.
  EXPECT_TRUE(error_of(node.prune()).contains("has no file with block 69"));
  EXPECT_EQ(node.first(), 70);
  std::ofstream(node.files() + "/accept-gap").flush();
  ASSERT_TRUE(node.prune());
  EXPECT_EQ(node.first(), kDue + 1);
  EXPECT_FALSE(fs::exists(node.files() + "/accept-gap"));
}

TEST(Archiver, BackfillsFromAMemberOnlyWhatMatchesItsOwnHeaders) {
  RetainingNode node;
  ASSERT_TRUE(node.prune());
  const TestChain& whole = whole_chain();
  const auto flip = [](BytesView part) {
    return [part = to_bytes(part)](Bytes& response) { std::ranges::search(response, part).front() ^= 1; };
  };
  node.change_response = flip(whole.transaction(5, 0).encoded);
  EXPECT_TRUE(error_of(node.backfill("")).contains("block 5 has a"));
  node.change_response = flip(whole.ledger->view()->certificate(9).value().signatures.at(0).signature);
  EXPECT_TRUE(error_of(node.backfill("")).contains("wrong header or certificate for block 9"));
  node.change_response = [&](Bytes& response) {
    response = serve_old_blocks(*whole.ledger->view(), encode_old_blocks_request(kDue - 1)).value();
  };
  EXPECT_TRUE(error_of(node.backfill("")).contains("wrong header or certificate for block 140"));
  EXPECT_EQ(node.first(), kDue + 1);
  node.change_response = {};
  ASSERT_EQ(error_of(node.backfill("")), "no error");
  EXPECT_TRUE(rows_in(*node.chain) == rows_in(*whole.ledger));
}

TEST(Archiver, TheLogIndexSkipsBlocksThatWereArchivedAfterItCountedThem) {
  RetainingNode node;
  ledger::LogIndexer indexer(40);
  const auto unpruned = node.chain->view();
  ASSERT_TRUE(indexer.next(*unpruned).value());
  ASSERT_TRUE(node.prune());
  ASSERT_TRUE(node.chain->write(indexer.next(*node.chain->view()).value().value(), false));
  EXPECT_EQ(ledger::log_sections(*node.chain->written(), 0, 1'000).value().at(0).first, kDue + 1);
}

TEST(Archiver, AnExporterHoldsAllBlocksUnlessItsStatusSaysOtherwise) {
  const std::pair<const char*, BlockNumber> cases[] = {{R"({"ledger":"group0","exported_block":7})", 7},
                                                       {R"({"ledger":"group1","exported_block":7})", -1},
                                                       {R"({"ledger":"group0","exported_block":null})", 0},
                                                       {R"({"ledger":"","exported_block":null})", 0},
                                                       {"[7]", 0},
                                                       {"<html>", 0}};
  for (const auto& [page, first] : cases)
    EXPECT_EQ(hold_in_status("host:1", page, "group0").value_or(Hold{-1, ""}).first, first) << page;
}

}  // namespace
}  // namespace hanse::node::archive
