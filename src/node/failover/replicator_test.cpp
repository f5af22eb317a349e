// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/replicator.hpp"

#include <gtest/gtest.h>

#include <thread>

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "node/failover/apply_rows.hpp"
#include "node/failover/mark.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::failover {
namespace {

std::map<Bytes, Bytes> rows_in(const kv::KvStore& store) {
  std::map<Bytes, Bytes> rows;
  EXPECT_TRUE(store.snapshot()->scan({}, Bytes{0xff}, [&](BytesView key, BytesView value) {
    return rows.emplace(to_bytes(key), to_bytes(value)).second;
  }));
  return rows;
}

kv::WriteBatch random_batch(Prng& prng, std::uint64_t tag_count = 255) {
  kv::WriteBatch batch;
  for (int count = 0; count < 8; ++count) {
    const Bytes key{static_cast<std::uint8_t>(prng.below(tag_count)), static_cast<std::uint8_t>(prng.below(3))};
    if (prng.chance(1, 4)) batch.erase(key);
    else batch.put(key, Bytes(prng.below(20), static_cast<std::uint8_t>(prng.next())));
  }
  return batch;
}

// A standby that applies each message as it is sent, and acknowledges when the test says so.
struct Replicated : testing::Test {
  void handle(Rows rows) {
    const ReceivedRows received = receive_rows(std::move(rows)).value();
    EXPECT_EQ(received.head.sequence, sequence + 1);
    EXPECT_TRUE(apply_rows(*copies[received.head.store], received));
    sequence = received.head.sequence;
    if (sequence == 1) announced = received.head.attached;
  }
  void handle(const auto&) {}
  void acknowledge() { replicator->acknowledge({{1}, sequence}); }
  void copy_all() {
    replicator->begin(channel, 1);
    while (replicator->send_range().value()) acknowledge();
  }

