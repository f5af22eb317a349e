// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/packed_rows.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "storage/kv/format.hpp"

namespace hanse::kv {
namespace {

class PackedRows : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(check_format(*store_, "here")); }

  Bytes repeating(std::size_t size, std::size_t period) {
    Bytes out{0x0a};
    while (out.size() < size)
      out.push_back(out.size() > period ? out[out.size() - period] : static_cast<std::uint8_t>(prng_.next()));
    return out;
  }
  Bytes stored(BytesView value) {
    WriteBatch batch;
    put_packed(batch, Bytes{1}, value);
    EXPECT_TRUE(store_->write(batch, false));
    return store_->get(Bytes{1}).value().value_or(Bytes());
  }
  std::uint32_t format() const {
    return read_be<std::uint32_t>(store_->get(Bytes{kFormatTag}).value().value_or(Bytes(4)).data());
  }

  Prng prng_{5};
  std::unique_ptr<KvStore> store_ = open_memory();
};

TEST_F(PackedRows, ShortRowsAndNoiseStayPlainAndLeaveTheFormat) {
  for (const Bytes& value : {Bytes(), repeating(16'383, 10), repeating(100'000, 100'000)}) {
    EXPECT_EQ(stored(value), value);
    EXPECT_EQ(unpacked(value).value(), value);
  }
  EXPECT_EQ(format(), kFormatVersion);
}

TEST_F(PackedRows, ALongRowComesBackAndRaisesTheFormat) {
  for (const std::size_t period : {1, 800, 5'000}) {
    const Bytes value = repeating(prng_.between(30'000, 3'000'000), period), row = stored(value);
    EXPECT_LT(row.size(), value.size() / 4);
    EXPECT_EQ(unpacked(row).value(), value);
  }
  EXPECT_EQ(format(), kPackedFormatVersion);
  EXPECT_TRUE(check_format(*store_, "here"));
}

TEST_F(PackedRows, ARowThatIsCutOrNamesAnotherSizeIsCorrupt) {
  const Bytes row = stored(repeating(20'000, 100));
  for (std::size_t size = 1; size < row.size(); ++size)
    EXPECT_FALSE(unpacked(to_bytes(BytesView(row).first(size)))) << size;
  for (std::size_t at = 1; at < 5; ++at) {
    Bytes other = row;
    other[at] ^= 0x41;
    EXPECT_EQ(unpacked(other).error().code, Code::corrupt);
  }
}

}  // namespace
}  // namespace hanse::kv
