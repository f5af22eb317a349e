// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/kv_store.hpp"

#include <gtest/gtest.h>
#include <sys/mount.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <thread>

#include "base/prng.hpp"
#include "base/temporary_folder.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/rocksdb/diagnosis.hpp"
#include "storage/kv/tikv/test_store.hpp"

namespace hanse::kv {
namespace {

namespace fs = std::filesystem;

struct Folder : TemporaryFolder {
  Folder() : TemporaryFolder("kv") {}
  std::string data() const { return (path() / "data").string(); }
};

// While a thread writes on: each row tells which ones must be there as well.
TEST(RocksStore, ACopyOfAnOpenStoreIsWholeUpToSomeRow) {
  const Folder folder;
  const auto store = *open_rocksdb(folder.data());
  const auto key = [](std::uint64_t number) {
    Bytes out{0x81};
    append_be(out, number);
    return out;
  };
  std::atomic<std::uint64_t> written{0};
  std::jthread writer([&](const std::stop_token& stop) {
    for (std::uint64_t i = 1; !stop.stop_requested(); ++i) {
      WriteBatch batch;
      batch.put(key(i), Bytes(1'000, static_cast<std::uint8_t>(i)));
      ASSERT_TRUE(store->write(batch, i % 100 == 0));
      written = i;
    }
  });
  for (int copy = 0; copy < 5; ++copy) {
    const std::uint64_t before = written;
    while (written < before + 2'000) std::this_thread::yield();
    const std::string to = (folder.path() / fmt::format("copy{}", copy)).string();
    const std::uint64_t at_least = written;
    const auto copied = store->copy_to(to);
    ASSERT_TRUE(copied) << copied.error().text;
    const auto opened = open_rocksdb(to);
    ASSERT_TRUE(opened) << opened.error().text;
    std::uint64_t last = 0, count = 0;
    ASSERT_TRUE((*opened)->snapshot()->scan(key(0), key(~0ull), [&](BytesView row, BytesView) {
      last = read_be<std::uint64_t>(row.data() + 1), ++count;
      return true;
    }));
    EXPECT_EQ(count, last);
    EXPECT_GE(last, at_least);
  }
  EXPECT_EQ(open_memory()->copy_to(folder.data()).error().code, Code::not_supported);
}

// Every fact that all stores must show.
class AnyStore : public testing::TestWithParam<std::string> {
 protected:
  std::unique_ptr<KvStore> open() {
    if (GetParam() == "memory") return open_memory();
    auto store = open_rocksdb(folder_.data());
    if (GetParam() != "rocksdb") store = tikv::open_settling(std::move(*store), GetParam() == "tikv_flushed" ? 1 : 2);
    EXPECT_TRUE(store.has_value()) << store.error().text;
    return std::move(*store);
  }
  static void put(KvStore& store, std::string_view key, std::string_view value) {
    WriteBatch batch;
    batch.put(to_bytes(key), to_bytes(value));
    ASSERT_TRUE(store.write(batch, false));
  }
  static void erase(KvStore& store, std::string_view key) {
    WriteBatch batch;
    batch.erase(to_bytes(key));
    ASSERT_TRUE(store.write(batch, false));
  }
  template <class Source>
  static std::string get(const Source& source, std::string_view key) {
    const auto value = source.get(as_bytes(key));
    EXPECT_TRUE(value.has_value());
    return *value ? std::string(as_text(**value)) : "none";
  }
  static std::string scan(const Snapshot& snapshot, std::string_view first, std::string_view last, int count = 100) {
    std::string out;
    const auto done = snapshot.scan(as_bytes(first), as_bytes(last), [&](BytesView key, BytesView value) {
      out += fmt::format("{}={} ", as_text(key), as_text(value));
      return --count > 0;
    });
    EXPECT_TRUE(done.has_value());
    return out;
  }
  Folder folder_;
};
INSTANTIATE_TEST_SUITE_P(Kv, AnyStore, testing::Values("memory", "rocksdb", "tikv", "tikv_flushed"),
                         [](const auto& info) { return info.param; });

TEST_P(AnyStore, ReadsWhatWasWritten) {
  const auto store = open();
  EXPECT_EQ(get(*store, "a"), "none");
  put(*store, "a", "1");
  put(*store, "a", "2");
  EXPECT_EQ(get(*store, "a"), "2");
  erase(*store, "a");
  EXPECT_EQ(get(*store, "a"), "none");
}

TEST_P(AnyStore, TheLastEntryOfABatchWins) {
  const auto store = open();
  WriteBatch batch;
  batch.put(to_bytes("a"), to_bytes("1"));
  batch.erase(to_bytes("a"));
  batch.put(to_bytes("b"), to_bytes("1"));
  batch.put(to_bytes("b"), to_bytes("2"));
  ASSERT_TRUE(store->write(batch, true));
  EXPECT_EQ(get(*store, "a"), "none");
  EXPECT_EQ(get(*store, "b"), "2");
}

TEST_P(AnyStore, ASnapshotDoesNotMove) {
  const auto store = open();
  put(*store, "a", "1");
  put(*store, "b", "1");
  const auto before = store->snapshot();
  put(*store, "a", "2");
  erase(*store, "b");
  put(*store, "c", "1");
  const auto after = store->snapshot();
  put(*store, "a", "3");
  EXPECT_EQ(scan(*before, "a", "z"), "a=1 b=1 ");
  EXPECT_EQ(scan(*after, "a", "z"), "a=2 c=1 ");
  EXPECT_EQ(get(*before, "b"), "1");
  EXPECT_EQ(get(*after, "b"), "none");
  EXPECT_EQ(get(*store, "a"), "3");
}

TEST_P(AnyStore, AnErasedKeyComesBackEmptyAfterTheSnapshotWent) {
  const auto store = open();
  put(*store, "a", "1");
  auto snapshot = store->snapshot();
  erase(*store, "a");
  EXPECT_EQ(get(*snapshot, "a"), "1");
  snapshot = store->snapshot();
  put(*store, "b", "1");
  EXPECT_EQ(scan(*snapshot, "a", "z"), "");
  EXPECT_EQ(scan(*store->snapshot(), "a", "z"), "b=1 ");
}

TEST_P(AnyStore, ScansAHalfOpenRangeInOrder) {
  const auto store = open();
  for (const char* key : {"d", "b", "a", "c", "e"}) put(*store, key, "1");
  EXPECT_EQ(scan(*store->snapshot(), "b", "e"), "b=1 c=1 d=1 ");
  EXPECT_EQ(scan(*store->snapshot(), "b", "e", 2), "b=1 c=1 ");
}

TEST_P(AnyStore, ScansInReverseUnlessItIsTikv) {
  const auto store = open();
  for (const char* key : {"k4", "k2", "k1", "k3", "k5"}) put(*store, key, "1");
  const auto snapshot = store->snapshot();
  put(*store, "k33", "later");
  std::string keys;
  const auto scanned = snapshot->scan_reverse(as_bytes("k2"), as_bytes("k5"), [&](BytesView key, BytesView) {
    keys += as_text(key);
    return true;
  });
  EXPECT_EQ(scanned ? keys : "error", GetParam().starts_with("tikv") ? "error" : "k4k3k2");
}

TEST_P(AnyStore, AnEmptyBatchMayBeSynced) {
  const auto store = open();
  put(*store, "a", "1");
  EXPECT_TRUE(store->write({}, true));
  EXPECT_TRUE(store->write({}, false));
}

TEST_P(AnyStore, DataOfAnotherFormatIsRefused) {
  const auto store = open();
  ASSERT_TRUE(check_format(*store, "here"));
  ASSERT_TRUE(check_format(*store, "here"));
  for (const auto& [version, code] :
       {std::pair{kFormatVersion + 1, Code::newer_data}, {kFormatVersion - 1, Code::older_data}}) {
    WriteBatch batch;
    Bytes row;
    append_be(row, version);
    batch.put(Bytes{kFormatTag}, row);
    ASSERT_TRUE(store->write(batch, true));
    const auto refused = check_format(*store, "here");
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, code);
    EXPECT_NE(refused.error().text.find("format " + std::to_string(version)), std::string::npos)
        << refused.error().text;
  }
}

TEST_P(AnyStore, RowsOfAllTagsAreOneOrder) {
  const auto store = open();
  WriteBatch batch;
  for (int tag = 0xfe; tag >= 0; --tag)
    for (const std::uint8_t row : {2, 1}) batch.put(Bytes{static_cast<std::uint8_t>(tag), row}, Bytes{row});
  ASSERT_TRUE(store->write(batch, true));
  const auto snapshot = store->snapshot();
  WriteBatch later;
  for (const auto& [tag, rows] : kApart) later.erase(Bytes{tag, 1}), later.put(Bytes{tag, 3}, Bytes{3});
  ASSERT_TRUE(store->write(later, true));
  for (const std::uint8_t from : {0x00, 0x61, 0x81, 0x82, 0x83, 0x85, 0x86, 0x87})
    for (const std::uint8_t to : {0x00, 0x82, 0x85, 0x86, 0xfe}) {
      std::vector<Bytes> expected, seen;
      for (int tag = from; tag < to; ++tag)
        for (const std::uint8_t row : {1, 2}) expected.push_back({static_cast<std::uint8_t>(tag), row});
      if (from <= to) expected.push_back({to, 1});
      const Bytes first{from}, last{to, 2};
      ASSERT_TRUE(snapshot->scan(first, last, [&](BytesView key, BytesView) { seen.push_back(to_bytes(key)); return true; }));
      EXPECT_EQ(seen, expected) << int{from} << " to " << int{to};
    }
  int count = 0;
  ASSERT_TRUE(snapshot->scan(Bytes{}, Bytes{0xff}, [&](BytesView, BytesView) { return ++count < 300; }));
  EXPECT_EQ(count, 300);
  const Bytes erased{0x85, 1};
  EXPECT_TRUE(snapshot->get(erased)->has_value());
  std::vector<Bytes> keys;
  std::vector<std::optional<Bytes>> expected;
  for (int tag = 0x60; tag < 0xa0; ++tag)
    for (const std::uint8_t row : {2, 3, 1}) {
      keys.push_back({static_cast<std::uint8_t>(tag), row});
      expected.push_back(row == 3 ? std::nullopt : std::optional(Bytes{row}));
    }
  EXPECT_EQ(snapshot->get_all(keys), expected);
  EXPECT_FALSE(store->get(erased)->has_value());
}

TEST(RocksStore, ThatIsSettledLeavesNothingInItsLog) {
  const Folder folder;
  const auto logged = [&] {
    std::uintmax_t bytes = 0;
    for (const auto& file : std::filesystem::directory_iterator(folder.data()))
      if (file.path().extension() == ".log") bytes += file.file_size();
    return bytes;
  };
  {
    const auto store = open_rocksdb(folder.data());
    WriteBatch batch;
    for (const std::uint8_t tag : {0x61, 0x82, 0x85}) batch.put(Bytes{tag, 1}, Bytes{tag});
    ASSERT_TRUE((*store)->write(batch, true));
    EXPECT_GT(logged(), 0u);
    (*store)->settle();
    EXPECT_EQ(logged(), 0u);
  }
  const auto store = open_rocksdb(folder.data());
  for (const std::uint8_t tag : {0x61, 0x82, 0x85}) EXPECT_EQ((*store)->get(Bytes{tag, 1})->value(), Bytes{tag});
}

Result<std::unique_ptr<KvStore>> filled(const Folder& folder) {
  auto store = open_rocksdb(folder.data());
  if (!store) return store;
  Prng prng(1);
  for (int i = 0; i < 3; ++i) {
    WriteBatch batch;
    Bytes value(10'000);                                          // that no compression makes smaller
    for (std::uint8_t& byte : value) byte = static_cast<std::uint8_t>(prng.next());
    batch.put(to_bytes(fmt::format("key{}", i)), std::move(value));
    EXPECT_TRUE((*store)->write(batch, true));
  }
  return store;
}

void flip_byte(const fs::path& file, std::streamoff at) {
  std::fstream stream(file, std::ios::in | std::ios::out | std::ios::binary);
  stream.seekg(at);
  const char byte = static_cast<char>(stream.get());
  stream.seekp(at);
  stream.put(static_cast<char>(byte ^ 0x40));
}

fs::path only_file(const Folder& folder, std::string_view extension) {
  for (const auto& entry : fs::directory_iterator(folder.data()))
    if (entry.path().extension() == extension && fs::file_size(entry) > 20'000) return entry.path();
  return {};
}

TEST(RocksDb, AReopenedStoreHasEverything) {
  const Folder folder;
  { ASSERT_TRUE(filled(folder)); }
  const auto store = open_rocksdb(folder.data());
  ASSERT_TRUE(store) << store.error().text;
  EXPECT_EQ((*(*store)->get(as_bytes("key2")))->size(), 10'000u);
}

TEST(RocksDb, AFolderInUseIsRefused) {
  const Folder folder;
  const auto store = filled(folder);
  const auto second = open_rocksdb(folder.data());
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().code, Code::in_use);
  EXPECT_NE(second.error().text.find(folder.data()), std::string::npos);
}

TEST(RocksDb, AFolderThatIsCalledLockIsNotInUseWhenItsDiskFails) {
  Diagnosis diagnosis("/srv/BLOCKCHAIN/LOCK");
  const auto code = [&](const char* doing, const char* why) { return diagnosis.error_of(rocksdb::Status::IOError(doing, why)).code; };
  EXPECT_EQ(code("While fsync: /srv/BLOCKCHAIN/LOCK/000012.log", "Input/output error"), Code::io);
  EXPECT_EQ(code("While open a file for lock: /srv/BLOCKCHAIN/LOCK/LOCK", "Permission denied"), Code::io);
  EXPECT_EQ(code("While lock file: /srv/BLOCKCHAIN/LOCK/LOCK", "Resource temporarily unavailable"), Code::in_use);
}

TEST(RocksDb, ADamagedLogIsNamedNotShortened) {
  const Folder folder;
  { ASSERT_TRUE(filled(folder)); }
  const fs::path log = only_file(folder, ".log");
  ASSERT_FALSE(log.empty());
  flip_byte(log, 15'000);   // in the second of three records
  const auto store = open_rocksdb(folder.data());
  ASSERT_FALSE(store);
  EXPECT_EQ(store.error().code, Code::corrupt);
  EXPECT_NE(store.error().text.find(log.filename().string()), std::string::npos) << store.error().text;
}

TEST(RocksDb, ATornLastRecordIsWhatACrashLeaves) {
  const Folder folder;
  { ASSERT_TRUE(filled(folder)); }
  const fs::path log = only_file(folder, ".log");
  fs::resize_file(log, fs::file_size(log) - 100);
  const auto store = open_rocksdb(folder.data());
  ASSERT_TRUE(store) << store.error().text;
  EXPECT_TRUE((*(*store)->get(as_bytes("key1"))).has_value());
  EXPECT_FALSE((*(*store)->get(as_bytes("key2"))).has_value());
}

TEST(RocksDb, ADamagedTableIsNamed) {
  const Folder folder;
  { ASSERT_TRUE(filled(folder)); }
  { ASSERT_TRUE(open_rocksdb(folder.data())); }   // recovery writes the log's rows into a table
  const fs::path table = only_file(folder, ".sst");
  ASSERT_FALSE(table.empty());
  flip_byte(table, 12'000);
  const auto store = open_rocksdb(folder.data());
  ASSERT_TRUE(store) << store.error().text;
  Error error;
  for (const char* key : {"key0", "key1", "key2"})
    if (const auto value = (*store)->get(as_bytes(key)); !value) error = value.error();
  EXPECT_EQ(error.code, Code::corrupt);
  EXPECT_NE(error.text.find(table.filename().string()), std::string::npos) << error.text;
}

// A small disk in memory with a file that takes room away.
class SmallDisk : public testing::Test {
 protected:
  void SetUp() override {
    if (mount("tmpfs", folder_.path().c_str(), "tmpfs", 0, "size=600m,nr_inodes=40") != 0)
      GTEST_SKIP() << "mounting a small disk requires root";
    mounted_ = true;
  }
  void TearDown() override {
    if (mounted_) umount(folder_.path().c_str());
  }
  void fill(std::size_t left_mib) {
    std::ofstream ballast(ballast_());
    const std::string piece(1u << 20, 'x');
    while (ballast && fs::space(folder_.path()).available > left_mib << 20) ballast << piece << std::flush;
  }
  void free() { fs::remove(ballast_()); }
  // There is room, but no file can be made: RocksDB's next log for example.
  void use_up_names() {
    for (int i = 0; std::ofstream(folder_.path() / fmt::format("name{}", i)); ++i) names_ = i + 1;
  }
  void free_names() {
    for (int i = 0; i < names_; ++i) fs::remove(folder_.path() / fmt::format("name{}", i));
  }
  static Result<void> put(KvStore& store, int number) {
    WriteBatch batch;
    batch.put(to_bytes(fmt::format("key{}", number)), Bytes(1'000'000, 7));
    return store.write(batch, true);
  }

  Folder folder_;
  bool mounted_ = false;

 private:
  int names_ = 0;
  fs::path ballast_() const { return folder_.path() / "ballast"; }
};

TEST_F(SmallDisk, NothingIsWrittenWithoutRoomToSpareAndItGoesOnWhenThereIs) {
  const auto store = open_rocksdb(folder_.data());
  ASSERT_TRUE(store) << store.error().text;
  ASSERT_TRUE(put(**store, 0));
  fill(100);
  for (int i = 0; i < 3; ++i) {
    const auto refused = put(**store, 1);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, Code::io);
    EXPECT_NE(refused.error().text.find("disk space"), std::string::npos) << refused.error().text;
  }
  EXPECT_FALSE((*store)->broken());
  free();
  EXPECT_TRUE(put(**store, 1));
  EXPECT_TRUE((*(*store)->get(as_bytes("key1"))).has_value());
}

TEST_F(SmallDisk, AWriteThatFailsInTheMiddleLosesNothingOnceTheStoreIsOpenedAgain) {
  auto store = open_rocksdb(folder_.data());
  ASSERT_TRUE(store) << store.error().text;
  use_up_names();
  int written = 0;
  Result<void> done;
  for (; done && written < 100; written += done.has_value()) done = put(**store, written);
  ASSERT_FALSE(done);
  EXPECT_NE(done.error().text.find("disk space"), std::string::npos) << done.error().text;
  ASSERT_TRUE((*store)->broken());
  free_names();
  EXPECT_FALSE(put(**store, written)) << "it is broken";
  store->reset();
  store = open_rocksdb(folder_.data());
  ASSERT_TRUE(store) << store.error().text;
  for (int i = 0; i < written; ++i) EXPECT_TRUE((*(*store)->get(as_bytes(fmt::format("key{}", i)))).has_value()) << i;
  EXPECT_TRUE(put(**store, written));
}

}  // namespace
}  // namespace hanse::kv