  std::vector<SharedStore> stores{kv::open_memory(), kv::open_memory()}, copies{kv::open_memory(), kv::open_memory()};
  std::shared_ptr<Replicator> replicator =
      std::make_shared<Replicator>(Stores{{"a", stores[0]}, {"b", stores[1]}}, 200);
  std::atomic<std::uint64_t> sequence = 0;
  std::optional<std::vector<std::string>> announced;
  std::shared_ptr<port::Channel> channel =
      std::make_shared<port::Channel>([this](BytesView head, const port::SharedBytes& body, port::Delivery) {
        ReplicationWire::serve(*this, tars::decode<port::Head>(head).value(), *body, {});
        return true;
      });
};

TEST_F(Replicated, ACopyBesideWritersEndsWithTheSameRows) {
  Prng prng(1);
  for (std::uint64_t round = 0; round < 40; ++round) {
    for (const SharedStore& store : {stores[0], stores[1], copies[0], copies[1]})
      for (int count = 0; count < 50; ++count) ASSERT_TRUE(store->write(random_batch(prng), false));
    {
      const auto keep_writing = [&](const std::stop_token& stop, std::size_t index) {
        Prng own(2 * round + index);
        for (const auto store = replicator->store(index); !stop.stop_requested();
             std::this_thread::sleep_for(std::chrono::microseconds(20)))
          EXPECT_TRUE(store->write(random_batch(own), false));
      };
      const std::jthread first(keep_writing, 0), second(keep_writing, 1);
      sequence = 0;
      replicator->begin(channel, 1);
      for (; !replicator->status().is_in_sync; acknowledge()) ASSERT_TRUE(replicator->send_range());
    }
    for (std::size_t index = 0; index < 2; ++index) ASSERT_EQ(rows_in(*copies[index]), rows_in(*stores[index]));
    replicator->end();
    replicator->release();
  }
}

TEST_F(Replicated, ACatchUpKeepsItsPlaceInAFullLogAndEndsUnderLoad) {
  Prng prng(6);
  replicator = std::make_shared<Replicator>(Stores{{"a", stores[0]}, {"b", stores[1]}}, 200, kWindowBytes, 20'000);
  const auto write = [&](int count) {
    for (; count > 0; --count) EXPECT_TRUE(replicator->store(prng.below(2))->write(random_batch(prng, 0x80), false));
  };
  write(60);
  replicator->begin(channel, 1, false, Holdings());
  ASSERT_EQ(replicator->copy_reason(), "");
  write(1'000);
  EXPECT_EQ(rows_in(*copies[0]), rows_in(*stores[0]));
  ASSERT_TRUE(replicator->send_range().value());
  acknowledge();
  EXPECT_TRUE(replicator->status().is_in_sync);
  EXPECT_EQ(rows_in(*copies[1]), rows_in(*stores[1]));
}

TEST(CatchUpLog, ATailIsCompleteFromItsStart) {
  CatchUpLog log(10'000);
  for (const char* name : {"a", "b"}) log.restart(name, {});
  for (std::uint64_t number = 1; number <= 20; ++number)
    for (const char* name : {"a", "b"}) log.add(name, {number, 0, Bytes(872)});
  log.trim();
  const auto range_of = [&](std::uint64_t after, std::size_t bytes_max) {
    const LogTail tail = log.tail_of("a", after, bytes_max);
    return std::pair<int, int>(tail.after, tail.batches.size());
  };
  EXPECT_EQ(range_of(0, 100'000), std::pair(15, 5));
  EXPECT_EQ(range_of(17, 100'000), std::pair(17, 3));
  EXPECT_EQ(range_of(0, 2'500), std::pair(18, 2));
}

TEST_F(Replicated, AStandbyThatCountsIsWaitedForUntilItIsReleased) {
  Prng prng(2);
  const auto store = replicator->store(0);
  int done = 0;
  const auto write = [&] {
    EXPECT_TRUE(store->write(random_batch(prng), true));
    store->when_replicated([&] { ++done; });
  };
  write();
  EXPECT_EQ(done, 1);
  copy_all();
  write();
  replicator->acknowledge({{2}, sequence});
  replicator->acknowledge({{1}, sequence + 1});
  EXPECT_EQ(done, 1) << "of another copy, and of what was never sent";
  acknowledge();
  EXPECT_EQ(done, 2);
  replicator->end();
  write();
  acknowledge();
  EXPECT_EQ(done, 2);
  replicator->release();
  EXPECT_EQ(done, 3);
}

TEST_F(Replicated, WritesWaitWhileTheWindowIsFull) {
  constexpr std::size_t kWindowBytes = 1'000, kBatchBytes = 400, kBatchCount = 200;
  replicator = std::make_shared<Replicator>(Stores{{"a", stores[0]}, {"b", stores[1]}}, 200, kWindowBytes);
  copy_all();
  const std::uint64_t last_acknowledged = sequence + kBatchCount / 2;
  const std::jthread writer([&] {
    kv::WriteBatch batch;
    batch.put(Bytes{1}, Bytes(kBatchBytes - 1));
    for (std::size_t count = 0; count < kBatchCount; ++count) EXPECT_TRUE(replicator->store(0)->write(batch, false));
  });
  while (replicator->status().acknowledged < last_acknowledged) {
    while (!replicator->status().is_window_full) std::this_thread::yield();
    const Replicator::Status status = replicator->status();
    EXPECT_LE(status.unacknowledged_bytes, kWindowBytes + kBatchBytes);
    replicator->acknowledge({{1}, status.acknowledged + 1});
  }
  replicator->end();  // The writer can finish only if this opens the window.
}

TEST_F(Replicated, ABatchIsConfirmedOnlyOnceItIsSyncedAndAcknowledged) {
  Prng prng(5);
  const auto store = replicator->store(0);
  const auto count = [&] { return replicator->lineage().find("a")->count; };
  copy_all();
  ASSERT_TRUE(store->write(random_batch(prng), true));
  EXPECT_EQ(count(), (WriteCount{1, 0}));
  ASSERT_TRUE(store->write(random_batch(prng), false));
  acknowledge();
  EXPECT_EQ(count(), (WriteCount{2, 1}));
  replicator->end();
  ASSERT_TRUE(store->write(random_batch(prng), true));
  EXPECT_EQ(count(), (WriteCount{3, 2}));
  replicator->release();
  EXPECT_EQ(count(), (WriteCount{3, 3}));
}

TEST_F(Replicated, WritesToANewDatabaseWaitUntilTheStandbyThatLacksItIsReleased) {
  Prng prng(3);
  copy_all();
  EXPECT_FALSE(announced);
  replicator->attach("peer/a", kv::open_memory());
  EXPECT_TRUE(replicator->status().is_outdated);
  const auto store = replicator->store("peer/a");
  ASSERT_TRUE(store->write(random_batch(prng), true));
  bool is_done = false;
  store->when_replicated([&] { is_done = true; });
  acknowledge();
  replicator->end();
  EXPECT_FALSE(is_done);
  replicator->release();
  EXPECT_TRUE(is_done);
}

TEST_F(Replicated, ACopyCoversTheAttachedDatabasesAndNoDetachedOne) {
  Prng prng(4);
  replicator->attach("peer/removed", kv::open_memory());
  replicator->attach("peer/kept", kv::open_memory());
  const auto removed = replicator->store("peer/removed"), kept = replicator->store("peer/kept");
  ASSERT_TRUE(kept->write(random_batch(prng), false));
  replicator->detach("peer/removed");
  copies.emplace_back(kv::open_memory());
  copy_all();
  EXPECT_EQ(announced, std::vector<std::string>{"peer/kept"});
  kv::WriteBatch raises_format;
  kv::put_packed(raises_format, Bytes{1}, Bytes(1U << 20, 7));
  ASSERT_EQ(raises_format.count(), 2);
  ASSERT_TRUE(kept->write(raises_format, false));
  ASSERT_TRUE(removed->write(random_batch(prng), false));
  EXPECT_EQ(rows_in(*copies[2]), rows_in(*kept));
}

TEST(OutsideChanges, AreOnlyWritesOfAnOpenerThatHasNotClaimedTheDatabase) {
  const TemporaryFolder folder("claim");
  const auto open = [&] { return kv::open_rocksdb(folder.path()).value(); };
  const auto last_batch = [&] {
    const auto store = open();
    EXPECT_TRUE(record_outside_changes(*store, 9));
    return read_history(*store, 0).value().count.written;
  };
  kv::WriteBatch batch;
  batch.put(Bytes{1}, Bytes{1});
  History history = unknown_history(0);
  begin_timeline(history, 7, 1);
  {
    const auto store = open();
    ASSERT_TRUE(write_mark(*store, {.timelines = history.timelines}, WriteCount{5}));
    ASSERT_TRUE(store->write(batch, true));
  }
  EXPECT_EQ(last_batch(), 5U);
  ASSERT_TRUE(open()->write(batch, true));
  EXPECT_EQ(last_batch(), 6U);
  EXPECT_EQ(last_batch(), 6U);
}

TEST(ReceiveRows, RefusesRowsOutOfPlace) {
  const Bytes low{1}, high{2}, mark{0xff, 'p'};
  const auto takes = [](std::vector<Row> rows, std::optional<std::pair<Bytes, Bytes>> range = {}) {
    return receive_rows({.rows = std::move(rows), .range = std::move(range)}).has_value();
  };
  EXPECT_TRUE(takes({{high, low}, {low, {}}}));
  EXPECT_FALSE(takes({{mark, low}}));
  EXPECT_FALSE(takes({{{}, low}}));
  EXPECT_TRUE(takes({{low, low}}, {{low, high}}));
  EXPECT_FALSE(takes({{high, low}}, {{low, high}}));
  EXPECT_FALSE(takes({{low, {}}}, {{low, high}}));
  EXPECT_FALSE(takes({{low, low}, {low, low}}, {{low, high}}));
  EXPECT_FALSE(takes({}, {{low, mark}}));
}

}  // namespace
}  // namespace hanse::failover
