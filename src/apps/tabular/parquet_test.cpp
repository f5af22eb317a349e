// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/parquet.hpp"

#include "apps/tabular/test_files.hpp"

namespace hanse::tabular {
namespace {

using ParquetFile = FileTest;

TEST_F(ParquetFile, ReturnsEveryTypeFromSeveralRowGroups) {
  using enum ParquetType;
  const std::vector<ParquetColumn> columns = {{"a", boolean}, {"b", int64},  {"c", timestamp}, {"d", string},
                                              {"e", json},    {"f", binary}, {"g", decimal}};
  std::vector<ColumnValues> values(columns.size());
  for (int row = 0; row < 700; ++row) {
    values[0].add_integer(row % 2);
    values[1].add_integer(INT64_MIN + row);
    values[2].add_integer(1'767'225'600'000 + row);
    values[3].add_text(row % 2 == 0 ? "金" : "");
    values[4].add_text(fmt::format("[{}]", row));
    values[5].add_text(std::string(3, static_cast<char>(row)));
    values[6].add_text(std::string(row % 2, '-').append(38, '9'));
    for (ColumnValues& column : values) column.add_null();
  }
  auto writer = ParquetWriter::create(path_, columns).value();
  ASSERT_TRUE(writer.write_row_group(values));
  ASSERT_TRUE(writer.write_row_group(std::vector<ColumnValues>(columns.size())));
  ASSERT_TRUE(writer.write_row_group(values));
  ASSERT_TRUE(writer.finish());

  auto reader = ParquetReader::open(path_).value();
  EXPECT_EQ(reader.columns(), columns);
  EXPECT_EQ(reader.row_group_count(), 2U);
  EXPECT_EQ(reader.read_row_group(1).value(), values);
  EXPECT_FALSE(reader.read_row_group(2));
}

TEST_F(ParquetFile, StoresADecimalThatOverflowsAsNull) {
  std::vector<ColumnValues> values(1);
  values[0].add_text(std::string(39, '1'));
  auto writer = ParquetWriter::create(path_, std::vector<ParquetColumn>{{"a", ParquetType::decimal}}).value();
  ASSERT_TRUE(writer.write_row_group(values));
  ASSERT_TRUE(writer.finish());
  EXPECT_TRUE(ParquetReader::open(path_).value().read_column(0, 0).value().is_null(0));
}

TEST_F(ParquetFile, DistinguishesDiskErrorsFromDamage) {
  EXPECT_EQ(ParquetReader::open(path_).error().code, Code::io);
  save("PAR1 without a footer");
  EXPECT_EQ(ParquetReader::open(path_).error().code, Code::corrupt);
  EXPECT_EQ(ParquetWriter::create(path_ + "/child", {}).error().code, Code::io);
}

}  // namespace
}  // namespace hanse::tabular
