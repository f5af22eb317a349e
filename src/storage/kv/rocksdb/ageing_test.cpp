// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What happens to a store only after months, many restarts or during a long compaction.
#include <gtest/gtest.h>

#include <future>

#include "os/poll_until.hpp"
#include "storage/kv/rocksdb/held_compactions.hpp"
#include "storage/kv/rocksdb/table_merger.hpp"

namespace hanse::kv {
namespace {

class LaterEnv final : public rocksdb::EnvWrapper {
 public:
  explicit LaterEnv(rocksdb::Env& below) : EnvWrapper(&below) {
    file_system_ = below.GetFileSystem();
    system_clock_ = std::make_shared<LaterClock>(below.GetSystemClock(), days);
  }
  std::atomic<std::int64_t> days = 0;

 private:
  struct LaterClock final : rocksdb::SystemClockWrapper {
    LaterClock(const std::shared_ptr<SystemClock>& below, const std::atomic<std::int64_t>& later)
        : SystemClockWrapper(below), days(later) {}
    const char* Name() const override { return "LaterClock"; }
    rocksdb::Status GetCurrentTime(std::int64_t* seconds) override {
      rocksdb::Status status = SystemClockWrapper::GetCurrentTime(seconds);
      *seconds += days * 86'400;
      return status;
    }
    const std::atomic<std::int64_t>& days;
  };
};

struct AnAgeingStore : testing::Test {
  AnAgeingStore() {
    held.hold_own_work();
    reopen();
  }

  static Bytes key_at(std::uint8_t tag, std::uint64_t number) {
    Bytes key{tag, 0};
    append_be(key, number);
    return key;
  }
  void write(std::uint8_t tag, std::uint64_t number, std::size_t size = 8) {
    Bytes value(size);
    for (std::uint8_t& byte : value) byte = static_cast<std::uint8_t>(prng.next());
    WriteBatch batch;
    batch.put(key_at(tag, number), value);
    ASSERT_TRUE(store->write(batch, true));
  }
  bool has(std::uint8_t tag, std::uint64_t number) const { return store->get(key_at(tag, number)).value().has_value(); }
  // Opening writes the log's rows to one new table per family.
  void reopen() {
    store.reset();
    store = open_rocksdb_on(env, "/data").value();
  }
  void compact() {
    for (int round = 0; round < 4; ++round) held.run_own_work();
  }
  std::set<std::string> files(std::string_view extension) const {
    std::vector<std::string> names;
    EXPECT_TRUE(disk->GetChildren("/data", {}, &names, nullptr).ok());
    std::erase_if(names, [&](const std::string& name) { return !name.ends_with(extension); });
    return {names.begin(), names.end()};
  }

