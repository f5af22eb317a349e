// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <random>

#include "base/temporary_folder.hpp"
#include "os/poll_until.hpp"
#include "storage/kv/discard_mark.hpp"

namespace hanse::kv {
namespace {

// Twenty flushes leave files on several levels.
struct DiscardMarks : testing::Test {
  static constexpr std::uint8_t kTag = 0x85;
  static constexpr std::uint64_t kCount = 400, kPerFile = 20, kValueBytes = 10'000;

  DiscardMarks() {
    for (std::uint64_t first = 0; first < kCount; first += kPerFile) put_entries(first, first + kPerFile);
  }
  static Bytes key_at(std::uint64_t number, std::uint8_t tag = kTag) {
    Bytes key{tag};
    append_be(key, number);
    return key;
  }
  void put_entries(std::uint64_t first, std::uint64_t end, std::uint8_t tag = kTag) {
    WriteBatch batch;
    for (std::uint64_t number = first; number < end; ++number) {
      Bytes value;
      for (std::mt19937_64 random(number); value.size() < kValueBytes;) append_be(value, random());
      batch.put(key_at(number, tag), value);
    }
    CHECK(store->write(batch, false).has_value());
    store->settle();
  }
  void mark(std::uint64_t first, std::uint64_t end, std::uint8_t tag = kTag) {
    WriteBatch batch;
    put_discard_mark(batch, tag, first, end);
    CHECK(store->write(batch, false).has_value());
  }
  static std::uint64_t count_in(const Snapshot& rows, std::uint64_t first, std::uint64_t end, std::uint8_t tag = kTag) {
    std::uint64_t count = 0;
    const auto count_one = [&](BytesView, BytesView) { return ++count > 0; };
    CHECK(rows.scan(key_at(first, tag), key_at(end, tag), count_one).has_value());
    return count;
  }
  bool await_dropped(std::uint64_t first, std::uint64_t end, std::uint8_t tag = kTag) const {
    return poll_until(std::chrono::seconds(120), [&] { return count_in(*store->snapshot(), first, end, tag) == 0; });
  }
  // Returns after the thread has made a whole pass over the marks of lower tags.
  void await_pass() {
    put_entries(0, kPerFile, 0x86);
    mark(0, kPerFile, 0x86);
    ASSERT_TRUE(await_dropped(0, kPerFile, 0x86));
  }

  TemporaryFolder folder{"discard"};
  std::unique_ptr<KvStore> store = open_rocksdb(folder.path() / "data").value();
};

TEST_F(DiscardMarks, FreeTheSpaceOfTheirRangeAndKeepTheRest) {
  mark(1, 390);
  ASSERT_TRUE(await_dropped(1, 390));
  store.reset();
  store = open_rocksdb(folder.path() / "data").value();
  EXPECT_LT(store->disk_room().value().used_bytes, kCount * kValueBytes / 5);
  EXPECT_EQ(count_in(*store->snapshot(), 0, 1), 1u);
  EXPECT_EQ(count_in(*store->snapshot(), 390, kCount), 10u);
}

TEST_F(DiscardMarks, WaitForOlderSnapshots) {
  put_entries(0, kPerFile, 0x86);
  auto oldest = store->snapshot();
  mark(0, kPerFile, 0x86);
  auto older = store->snapshot();
  mark(0, kCount);
  oldest.reset();
  ASSERT_TRUE(await_dropped(0, kPerFile, 0x86));  // The same pass has considered the other mark.
  EXPECT_EQ(count_in(*older, 0, kCount), kCount);
  older.reset();
  EXPECT_TRUE(await_dropped(0, kCount));
}

TEST_F(DiscardMarks, HaveNoEffectOnceErased) {
  mark(0, kCount);
  ASSERT_TRUE(await_dropped(0, kCount));
  WriteBatch batch;
  batch.erase(discard_mark_key(kTag));
  ASSERT_TRUE(store->write(batch, false));
  put_entries(0, kPerFile);
  await_pass();
  EXPECT_EQ(count_in(*store->snapshot(), 0, kCount), kPerFile);
}

TEST_F(DiscardMarks, HaveNoEffectAfterReopening) {
  mark(kCount, kCount + kPerFile);
  store.reset();
  store = open_rocksdb(folder.path() / "data").value();
  put_entries(kCount, kCount + kPerFile);
  await_pass();
  EXPECT_EQ(count_in(*store->snapshot(), kCount, kCount + kPerFile), kPerFile);
}

}  // namespace
}  // namespace hanse::kv
