// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// RocksDB flushes, compacts and begins logs by itself. Here it does so after nearly every write, and the disk refuses
// one operation, each in turn: the process lives, what was synced is there, and no batch is missing before another one.
#include <gtest/gtest.h>

#include <cstdlib>

#include "storage/kv/rocksdb/encryption/test_encryption.hpp"
#include "storage/kv/rocksdb/failing_disk.hpp"

namespace hanse::kv {
namespace {

constexpr StoreMemory kLittle{8u << 20, 1u << 20};
constexpr std::uint8_t kTags[] = {0x61, 0x90};  // families of leveled and of universal compaction
constexpr std::uint32_t kBatches = 12;

Bytes key(std::uint8_t tag, std::uint8_t end, std::uint32_t number) {
  Bytes key{tag, end};
  append_be(key, std::uint64_t{number});
  return key;
}

// At both ends of a family, so that its tables overlap and cannot be moved as they are.
void put(WriteBatch& batch, std::uint8_t tag, std::uint32_t number, std::size_t size) {
  for (const std::uint8_t end : {0x00, 0xff})
    batch.put(key(tag, end, number), Bytes(size, static_cast<std::uint8_t>(number)));
}

// A store that is opened again after an error, as a node does it.
struct Node {
  Node(FailingDisk& on, FailingEnv& with) : disk(on), env(with) { env.hold_own_work(); }

