// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A database on TiKV that loses its journal or single regions, is read by a backup, or is copied.
#include "storage/kv/tikv/test_journal.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::kv::tikv {
namespace {

class TikvRecovery : public testing::Test {
 protected:
  static constexpr char kOwner[] = "owner";

  Result<std::unique_ptr<KvStore>> open(const std::shared_ptr<JournalDisk>& disk,
                                        const TikvOptions& options = {{0}, kOwner}) {
    return open_tuned(cluster_.address(), std::make_unique<TestJournal>(disk), options, tuning_);
  }
  void flushed(std::string_view key, std::optional<std::string_view> value) {
    ASSERT_TRUE(write_row(*store_, key, value));
    ASSERT_TRUE(flushes(*store_));
  }
  void reopen(const TikvOptions& options = {{0}, kOwner}) {
    store_.reset();
    store_ = opened(open(disk_, options));
  }
  void rebuild_journal() {
    disk_ = std::make_shared<JournalDisk>();
    TestJournal journal(disk_);
    ASSERT_TRUE(rebuild_tikv_journal(cluster_.address(), journal, kOwner));
    reopen();
  }
  // Runs a command of the mock on the region of a ledger key.
  void command_at(std::string_view verb, std::string_view key) {
    cluster_.command(fmt::format("{} {}{}", verb, to_hex(as_bytes(raw_.prefix())),
                                 to_hex(before_versions(Space::rows, as_bytes(key)))));
  }
  void expect_lost_data(std::string_view key) {
    const std::string text = text_at(*store_, key);
    EXPECT_TRUE(text.contains("a region has lost data")) << text;
    EXPECT_EQ(store_->broken().value_or(Error()).code, Code::corrupt);
  }