  std::shared_ptr<FailingDisk> disk = std::make_shared<FailingDisk>();
  FailingEnv held{disk};
  LaterEnv env{held};
  Prng prng{1};
  std::unique_ptr<KvStore> store;
};

TEST_F(AnAgeingStore, RewritesNoTableBecauseOfItsAge) {
  for (const std::uint8_t tag : {0x61, 0x84, 0x85, 0x86, 0x8e, 0x8f, 0x90, 0x96}) write(tag, 10);
  reopen();
  const auto tables = files(".sst");
  ASSERT_EQ(tables.size(), 8u);
  env.days = 400;
  reopen();
  for (std::uint64_t block = 0; block < 20; ++block) store->forget_below(block == 0 ? 1 : 5);  // All history is kept.
  write(0x61, 11);
  compact();
  EXPECT_EQ(files(".sst"), tables);
}

TEST_F(AnAgeingStore, DropsForgottenHistoryAfterAMonth) {
  write(0x90, 10);
  write(0x90, 30);
  reopen();
  env.days = 31;
  for (std::uint64_t block = 1; block < 20; ++block) store->forget_below(block);
  write(0x61, 0);
  compact();
  EXPECT_FALSE(has(0x90, 10));
  EXPECT_TRUE(has(0x90, 30));
}

TEST_F(AnAgeingStore, RewritesHistoryAndTheHashIndexOnlyAFewTimes) {
  constexpr std::uint64_t kFlushCount = 300, kRowBytes = 10'000;
  std::map<std::string, std::uint64_t> sizes;
  const auto note_sizes = [&] {
    for (const std::string& name : files(".sst"))
      EXPECT_TRUE(disk->GetFileSize("/data/" + name, {}, &sizes[name], nullptr).ok());
  };
  for (std::uint64_t flush = 0; flush < kFlushCount; ++flush) {
    for (const std::uint8_t tag : {0x84, 0x90})
      for (const std::uint64_t number : {flush, 2 * kFlushCount - flush})
        write(tag, number, kRowBytes);  // They overlap.
    compact();
    note_sizes();
    reopen();
    note_sizes();
  }
  std::uint64_t written = 0;
  for (const auto& [name, size] : sizes) written += size;
  EXPECT_LT(written / (4 * kFlushCount * kRowBytes), 5u);
}

TEST_F(AnAgeingStore, MergesLargeHistoryTablesOnlyOnceTheyAreRead) {
  constexpr std::uint64_t kTableCount = 14;
  for (std::uint64_t table = 0; table < kTableCount; ++table) {
    write(0x90, table, 1'100'000);
    write(0x90, 100 - table);  // The tables overlap.
    reopen();
    compact();
  }
  const auto read_and_write = [&](int read_count) {
    for (int read = 0; read < read_count; ++read)
      ASSERT_TRUE(store->snapshot()->scan(key_at(0x90, 50), key_at(0x90, 60), [](auto, auto) { return false; }));
    write(0x61, 0);
    compact();
  };
  read_and_write(900);
  EXPECT_GE(files(".sst").size(), kTableCount);
  read_and_write(100);
  EXPECT_LT(files(".sst").size(), 4u);
}

TEST_F(AnAgeingStore, MergesSmallHistoryTablesThatNobodyReads) {
  for (std::uint64_t table = 0; table < 40; ++table) {
    write(0x90, table);
    write(0x90, 100 - table);
    compact();
    reopen();
  }
  EXPECT_LT(files(".sst").size(), 16u);
}

TEST_F(AnAgeingStore, ScansTheVersionsOfAKeyAcrossTablesOfAnyDates) {
  constexpr std::uint64_t kDateCount = 200;
  std::set<std::uint64_t> dates;
  for (std::uint64_t step = 0; step < kDateCount; step += 1 + prng.below(4)) {
    const std::uint64_t date = prng.chance(1, 5) ? prng.below(kDateCount) : step;
    if (dates.erase(date) > 0) {
      WriteBatch batch;
      batch.erase(key_at(0x90, date));
      ASSERT_TRUE(store->write(batch, true));
    } else {
      write(0x90, *dates.insert(date).first);
    }
    if (prng.chance(1, 2)) reopen();
    compact();
    for (std::uint64_t from = 0; from < kDateCount; ++from) {
      const std::uint64_t end = from + 1 + prng.below(kDateCount), count_max = 1 + prng.below(20);
      std::vector<Bytes> found, expected;
      ASSERT_TRUE(store->snapshot()->scan(key_at(0x90, from), key_at(0x90, end), [&](BytesView key, BytesView) {
        found.push_back(to_bytes(key));
        return found.size() < count_max;
      }));
      for (const std::uint64_t kept : dates)
        if (kept >= from && kept < end && expected.size() < count_max) expected.push_back(key_at(0x90, kept));
      ASSERT_EQ(found, expected) << from;
    }
  }
  EXPECT_GT(files(".sst").size(), 1u);
}

TEST_F(AnAgeingStore, RewritesOnlyTheTablesAroundACompetingProposal) {
  std::set<std::string> oldest;
  for (std::uint64_t number = 0; number < 15; ++number) {
    if (number == 7) oldest = files(".sst");
    if (number == 8) write(0x85, 7);
    write(0x85, number, number < 8 ? 1'100'000 : 1'400'000);  // The later tables outgrow the first eight.
    reopen();
    compact();
  }
  ASSERT_GE(oldest.size(), 7u);
  EXPECT_TRUE(std::ranges::includes(files(".sst"), oldest));
  EXPECT_EQ(store->get(key_at(0x85, 7))->value().size(), 8u);
  EXPECT_GT(store->disk_room()->needed_bytes, kSpareBytes + 2'000'000);
}

TEST_F(AnAgeingStore, JoinsSmallTables) {
  for (std::uint64_t number = 0; number < 40; ++number) {
    write(0x85, number);
    reopen();
    compact();
  }
  EXPECT_LT(files(".sst").size(), 16u);
  for (std::uint64_t number = 0; number < 40; ++number) EXPECT_TRUE(has(0x85, number)) << number;
}

TEST_F(AnAgeingStore, KeepsNoLogOfAnIdleRun) {
  for (int run = 0; run < 5; ++run) reopen();
  EXPECT_EQ(files(".log").size(), 1u);
}

TEST_F(AnAgeingStore, LosesNothingIfTheDiskRefusesPartOfAMerge) {
  std::uint64_t count = 0, operation = 1;
  for (bool is_reached = true; is_reached; ++operation) {
    SCOPED_TRACE(operation);
    for (int table = 0; table < 8; ++table) {
      write(0x85, count++);
      reopen();
    }
    const std::uint64_t refused = disk->operations() + operation;
    disk->refuse_at(refused, rocksdb::IOStatus::IOError("while writing", "Input/output error"));
    held.run_own_work();
    is_reached = disk->operations() >= refused;
    disk->refuse_at(0, {});
    reopen();
    compact();
    for (std::uint64_t number = 0; number < count; ++number) ASSERT_TRUE(has(0x85, number)) << number;
  }
  EXPECT_GT(operation, 6u);
  EXPECT_LT(files(".sst").size(), 16u);
}

TEST(MergePlan, ReportsAnOverlapThatIsTooWideToMerge) {
  const auto table = [](const char* first, const char* last, std::uint64_t mib) {
    rocksdb::SstFileMetaData file;
    file.name = file.smallestkey = first;
    file.largestkey = last;
    file.size = mib << 20;
    return file;
  };
  const auto plan_with = [&](const char* first, const char* last) {
    rocksdb::ColumnFamilyMetaData family;
    family.levels.emplace_back(0, 0, std::vector{table(first, last, 2)});
    family.levels.emplace_back(6, 0, std::vector{table("a", "c", 200), table("d", "f", 200)});
    return plan_merge(family);
  };
  EXPECT_TRUE(plan_with("g", "h").tables.empty());
  EXPECT_EQ(plan_with("f", "h").tables, (std::vector<std::string>{"d", "f"}));
  EXPECT_FALSE(plan_with("f", "h").has_wide_overlap);
  EXPECT_TRUE(plan_with("b", "h").has_wide_overlap);
}

TEST(CompactionRoom, CountsTheCompactionsOfAllStores) {
  const auto disk = std::make_shared<FailingDisk>();
  disk->free_bytes = kSpareBytes + 150;
  CompactionRoom first(disk), second(disk);
  const auto starts = [](CompactionRoom& room) {
    std::unique_ptr<rocksdb::FSWritableFile> file;
    room.begin("84", 100);
    return room.NewWritableFile("/data/1.sst", {}, &file, nullptr).ok();
  };
  const auto second_starts = [&] {
    return std::async(std::launch::async,
                      [&] {
                        const bool has_started = starts(second);
                        second.end();
                        return has_started;
                      })
        .get();
  };
  EXPECT_TRUE(starts(first));
  EXPECT_FALSE(second_starts());
  first.end();
  EXPECT_TRUE(second_starts());
}

TEST(AHeldCompaction, StopsNoOtherFamilyOrStore) {
  HeldCompactions first, second;
  const auto held_store = first.open_store(), other_store = second.open_store();
  first.hold(1);
  HeldCompactions::add_tables(*held_store, 0x84, 8);
  EXPECT_TRUE(first.wait_until_held());
  const auto writing = std::async(std::launch::async, [&] {
    HeldCompactions::add_tables(*held_store, 0x61, 40);
    HeldCompactions::add_tables(*other_store, 0x61, 40);
  });
  EXPECT_EQ(writing.wait_for(std::chrono::seconds(60)), std::future_status::ready);
  // RocksDB deletes no file that is newer than a running compaction, so only the other store's files can be counted.
  EXPECT_TRUE(poll_until(std::chrono::seconds(60), [&] { return second.table_count() < 12; }));
  EXPECT_TRUE(poll_until(std::chrono::seconds(60), [&] { return first.compaction_file_count() > 1; }));
  first.release();
}

}  // namespace
}  // namespace hanse::kv
