// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/rocksdb/families.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "base/temporary_folder.hpp"
#include "storage/kv/format.hpp"
#include "storage/kv/verify_store.hpp"

namespace hanse::kv {
namespace {

struct Folder : TemporaryFolder {
  Folder() : TemporaryFolder("families") {}
  std::string data() const { return (path() / "data").string(); }
};

std::vector<std::string> families_of(const Folder& folder) {
  std::vector<std::string> names;
  EXPECT_TRUE(Families::on_disk({}, folder.data(), names).ok());
  std::ranges::sort(names);
  return names;
}

const std::vector<std::string> kAll = {"84", "85", "86", "8e", "8f", "90", "96", "default"};
const Bytes kBody = {0x85, 1}, kAccount = {0x61, 1};

void write_both(KvStore& store, std::uint8_t value) {
  WriteBatch batch;
  batch.put(kBody, Bytes{value});
  batch.put(kAccount, Bytes{value});
  ASSERT_TRUE(store.write(batch, true));
}
void expect_both(const Folder& folder, std::uint8_t value) {
  const auto store = open_rocksdb(folder.data());
  ASSERT_TRUE(store) << store.error().text;
  EXPECT_EQ((*store)->get(kBody)->value(), Bytes{value});
  EXPECT_EQ((*store)->get(kAccount)->value(), Bytes{value});
}

std::unique_ptr<rocksdb::DB> open_plainly(const Folder& folder) {
  rocksdb::Options options;
  options.create_if_missing = true;
  rocksdb::DB* db = nullptr;
  EXPECT_TRUE(rocksdb::DB::Open(options, folder.data(), &db).ok());
  return std::unique_ptr<rocksdb::DB>(db);
}

TEST(Families, ANewStoreHasOneForEachRisingTag) {
  const Folder folder;
  write_both(**open_rocksdb(folder.data()), 1);
  EXPECT_EQ(families_of(folder), kAll);
  expect_both(folder, 1);
  EXPECT_TRUE(inspect_rocksdb(folder.data()));
}

TEST(Families, DamageInTheMiddleOfATableIsFoundByReadingAll) {
  const Folder folder;
  {
    const auto store = open_rocksdb(folder.data()).value();
    WriteBatch batch;
    for (std::uint8_t i = 0; i < 200; ++i) batch.put(Bytes{0x96, i}, Bytes(4'000, i));
    ASSERT_TRUE(store->write(batch, true));
    store->settle();
  }
  EXPECT_TRUE(verify_rocksdb(folder.data()));
  for (const auto& entry : std::filesystem::directory_iterator(folder.data()))
    if (entry.path().extension() == ".sst" && entry.file_size() > 500'000)
      std::fstream(entry.path(), std::ios::in | std::ios::out | std::ios::binary).seekp(400'000) << "harm";
  EXPECT_TRUE(inspect_rocksdb(folder.data()));
  const auto verified = verify_rocksdb(folder.data());
  ASSERT_FALSE(verified);
  EXPECT_EQ(verified.error().code, Code::corrupt);
}

TEST(Families, HashesAreNotCompressed) {
  constexpr std::size_t kSize = 1u << 20;
  const Folder folder;
  const auto store = open_rocksdb(folder.data()).value();
  const auto used_after = [&](const Bytes& key) {
    WriteBatch batch;
    batch.put(key, Bytes(kSize));
    EXPECT_TRUE(store->write(batch, true));
    store->settle();
    std::size_t tables = 0;
    for (const auto& file : std::filesystem::directory_iterator(folder.data()))
      if (file.path().extension() == ".sst") tables += file.file_size();
    return tables;
  };
  EXPECT_LT(used_after(kAccount), kSize);
  EXPECT_GT(used_after({0x96, 1}), kSize);
}

TEST(Families, ThoseThatACrashLeftUnmadeAreMade) {
  const Folder folder;
  {
    const auto db = open_plainly(folder);
    rocksdb::ColumnFamilyHandle* made = nullptr;
    ASSERT_TRUE(db->CreateColumnFamily({}, "85", &made).ok());
    ASSERT_TRUE(db->DestroyColumnFamilyHandle(made).ok());
  }
  write_both(**open_rocksdb(folder.data()), 3);
  EXPECT_EQ(families_of(folder), kAll);
  expect_both(folder, 3);
}

}  // namespace
}  // namespace hanse::kv
