// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/ordered_logs.hpp"

#include <gtest/gtest.h>
#include <rocksdb/db.h>

#include <thread>

#include "storage/kv/rocksdb/failing_disk.hpp"
#include "storage/kv/rocksdb/rocks_store.hpp"
#include "storage/kv/rocksdb/warnings.hpp"

namespace hanse::kv {
namespace {

constexpr std::uint8_t kRows = 6;

Bytes key(std::uint8_t number) { return {0x61, number}; }

std::vector<std::string> logs_in(const std::map<std::string, std::string>& files) {
  std::vector<std::string> logs;
  for (const auto& [name, data] : files)
    if (name.ends_with(".log") && !data.empty()) logs.push_back(name);
  return logs;
}

// What stands in logs alone, of which there are several: RocksDB's own work waits.
std::map<std::string, std::string> logs_of_ours() {
  const auto disk = std::make_shared<FailingDisk>();
  FailingEnv env(disk);
  env.hold_own_work();
  const auto store = open_rocksdb_on(env, "/data", {8u << 20, 1u << 20});
  // Each log has its own write buffers, and RocksDB stops writes once four of them wait for a flush.
  for (std::uint8_t number = 0; number < kRows && logs_in(disk->files()).size() < 3; ++number) {
    WriteBatch batch;
    batch.put(key(number), Bytes(300'000, number));
    EXPECT_TRUE((*store)->write(batch, true));
  }
  return disk->files();
}

// The same without marks, as release 44a8218 wrote it.
std::map<std::string, std::string> logs_of_old() {
  const auto disk = std::make_shared<FailingDisk>();
  FailingEnv env(disk);
  env.hold_own_work();
  rocksdb::Options options;
  options.create_if_missing = true;
  options.env = &env;
  options.info_log = std::make_shared<Warnings>();
  options.write_buffer_size = 64u << 10;
  options.max_write_buffer_number = 2 * kRows;
  rocksdb::DB* opened = nullptr;
  const auto status = rocksdb::DB::Open(options, "/data", &opened);
  EXPECT_TRUE(status.ok()) << status.ToString();
  const std::unique_ptr<rocksdb::DB> db(opened);
  for (std::uint8_t number = 0; number < kRows; ++number)
    EXPECT_TRUE(db->Put({}, std::string(as_text(key(number))), std::string(100'000, 'x')).ok());
  return disk->files();
}

TEST(OrderedLogs, ALogThatTheDiskLostIsDamage) {
  auto files = logs_of_ours();
  const std::vector<std::string> logs = logs_in(files);
  ASSERT_GE(logs.size(), 3u);
  files.erase(logs[1]);
  const auto disk = std::make_shared<FailingDisk>();
  for (const auto& [name, data] : files) disk->put(name, data);
  FailingEnv env(disk);
  const auto store = open_rocksdb_on(env, "/data");
  ASSERT_FALSE(store);
  EXPECT_EQ(store.error().code, Code::corrupt);
  EXPECT_NE(store.error().text.find(logs[2]), std::string::npos) << store.error().text;
}

TEST(OrderedLogs, AStoreOfTheFirstReleaseEndsWhereAPowerCutLeftAGap) {
  auto files = logs_of_old();
  const std::vector<std::string> logs = logs_in(files);
  ASSERT_GE(logs.size(), 4u);
  files.erase(logs[2]);
  const auto disk = std::make_shared<FailingDisk>();
  for (const auto& [name, data] : files) disk->put(name, data);
  FailingEnv env(disk);
  for (int opening = 0; opening < 2; ++opening) {
    const auto store = open_rocksdb_on(env, "/data");
    ASSERT_TRUE(store) << store.error().text;
    std::string there;
    for (std::uint8_t number = 0; number < kRows; ++number)
      there += (*store)->get(key(number))->has_value() ? 'x' : '.';
    EXPECT_EQ(there, "xx....");
  }
}

// What is written while a sync is under way belongs to the next one. The disk refuses one operation in each round, and
// what a sync said before the power failed is there.
TEST(OrderedLogs, OneThreadWritesWhileAnotherSyncs) {
  constexpr std::uint8_t kMost = 60;  // with RocksDB's own work held there is room for no more
  Prng prng(1);
  int refused = 0;
  // A busy machine fits fewer syncs into a round, and reaches fewer of the refused operations.
  for (std::uint64_t round = 0; round < 150 || (refused <= 50 && round < 600); ++round) {
    const auto disk = std::make_shared<FailingDisk>();
    FailingEnv env(disk);
    env.hold_own_work();
    std::atomic<std::uint8_t> written = 0, synced = 0;
    {
      const auto store = open_rocksdb_on(env, "/data", {8u << 20, 1u << 20});
      ASSERT_TRUE(store) << store.error().text;
      if (round % 3 != 0)
        disk->refuse_at(disk->operations() + round % 150, rocksdb::IOStatus::IOError("Input/output error"));
      std::atomic<bool> is_over = false;
      std::thread syncs([&] {
        for (bool last = false; !last;) {
          last = is_over;
          const std::uint8_t now = written;
          if (!(*store)->write({}, true)) break;
          synced = now;
        }
      });
      for (std::uint8_t number = 0; number < kMost; ++number) {
        WriteBatch batch;
        batch.put(key(number), Bytes(20'000, number));
        if (!(*store)->write(batch, false)) break;
        written = number + 1;
      }
      is_over = true;
      syncs.join();
      refused += written < kMost || synced < kMost;
      disk->fail_at(disk->operations() + 1);
    }
    disk->restart(Loss::unsynced, prng);
    const auto store = open_rocksdb_on(env, "/data");
    ASSERT_TRUE(store) << "round " << round << ": " << store.error().text;
    for (std::uint8_t number = 0; number < synced; ++number)
      ASSERT_TRUE((*store)->get(key(number))->has_value())
          << "round " << round << ", row " << int{number} << " of " << int{synced};
  }
  EXPECT_GT(refused, 50);
}

}  // namespace
}  // namespace hanse::kv