  bool open() {
    store.reset();
    auto opened = open_test_store(env, cipher, memory);
    if (!opened) {
      error = opened.error();
      return false;
    }
    store = std::move(*opened);
    return true;
  }
  // Answers whether the disk took it.
  bool write(std::uint32_t number) {
    WriteBatch batch;
    for (const std::uint8_t tag : kTags) put(batch, tag, number, 100'000);
    bool done = store->write(batch, false).has_value();
    const std::uint64_t log_syncs = disk.log_syncs();
    env.run_own_work();
    EXPECT_EQ(disk.log_syncs(), log_syncs) << "if it fails, RocksDB ends the process at the next sync";
    if (done && number % 4 == 3) {
      done = store->write({}, true).has_value();
      synced = done ? number + 1 : synced;
    }
    return done;
  }
  // Batches 0 to count() - 1 are there, all of them, and nothing else.
  std::uint32_t count() const {
    std::uint32_t count = 0;
    while (has(kTags[0], count)) ++count;
    for (std::uint32_t number = 0; number < kBatches; ++number)
      for (const std::uint8_t tag : kTags) EXPECT_EQ(has(tag, number), number < count) << number << " of " << count;
    return count;
  }
  bool has(std::uint8_t tag, std::uint32_t number) const {
    const bool first = store->get(key(tag, 0x00, number))->has_value();
    EXPECT_EQ(store->get(key(tag, 0xff, number))->has_value(), first) << "half a batch";
    return first;
  }

  FailingDisk& disk;
  FailingEnv& env;
  std::unique_ptr<KvStore> store;
  std::uint32_t synced = 0;
  StoreMemory memory = kLittle;
  TestCipher cipher;
  Error error;
};

class ARefusedOperation : public testing::TestWithParam<const char*> {
 protected:
  static void refuse_each(TestCipher cipher);
  static rocksdb::IOStatus refusal() {
    if (GetParam() == std::string_view("EIO")) return rocksdb::IOStatus::IOError("while writing", "Input/output error");
    rocksdb::IOStatus full = rocksdb::IOStatus::NoSpace("while writing", "No space left on device");
    full.SetRetryable(true);
    return full;
  }
};
INSTANTIATE_TEST_SUITE_P(Of, ARefusedOperation, testing::Values("EIO", "ENOSPC"));

TEST_P(ARefusedOperation, EndsNoProcessAndLosesNothing) { refuse_each({}); }
TEST_P(ARefusedOperation, NorInAnEncryptedStore) { refuse_each(encryption::Cipher::aes); }

void ARefusedOperation::refuse_each(TestCipher cipher) {
  const bool whole = std::getenv("HANSE_EVERY_CRASH") != nullptr;  // set by tests/e2e/disk.mjs
  std::uint64_t operation =
      whole || GetParam() == std::string_view("EIO") ? 1 : 2;  // else each of the two takes every other one
  const std::uint64_t step = whole ? 1 : cipher ? 14 : 2;
  for (bool reached = true; reached && !HasFailure(); operation += step) {
    SCOPED_TRACE(fmt::format("operation {} is refused", operation));
    const auto disk = std::make_shared<FailingDisk>();
    FailingEnv env(disk);
    Node node(*disk, env);
    node.cipher = cipher;
    disk->refuse_at(operation, refusal());
    if (!node.open()) {
      ASSERT_TRUE(node.open()) << node.error.text;
    }
    for (std::uint32_t number = 0; number < kBatches; ++number) {
      if (node.write(number)) continue;
      ASSERT_TRUE(node.store->broken());
      ASSERT_EQ(node.store->broken()->code, Code::io) << node.store->broken()->text;
      ASSERT_TRUE(node.open()) << node.error.text;
      number = node.count() - 1;  // as a node fetches what it lacks
    }
    EXPECT_EQ(node.count(), kBatches);
    reached = disk->operations() >= operation;
    node.store.reset();
    Prng prng(operation);
    disk->restart(operation % 4 < 2 ? Loss::unsynced : Loss::tails, prng);
    ASSERT_TRUE(node.open()) << node.error.text;
    EXPECT_GE(node.count(), node.synced);
  }
  EXPECT_GT(operation, 150u);
  std::printf("%llu boundaries\n", static_cast<unsigned long long>(operation - 1));
}

// See write_buffer_size in open_rocksdb.cpp.
TEST_P(ARefusedOperation, EndsNoProcessWhenOneFamilyFillsTheWriteBuffer) {
  for (std::uint64_t operation = 1; operation <= 16; ++operation) {
    SCOPED_TRACE(operation);
    const auto disk = std::make_shared<FailingDisk>();
    FailingEnv env(disk);
    Node node(*disk, env);
    node.memory.write_buffer_bytes = 8u << 20;
    ASSERT_TRUE(node.open());
    disk->refuse_at(disk->operations() + operation, refusal());
    for (std::uint32_t number = 0; number < kBatches && !node.store->broken(); ++number) {
      WriteBatch batch;
      for (const std::uint8_t tag : kTags) put(batch, tag, number, tag == kTags[0] ? 400'000 : 10);
      if (node.store->write(batch, false)) env.run_own_work();
    }
    EXPECT_TRUE(node.store->broken());
    ASSERT_TRUE(node.open()) << node.error.text;
  }
}

// Batch n has a durable row n, and losable rows n in two families. Only every third batch is large enough for a flush.
TEST(LosableRows, SurviveAPowerCutOnlyInOrderAndWithTheirBatch) {
  constexpr std::uint8_t kDurable = 0x85, kLosable[] = {0x96, 0x98};
  std::size_t lost_count = 0, kept_count = 0;
  for (std::uint64_t operation = 1, reached = 1; reached >= operation - 1 && !testing::Test::HasFailure();
       ++operation) {
    SCOPED_TRACE(operation);
    const auto disk = std::make_shared<FailingDisk>();
    FailingEnv env(disk);
    Node node(*disk, env);
    ASSERT_TRUE(node.open());
    const std::uint64_t start = disk->operations();
    disk->fail_at(start + operation);
    for (std::uint32_t number = 0; number < 8; ++number) {
      WriteBatch batch, losable;
      put(batch, kDurable, number, 10);
      for (const std::uint8_t tag : kLosable) put(losable, tag, number, tag == 0x96 && number % 3 == 2 ? 300'000 : 10);
      batch.append_losable(std::move(losable));
      if (!node.store->write(batch, number % 2 == 0)) break;
      if (number % 2 == 0) node.synced = number + 1;
      EXPECT_TRUE(node.has(kLosable[1], number));
      env.run_own_work();
    }
    reached = disk->operations() - start;
    node.store.reset();
    Prng prng(operation);
    disk->restart(kLosses[operation % std::size(kLosses)], prng);
    ASSERT_TRUE(node.open()) << node.error.text;
    for (std::uint32_t number = 0; number < 8; ++number) {
      const bool is_kept = node.has(kLosable[0], number);
      EXPECT_EQ(node.has(kLosable[1], number), is_kept);
      EXPECT_TRUE(node.has(kDurable, number) || (!is_kept && number >= node.synced));
      EXPECT_TRUE(!is_kept || number == 0 || node.has(kLosable[0], number - 1));
      kept_count += is_kept;
      lost_count += !is_kept && node.has(kDurable, number);
    }
  }
  EXPECT_GT(kept_count, 20u);
  EXPECT_GT(lost_count, 20u);
}

struct ACompaction : testing::Test {
  std::shared_ptr<FailingDisk> disk = std::make_shared<FailingDisk>();
  FailingEnv env{disk};
  Node node{*disk, env};
  Prng prng{1};
  std::uint32_t written = 0;
};

TEST_F(ACompaction, ThatMeetsAnErrorIsTriedAgain) {
  ASSERT_TRUE(node.open());
  int refused = 0;
  for (std::uint32_t number = 0; number < kBatches; ++number) {
    const std::uint64_t next = disk->operations() + 1;
    disk->refuse_at(next, rocksdb::IOStatus::NoSpace("while writing", "No space left on device"));
    env.run_own_work();  // the compactions that the last batch led to
    refused += disk->operations() >= next;
    disk->refuse_at(0, {});
    ASSERT_FALSE(node.store->broken()) << node.store->broken()->text;
    ASSERT_TRUE(node.write(number));
  }
  EXPECT_GT(refused, 0);
  EXPECT_EQ(node.count(), kBatches);
}

TEST_F(ACompaction, ThatHasNoRoomStopsNoWrites) {
  const auto tables = [&] {
    return std::ranges::count_if(disk->files(), [](const auto& file) { return file.first.ends_with(".sst"); });
  };
  const auto write_up_to = [&](std::uint32_t last) {
    for (; written < last; ++written) {
      WriteBatch batch;
      for (const std::uint8_t end : {0x00, 0xff}) {
        Bytes value(150'000);
        for (std::uint8_t& byte : value)
          byte = static_cast<std::uint8_t>(prng.next());  // as hashes, which nothing makes smaller
        batch.put(key(0x84, end, written), value);
      }
      ASSERT_TRUE(node.store->write(batch, true)) << written;
      env.run_own_work();
      env.run_own_work();
    }
  };
  ASSERT_TRUE(node.open());
  write_up_to(30);
  const std::uint64_t needed = node.store->disk_room()->needed_bytes;
  EXPECT_GT(needed, kSpareBytes + 8'000'000);
  disk->free_bytes = kSpareBytes + 4'000'000;  // for some tables, not for all
  ASSERT_TRUE(node.open());
  write_up_to(100);
  EXPECT_LT(tables(), 30) << "small compactions go on";
  disk->free_bytes = kSpareBytes;
  write_up_to(200);
  EXPECT_GT(tables(), 50);
  disk->free_bytes = 1ull << 40;
  ASSERT_TRUE(node.open());
  for (int i = 0; i < 10; ++i) env.run_own_work();
  EXPECT_LT(tables(), 30);
  write_up_to(201);
  for (std::uint32_t number = 0; number < written; ++number) EXPECT_TRUE(node.has(0x84, number)) << number;
}

}  // namespace
}  // namespace hanse::kv
