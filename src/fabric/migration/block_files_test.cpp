// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/migration/block_files.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"

namespace hanse::fabric {
namespace {

class FabricBlockFiles : public testing::Test {
 protected:
  void write_file(int index, std::initializer_list<std::uint64_t> numbers, const std::string& tail = "") const {
    std::string bytes;
    for (const std::uint64_t number : numbers) {
      const std::string record = encode_block_record({{number}, BlockData{{std::string(200, 'x')}}});
      protobuf::append_varint(bytes, record.size());
      bytes += record;
    }
    std::ofstream(fmt::format("{}/blockfile_{:06}", directory_, index), std::ios::binary) << bytes << tail;
  }

  const TemporaryFolder folder_{"block-files"};
  const std::string directory_ = folder_.path();
};

TEST_F(FabricBlockFiles, ReadsBlocksInAnyOrderAndIgnoresATornRecord) {
  write_file(0, {5, 6});
  write_file(1, {7, 8, 9}, "\x50\x0a\x20torn");
  BlockFiles files = BlockFiles::open(directory_).value();
  EXPECT_EQ(files.first_block(), 5U);
  EXPECT_EQ(files.height(), 10U);
  for (const std::uint64_t number : {9, 5, 6, 7, 9, 8}) EXPECT_EQ(files.read(number).value().header.number, number);
}

TEST_F(FabricBlockFiles, IgnoresZerosAtTheEnd) {
  write_file(0, {0, 1}, std::string(100, 0));
  EXPECT_EQ(BlockFiles::open(directory_).value().height(), 2U);
}

TEST_F(FabricBlockFiles, DoesNotTakeADamagedLengthForTheEnd) {
  const std::string rest = encode_block_record({{2}, BlockData{{"x"}}, {{"metadata"}}}) + "later blocks";
  for (const std::string& length : {std::string(1, 0), std::string("\xff\x7f")}) {
    write_file(0, {0, 1}, length + rest);
    EXPECT_EQ(BlockFiles::open(directory_).error().code, Code::corrupt);
  }
}

TEST_F(FabricBlockFiles, ReportsAGap) {
  write_file(0, {0, 1});
  write_file(1, {3});
  EXPECT_EQ(BlockFiles::open(directory_).value().read(2).error().code, Code::corrupt);
}

TEST_F(FabricBlockFiles, ReportsADirectoryWithoutBlocks) {
  write_file(0, {});
  EXPECT_EQ(BlockFiles::open(directory_).error().code, Code::not_found);
}

}  // namespace
}  // namespace hanse::fabric
