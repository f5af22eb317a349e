// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/verify.hpp"

#include <gtest/gtest.h>

#include "apps/export/service/test_export.hpp"

namespace hanse::exporter::service_test {
namespace {

struct ExportVerify : testing::Test, TestExport {
  void SetUp() override { ASSERT_TRUE(run()); }
};

TEST_F(ExportVerify, FindsEachDifferenceInWindowsOfAnySize) {
  EXPECT_EQ(verify_export(config, {}).value().differences.count, 0u);
  store.tables["blocks"].erase(3);
  store.tables["blocks"].emplace(7, 7000);
  store.tables["blocks"].find(20)->second = 1;
  store.tables["latest"].find(1)->second = 16;
  using enum DifferenceKind;
  using Found = std::multimap<std::string, DifferenceKind>;
  const Found expected{
      {"block_number=3", missing}, {"block_number=7", extra}, {"block_number=20", changed}, {"id=1", changed}};
  for (const std::size_t window_bytes : {1u, 1000u, 1'000'000u}) {
    const VerifyReport report = verify_export(config, {.window_bytes = window_bytes}).value();
    Found found;
    for (const RowDifference& row : report.differences.examples) found.emplace(row.key, row.kind);
    EXPECT_EQ(found, expected);
  }
}

TEST_F(ExportVerify, FindsARowAfterTheHeadUnlessTheExporterCommits) {
  store.tables["blocks"].emplace(99, 0);
  EXPECT_EQ(verify_export(config, {}).value().differences.examples.at(0).key, "block_number=99");
  EXPECT_EQ(verify_export(config, {.last_block = 20}).value().differences.count, 0u);
  chain.before_read = [&](BlockNumber) { return store.apply({}, store.checkpoint.revision); };
  EXPECT_EQ(verify_export(config, {}).value().differences.count, 0u);
}

TEST_F(ExportVerify, FindsARowBeforeTheFirstBlock) {
  store = {};
  config.from_block = 5;
  ASSERT_TRUE(run());
  store.tables["blocks"].emplace(4, 0);
  EXPECT_EQ(verify_export(config, {}).value().differences.examples.at(0).key, "block_number=4");
}

TEST_F(ExportVerify, SamplesBlocksAndNamesTheUncheckedMirror) {
  for (const SinkFamily family : {SinkFamily::sql, SinkFamily::kafka}) {
    config.sink.family = family;
    const VerifyReport report = verify_export(config, {.sample_size = 5}).value();
    EXPECT_EQ(report.row_count, 5u);
    EXPECT_EQ(report.differences.count, 0u);
    EXPECT_TRUE(report.unchecked_tables.contains("latest"));
  }
}

TEST_F(ExportVerify, RejectsBlocksThatAreNotExported) {
  chain.info.head = 30;
  EXPECT_EQ(code_of(verify_export(config, {.last_block = 21})), Code::bad_request);
  store = {};
  EXPECT_EQ(code_of(verify_export(config, {})), Code::not_found);
}

TEST(TableComparison, IgnoresOnlyTheFormattingOfJson) {
  const auto table =
      std::make_shared<Table>(Table{.columns = {{"id", ColumnType::integer}, {"value", ColumnType::json}}});
  const auto row_with = [&](std::string_view json) {
    Rows rows(table);
    rows.add_integer(1);
    rows.add_text(json);
    rows.end_row();
    return rows;
  };
  const auto count_differences = [&](std::string_view stored) {
    TableComparison comparison(table);
    Differences differences;
    comparison.add_expected(row_with(R"({"b":[1e2],"a":"\u0041"})"));
    comparison.add_stored(row_with(stored), 0, differences);
    return differences.count;
  };
  EXPECT_EQ(count_differences(R"({"a": "A", "b": [100]})"), 0u);
  EXPECT_EQ(count_differences(R"({"a": "A", "b": [101]})"), 1u);
}

}  // namespace
}  // namespace hanse::exporter::service_test
