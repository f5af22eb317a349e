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
  EXPECT_TRUE(verify_export(config, {}).value().verdict.has_passed());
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
    EXPECT_TRUE(report.verdict.has_failed());
  }
}

TEST_F(ExportVerify, FindsARowAfterTheHeadOrSaysThatTheExporterKeptCommitting) {
  store.tables["blocks"].emplace(99, 0);
  EXPECT_EQ(verify_export(config, {}).value().differences.examples.at(0).key, "block_number=99");
  EXPECT_EQ(verify_export(config, {.last_block = 20}).value().differences.count, 0u);
  chain.before_read = [&](BlockNumber) { return store.apply({}, store.checkpoint.revision); };
  EXPECT_EQ(verify_export(config, {}).value().differences.count, 1u);
  config.sink.open = [&](SinkAccess) {
    ++store.checkpoint.revision;
    return std::make_unique<StoreSink>(store);
  };
  const Verdict verdict = verify_export(config, {}).value().verdict;
  EXPECT_EQ(verdict.name(), "incomplete");
  EXPECT_TRUE(verdict.unchecked().at(0).starts_with("rows after the last exported block"));
}

TEST_F(ExportVerify, FindsARowBeforeTheFirstBlock) {
  store = {};
  config.from_block = 5;
  ASSERT_TRUE(run());
  store.tables["blocks"].emplace(4, 0);
  EXPECT_EQ(verify_export(config, {}).value().differences.examples.at(0).key, "block_number=4");
}

TEST_F(ExportVerify, ASampleHasItsSizeAndPassesOnlyIfItHasEveryBlock) {
  chain.info.head = 99;
  ASSERT_TRUE(run());
  for (const SinkFamily family : {SinkFamily::sql, SinkFamily::files, SinkFamily::kafka}) {
    config.sink.family = family;
    for (std::uint32_t size = 1; size <= 100; ++size) {
      const VerifyReport report = verify_export(config, {.first_block = 0, .sample_size = size}).value();
      EXPECT_EQ(report.row_count, size);
      EXPECT_EQ(report.verdict.name(), size < 100 ? "incomplete" : "passed");
    }
  }
  EXPECT_TRUE(verify_export(config, {.sample_size = 5}).value().unchecked_tables.contains("latest"));
}

TEST_F(ExportVerify, ASampleScansFilesOnce) {
  config.sink.family = SinkFamily::files;
  ASSERT_TRUE(verify_export(config, {.sample_size = 10}));
  EXPECT_EQ(store.scan_count, 1);
}

TEST(ExportVerdict, NamesWhatCannotBeCompared) {
  const std::map<std::string, std::function<void(TestExport&)>> gaps{
      {"blocks 0 to 4: the source has pruned", [](TestExport& test) { test.chain.info.oldest_block = 5; }},
      {"blocks 16 to 20: the source has not reached", [](TestExport& test) { test.chain.info.head = 15; }},
      {"cannot confirm", [](TestExport& test) { test.chain.info.head_state = HeadState::stale; }},
      {"is empty", [](TestExport& test) { test.store = {}; }},
      {"table latest", [](TestExport& test) { test.config.sink.family = SinkFamily::files; }},
      {"webhook", [](TestExport& test) { test.config.sink.family = SinkFamily::webhook; }}};
  for (const auto& [expected, make_gap] : gaps) {
    TestExport test;
    ASSERT_TRUE(test.run());
    make_gap(test);
    const Verdict verdict = verify_export(test.config, {}).value().verdict;
    ASSERT_EQ(verdict.name(), "incomplete") << expected;
    EXPECT_TRUE(verdict.unchecked().front().contains(expected)) << verdict.unchecked().front();
  }
}

TEST_F(ExportVerify, ARangeNeedsOnlyItsOwnBlocks) {
  chain.info.oldest_block = 5;
  chain.info.head_state = HeadState::stale;
  EXPECT_TRUE(verify_export(config, {.first_block = 5, .last_block = 10}).value().verdict.has_passed());
  EXPECT_EQ(verify_export(config, {.first_block = 4, .last_block = 10}).value().verdict.name(), "incomplete");
  EXPECT_EQ(verify_export(config, {.last_block = 3}).value().verdict.name(), "incomplete");
}

TEST_F(ExportVerify, RejectsBlocksThatAreNotExported) {
  chain.info.head = 30;
  EXPECT_EQ(code_of(verify_export(config, {.last_block = 21})), Code::bad_request);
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
