// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/hashed_rows.hpp"

#include <gtest/gtest.h>
#include <malloc.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/slice_transform.h>

#include <atomic>
#include <map>
#include <thread>

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::kv {
namespace {

using Rows = std::map<std::string, std::string>;

struct Case {
  std::string_view name;
  HashedKeys keys;
};

// A database in memory beside a map. Its write buffer is small, so that tables are written all the time.
class HashedRowsTest : public testing::TestWithParam<Case> {
 protected:
  struct Moment {
    const rocksdb::Snapshot* snapshot;
    Rows rows;
  };

  HashedRowsTest() {
    rocksdb::Options options;
    options.create_if_missing = true;
    options.env = env_.get();
    options.write_buffer_size = 64u << 10;
    options.arena_block_size = 4u << 10;
    options.allow_concurrent_memtable_write = false;
    options.memtable_factory = hashed_rows(GetParam().keys);
    options.prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(kGroup));
    rocksdb::DB* db = nullptr;
    EXPECT_TRUE(rocksdb::DB::Open(options, "/db", &db).ok());
    db_.reset(db);
  }
  ~HashedRowsTest() override {
    for (const Moment& moment : moments_) db_->ReleaseSnapshot(moment.snapshot);
  }

  // A tag, a few different rests, and a date that mostly rises.
  std::string any_key(std::uint64_t step) {
    const std::uint64_t date = random_.chance(1, 50) ? random_.below(step + 1) : step / 10;
    Bytes key{static_cast<std::uint8_t>(0x10 * random_.below(16)), 0, 0, static_cast<std::uint8_t>(random_.below(20))};
    append_be(key, GetParam().keys.are_versioned ? date : random_.below(30));
    return std::string(as_text(key));
  }
  void write(const std::string& key, std::uint64_t step) {
    if (random_.chance(1, 5)) {
      EXPECT_TRUE(db_->Delete({}, key).ok());
      rows_.erase(key);
    } else {
      const std::string value = std::to_string(step);
      EXPECT_TRUE(db_->Put({}, key, value).ok());
      rows_[key] = value;
    }
  }
  void compare_all(const Moment& moment) const {
    rocksdb::ReadOptions options;
    options.snapshot = moment.snapshot;
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> at(db_->NewIterator(options));
    Rows forwards, backwards;
    for (at->SeekToFirst(); at->Valid(); at->Next()) forwards.emplace(at->key().ToString(), at->value().ToString());
    for (at->SeekToLast(); at->Valid(); at->Prev()) backwards.emplace(at->key().ToString(), at->value().ToString());
    EXPECT_EQ(forwards, moment.rows);
    EXPECT_EQ(backwards, moment.rows);
  }
  // The row of that key, the first from there on, the last up to there, and the first of its group.
  void compare_near(const Moment& moment, const std::string& key) const {
    rocksdb::ReadOptions options;
    options.snapshot = moment.snapshot;
    std::string value;
    const bool is_there = db_->Get(options, key, &value).ok();
    const auto same = moment.rows.find(key), next = moment.rows.lower_bound(key), behind = moment.rows.upper_bound(key);
    EXPECT_EQ(is_there ? value : "none", same == moment.rows.end() ? "none" : same->second);
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> at(db_->NewIterator(options));
    at->Seek(key);
    EXPECT_EQ(at->Valid() ? at->key().ToString() : "none", next == moment.rows.end() ? "none" : next->first);
    at->SeekForPrev(key);
    EXPECT_EQ(at->Valid() ? at->key().ToString() : "none",
              behind == moment.rows.begin() ? "none" : std::prev(behind)->first);
    if (!GetParam().keys.are_versioned) return;
    options.total_order_seek = false;
    options.prefix_same_as_start = true;
    const std::unique_ptr<rocksdb::Iterator> in_group(db_->NewIterator(options));
    auto expected = next;
    for (in_group->Seek(key); in_group->Valid(); in_group->Next(), ++expected) {
      ASSERT_NE(expected, moment.rows.end());
      EXPECT_EQ(in_group->key().ToString(), expected->first);
    }
    EXPECT_TRUE(expected == moment.rows.end() || !expected->first.starts_with(key.substr(0, kGroup)));
  }

  static constexpr std::size_t kGroup = 4;
  std::unique_ptr<rocksdb::Env> env_{rocksdb::NewMemEnv(rocksdb::Env::Default())};
  std::unique_ptr<rocksdb::DB> db_;
  Prng random_{7};
  Rows rows_;
  std::vector<Moment> moments_;
};

TEST_P(HashedRowsTest, AnswerAsAMapDoes) {
  for (std::uint64_t step = 0; step < 12'000; ++step) {
    write(any_key(step), step);
    if (step % 500 == 250) moments_.push_back({db_->GetSnapshot(), rows_});
    if (step % 20 != 19 || moments_.empty()) continue;
    compare_near({nullptr, rows_}, any_key(step));
    compare_near(moments_[random_.below(moments_.size())], any_key(step));
  }
  for (const Moment& moment : moments_) compare_all(moment);
  compare_all({nullptr, rows_});
}

constexpr auto kOneForAll = [](BytesView) -> std::uint64_t { return 1; };
constexpr auto kFew = [](BytesView key) -> std::uint64_t { return key.size() > 3 ? key[3] % 5 : 0; };
TEST_P(HashedRowsTest, LookupsKeepNoMemory) {
  constexpr std::size_t kLookups = 100'000;
  const std::string key = any_key(0);
  ASSERT_TRUE(db_->Put({}, key, "1").ok());
  const std::size_t before = mallinfo2().uordblks;
  std::string value;
  for (std::size_t i = 0; i < kLookups; ++i) ASSERT_TRUE(db_->Get({}, key, &value).ok());
  EXPECT_LT(mallinfo2().uordblks, before + kLookups);
}

INSTANTIATE_TEST_SUITE_P(Kv, HashedRowsTest,
                         testing::Values(Case{"all", {}}, Case{"some", {.first_ordered = 0x80}},
                                         Case{"none", {.first_ordered = 0}}, Case{"dated", {.are_versioned = true}},
                                         Case{"some_dated", {.first_ordered = 0x80, .are_versioned = true}},
                                         Case{"few_hashes", {.first_ordered = 0x80, .hash = kFew}},
                                         Case{"dated_and_few_hashes", {.are_versioned = true, .hash = kFew}},
                                         Case{"dated_and_one_hash", {.are_versioned = true, .hash = kOneForAll}}),
                         [](const auto& info) { return std::string(info.param.name); });

// A batch changes rows of each kind. Who reads meanwhile sees all of one batch, and the dated rows up to it.
TEST(HashedRows, AreReadWhileTheyAreWritten) {
  constexpr std::uint8_t kTags[] = {0x61, 0x73, 0x80, 0x84};
  constexpr std::uint64_t kRows = 50, kBatches = 3'000;
  const TemporaryFolder folder("kv");
  const auto store = *open_rocksdb((folder.path() / "data").string(), {1u << 20, 1u << 20});
  const auto key = [](std::uint8_t tag, std::uint64_t row, std::optional<std::uint64_t> date = std::nullopt) {
    Bytes out{tag};
    append_be(out, row);
    if (date) append_be(out, *date);
    return out;
  };
  std::atomic<bool> is_over{false};
  const auto read = [&](std::uint64_t seed) {
    Prng random(seed);
    while (!is_over) {
      const auto snapshot = store->snapshot();
      const auto head = *snapshot->get(key(0x80, 0));
      const std::uint64_t number = head ? read_be<std::uint64_t>(head->data()) : 0;
      for (const std::uint8_t tag : kTags) ASSERT_EQ(*snapshot->get(key(tag, random.below(kRows))), head);
      const std::uint64_t row = random.below(kRows), from = random.below(number + 2);
      std::uint64_t found = 0;
      ASSERT_TRUE(snapshot->scan(key(0x90, row, from), key(0x90, row, ~0ull), [&](BytesView at, BytesView) {
        found = read_be<std::uint64_t>(at.last(8).data());
        return false;
      }));
      ASSERT_EQ(found, from <= number ? std::max<std::uint64_t>(from, 1) * (number > 0) : 0);
    }
  };
  std::vector<std::jthread> readers;
  for (std::uint64_t seed = 1; seed <= 2; ++seed) readers.emplace_back(read, seed);
  for (std::uint64_t number = 1; number <= kBatches; ++number) {
    WriteBatch batch;
    Bytes value;
    append_be(value, number);
    for (std::uint64_t row = 0; row < kRows; ++row) {
      for (const std::uint8_t tag : kTags) batch.put(key(tag, row), value);
      batch.put(key(0x90, row, number), {});
    }
    ASSERT_TRUE(store->write(batch, false));
  }
  is_over = true;
}

}  // namespace
}  // namespace hanse::kv
