// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/replaced_stores.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <set>

#include "base/temporary_folder.hpp"
#include "os/directories.hpp"

namespace hanse::node {
namespace {

class ReplacedStores : public testing::Test {
 protected:
  ReplacedStores() {
    config_.folder = folder_.path();
    GroupFolder& group = config_.groups.emplace_back();
    group.id = "g";
    group.data_folder = config_.folder + "/groups/g/data";
    make_directories(group.data_folder).value();
    store_ = kv::open_rocksdb(group.data_folder).value();
  }
  void write_and_keep(std::uint8_t value, const std::string& name, failover::Loss loss) {
    kv::WriteBatch batch;
    batch.put(Bytes{1}, Bytes{value});
    ASSERT_TRUE(store_->write(batch, false));
    ASSERT_TRUE(keep_replaced_store(config_, Log(), name, *store_, loss));
  }
  // Returns the value in each copy.
  std::multiset<std::uint8_t> kept_values() const {
    std::vector<std::string> copies;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(config_.folder))
      if (entry.path().filename() == "CURRENT" && entry.path().parent_path().filename() != "data")
        copies.push_back(entry.path().parent_path());
    std::multiset<std::uint8_t> values;
    for (const std::string& copy : copies) values.insert(kv::open_rocksdb(copy).value()->get(Bytes{1}).value()->at(0));
    return values;
  }

  const TemporaryFolder folder_{"replaced"};
  NodeConfig config_;
  std::unique_ptr<kv::KvStore> store_;
};

TEST_F(ReplacedStores, OnlyCopiesWithoutConfirmedWritesAreReplacedAndExpire) {
  using Values = std::multiset<std::uint8_t>;
  for (const char* name : {"g", "peer/c"}) {
    write_and_keep(1, name, failover::Loss::confirmed);
    write_and_keep(2, name, failover::Loss::confirmed);
    write_and_keep(3, name, failover::Loss::unconfirmed);
    write_and_keep(4, name, failover::Loss::unconfirmed);
  }
  expire_previous_stores(config_, false, Log());
  EXPECT_EQ(kept_values(), (Values{1, 1, 2, 2, 4, 4}));
  const std::string previous = config_.groups.front().data_folder + ".previous";
  std::filesystem::last_write_time(previous, std::filesystem::last_write_time(previous) - std::chrono::days(8));
  expire_previous_stores(config_, false, Log());
  EXPECT_EQ(kept_values(), (Values{1, 1, 2, 2, 4}));
  expire_previous_stores(config_, true, Log());
  EXPECT_EQ(kept_values(), (Values{1, 1, 2, 2}));
}

}  // namespace
}  // namespace hanse::node