  Tuning tuning_ = kOnDemand;
  TestCluster cluster_{{"-region-rows", "1000000"}, 3};
  std::shared_ptr<JournalDisk> disk_ = std::make_shared<JournalDisk>();
  std::unique_ptr<KvStore> store_ = opened(open(disk_));
  Client raw_ = raw_client(cluster_.address(), *disk_);
};

TEST_F(TikvRecovery, AnEmptyRegionIsNoticedEvenAfterARestart) {
  command_at("split", "m");
  flushed("n", "1");
  flushed("a", "1");
  command_at("lose", "n");
  EXPECT_EQ(text_at(*store_, "a"), "1");
  expect_lost_data("n");
  reopen();
  expect_lost_data("other");
}

TEST_F(TikvRecovery, ARegionThatLostItsLastWriteIsNoticed) {
  command_at("split", "m");
  for (int i = 0; i < 20; ++i) flushed(fmt::format("n{}", i), "1");
  cluster_.command("checkpoint");
  flushed("n3", "2");
  command_at("rollback", "n");
  expect_lost_data("n3");
}

TEST_F(TikvRecovery, AFlushDoesNotHideALoss) {
  command_at("split", "m");
  flushed("n", "1");
  command_at("lose", "n");
  ASSERT_TRUE(write_row(*store_, "n", "2"));
  store_->settle();
  EXPECT_EQ(store_->broken().value_or(Error()).code, Code::corrupt);
}

TEST_F(TikvRecovery, NewLeadersAndCollectedVersionsAreNoLoss) {
  const auto dated = [](char number) { return "\x90k" + std::string(7, '\0') + number; };
  for (char round = 1; round <= 12; ++round) {
    store_->forget_below(static_cast<std::uint64_t>(round));
    flushed(dated(round), "1");
    flushed("a", round % 2 == 0 ? std::optional("1") : std::nullopt);
    cluster_.command("move-leaders");
    if (round % 4 == 0) reopen();
    ASSERT_EQ(text_at(*store_, dated(round)), "1");
  }
  EXPECT_EQ(text_at(*store_, dated(1)), "none");
}

TEST_F(TikvRecovery, AFailingSweepLeavesTheDatabaseReady) {
  command_at("split", "m");  // Store 0 keeps the region from "m" on.
  flushed("n", "1");
  auto snapshot = store_->snapshot();
  flushed("n", "2");
  snapshot.reset();
  TikvCluster impatient = cluster_.address();
  impatient.timeout = std::chrono::seconds(2);
  store_.reset();
  store_ = opened(try_open(impatient, disk_));
  cluster_.command("store 0 busy");
  flushed("a", "1");
  EXPECT_EQ(raw_rows(raw_, 'r').size(), 3u);
  EXPECT_FALSE(store_->away());
  cluster_.command("store 0 ok");
  flushed("a", "2");
  EXPECT_EQ(raw_rows(raw_, 'r').size(), 2u);
}

TEST_F(TikvRecovery, FlushedDataIsReadWithoutAJournal) {
  const auto read_flushed = [&] {
    std::optional<Bytes> value;
    EXPECT_TRUE(read_tikv(cluster_.address(), raw_.prefix(), [&](const Snapshot& snapshot) -> Result<void> {
      value = TRY(snapshot.get(as_bytes("a")));
      return {};
    }));
    return value;
  };
  flushed("a", "1");
  EXPECT_EQ(read_flushed(), to_bytes("1"));
  rebuild_journal();
  flushed("a", "2");
  EXPECT_EQ(read_flushed(), to_bytes("2"));
}

TEST_F(TikvRecovery, ARebuiltJournalResumesFromTheLastCompleteFlush) {
  flushed("a", "1");
  flushed("b", "1");
  const std::string complete = listing(*store_->snapshot());
  const std::array<NewVersion, 3> interrupted{{{{as_bytes("a"), as_bytes("lost")}, 3},
                                               {{as_bytes("b"), std::nullopt}, 3},
                                               {{as_bytes("c"), as_bytes("lost")}, 4}}};
  const auto early = std::span(interrupted).first(2), late = std::span(interrupted).last(1);
  ASSERT_TRUE(put_mark(raw_, Space::announced, 4) && put_versions(raw_, early));
  rebuild_journal();
  ASSERT_TRUE(put_versions(raw_, late));
  EXPECT_EQ(listing(*store_->snapshot()), complete);

  tuning_.grace = std::chrono::hours(1);
  reopen();
  flushed("d", "1");
  EXPECT_EQ(text_at(*store_, "a") + text_at(*store_, "b") + text_at(*store_, "c"), "11none");
  EXPECT_EQ(listing(*store_->snapshot(), {}, Bytes{'d'}), complete);

  tuning_.grace = {};
  rebuild_journal();
  flushed("d", "2");
  EXPECT_EQ(raw_rows(raw_, 'r').size(), 3u);
  EXPECT_EQ(listing(*store_->snapshot(), {}, Bytes{'d'}), complete);
}

TEST_F(TikvRecovery, ARebuildStopsTheProcessThatStillHasTheOldJournal) {
  flushed("a", "1");
  const auto old_disk = disk_;
  const auto old = std::move(store_);
  rebuild_journal();
  ASSERT_TRUE(write_row(*old, "a", "2"));
  old->settle();
  EXPECT_TRUE(old->broken().value_or(Error()).text.contains("taken over"));
  EXPECT_EQ(text_at(*store_, "a"), "1");
  EXPECT_TRUE(open(old_disk->copy()).error().text.contains("the journal is older"));
}

TEST_F(TikvRecovery, AnEmptyJournalStartsOnlyAsPlanned) {
  flushed("a", "1");
  store_.reset();
  const auto unplanned = open(std::make_shared<JournalDisk>());
  ASSERT_FALSE(unplanned);
  EXPECT_TRUE(unplanned.error().text.contains("rebuild-journal"));
  for (const auto& [start, value] : {std::pair(TikvStart::rebuild, "1"), std::pair(TikvStart::new_database, "none")}) {
    const std::uint64_t put_count = cluster_.count("put");
    TestJournal journal(disk_ = std::make_shared<JournalDisk>());
    ASSERT_TRUE(plan_tikv_start(journal, start) && write_row(journal, "\x8d-record", "kept"));
    EXPECT_EQ(cluster_.count("put"), put_count);
    reopen();
    EXPECT_EQ(text_at(*store_, "a"), value);
    EXPECT_EQ(text_at(*store_, "\x8d-record"), "kept");
  }
}

TEST_F(TikvRecovery, AnUnfinishedDatabaseIsNeverRebuiltButCanBeDeleted) {
  flushed("a", "1");
  const std::uint64_t entry_count = cluster_.count("entries");
  const auto other_disk = std::make_shared<JournalDisk>();
  TestJournal other(other_disk);
  ASSERT_TRUE(begin_tikv_database(cluster_.address(), other, kOwner));
  {
    const auto unfinished = opened(open(other_disk, {}));
    ASSERT_TRUE(write_row(*unfinished, "a", "other") && flushes(*unfinished));
  }
  const auto databases = tikv_databases(cluster_.address(), kOwner).value();
  ASSERT_EQ(databases.size(), 2u);
  EXPECT_FALSE(databases.front().is_current);
  EXPECT_EQ(databases.back().prefix, raw_.prefix());
  ASSERT_TRUE(delete_tikv_database(cluster_.address(), kOwner, databases.front().prefix));
  EXPECT_EQ(cluster_.count("entries"), entry_count);
  EXPECT_EQ(delete_tikv_database(cluster_.address(), "another", raw_.prefix()).error().code, Code::not_found);
}

TEST_F(TikvRecovery, AHoldLetsAnotherProcessReadAnOldVersion) {
  flushed("a", "1");
  const auto outdated = disk_->copy();
  flushed("c", "1");
  std::optional hold = TikvHold::place(cluster_.address(), raw_.prefix()).value();
  ASSERT_TRUE(write_row(*store_, "b", "unflushed"));
  const auto copy = disk_->copy();
  flushed("a", "2");
  flushed("a", "3");
  const TikvOptions held{.memory = {0}, .is_reader = true, .held_at = hold->announced()};
  EXPECT_TRUE(open(outdated, held).error().text.contains("the journal is older"));
  const auto reader = opened(open(copy, held));
  EXPECT_EQ(text_at(*reader, "a") + text_at(*reader, "b"), "1unflushed");
  EXPECT_TRUE(hold->check());
  hold.reset();
  flushed("a", "4");
  EXPECT_EQ(raw_rows(raw_, 'r').size(), 3u);
}

TEST_F(TikvRecovery, AnAbandonedHoldExpires) {
  tuning_.hold_expiry = {};
  reopen();
  const RawRow abandoned{{kHoldsSpace, 1}, {1}};
  ASSERT_TRUE(raw_.put({&abandoned, 1}));
  for (const char* value : {"1", "2", "3"}) flushed("a", value);
  EXPECT_TRUE(raw_rows(raw_, kHoldsSpace).empty());
  EXPECT_EQ(raw_rows(raw_, 'r').size(), 1u);
}

TEST_F(TikvRecovery, AnErasedRangeLeavesNothingAndIsNoLoss) {
  flushed("\x85-1", std::string(kPieceBytes + 1, 'v'));
  flushed("\x85-2", "1");
  ASSERT_TRUE(write_row(*store_, "\x85-0", "unflushed"));
  store_.reset();
  const KeyRange range{{0x85}, to_bytes("\x85-2")};
  ASSERT_TRUE(erase_tikv_ranges(cluster_.address(), std::make_unique<TestJournal>(disk_), {&range, 1}));
  reopen();
  EXPECT_EQ(text_at(*store_, "\x85-1") + text_at(*store_, "\x85-2"), "none1");
  EXPECT_EQ(raw_rows(raw_, 'r').size() + raw_rows(raw_, kPiecesSpace).size(), 1u);
}

TEST_F(TikvRecovery, TheKeyFilterAnswersForAbsentKeysOnly) {
  flushed("before", "1");
  reopen({.memory = {1u << 16}, .filters_keys = true});
  int number = 0;
  ASSERT_TRUE(eventually([&] {
    const std::uint64_t scan_count = cluster_.count("scan");
    return text_at(*store_, fmt::format("\x84-{}", ++number)) == "none" && cluster_.count("scan") == scan_count;
  }));
  flushed("\x84-after", "1");
  EXPECT_EQ(text_at(*store_, "before") + text_at(*store_, "\x84-after"), "11");
  cluster_.kill();
  EXPECT_EQ(text_at(*store_, "absent"), "none");
}

TEST_F(TikvRecovery, ACopyWaitsForTheFlushAndKeepsEveryEntry) {
  const auto source = open_memory();
  for (int i = 0; i < 40; ++i) ASSERT_TRUE(write_row(*source, fmt::format("{}", i), std::string(100'000, 'v')));
  ASSERT_TRUE(write_row(*source, "\x8d-vote", "yes") && write_row(*source, "\xff-mark", "of this copy"));
  reopen({.memory = {0, 1u << 20}});
  const auto there = copy_store(*source->snapshot(), *store_);
  ASSERT_TRUE(there) << there.error().text;
  EXPECT_EQ(there->entry_count, 41u);
  const auto back = open_memory();
  EXPECT_EQ(copy_store(*store_->snapshot(), *back).value(), *there);
  EXPECT_EQ(listing(*back->snapshot()), listing(*source->snapshot()));
  ASSERT_TRUE(write_row(*back, "extra", "1"));
  EXPECT_EQ(copy_store(*source->snapshot(), *back).error().code, Code::corrupt);
}

TEST(SharedCluster, ANewDatabaseIsRefusedWhereTidbUsesApiV1) {
  const TestCluster cluster({"-tidb"});
  const auto store = open_tikv(cluster.address(), open_memory());
  ASSERT_FALSE(store);
  EXPECT_EQ(store.error().code, Code::bad_config);
  EXPECT_TRUE(store.error().text.contains("TiDB uses this cluster"));
}

}  // namespace
}  // namespace hanse::kv::tikv
