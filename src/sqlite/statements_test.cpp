// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sqlite/statements.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "base/temporary_folder.hpp"

namespace hanse::sqlite {
namespace {

class SqliteStatements : public testing::Test {
 protected:
  using Json = nlohmann::json;

  SqliteStatements() {
    std::ofstream(file_).close();
    database_ = open_database(file_, Access::write).value();
    run_script(database_.get(), "CREATE TABLE t (k PRIMARY KEY, v); INSERT INTO t VALUES (1, 'one')").value();
  }

  Result<Json> run(std::string_view statement, const std::vector<Json>& values = {}) const {
    return run_statement(database_.get(), statement, values);
  }

  const TemporaryFolder folder_{"sqlite"};
  const std::string file_ = folder_.path() / "test.db";
  DatabaseHandle database_;
};

TEST_F(SqliteStatements, ReturnEachValueAsItWasBound) {
  const std::vector<Json> values{
      nullptr, INT64_MIN, INT64_MAX, 0.5, "", "1", "'; DROP TABLE t; --", std::string("a\0b", 3)};
  for (const Json& value : values) {
    const Json rows = run("SELECT ?1 AS v", std::vector<Json>(1, value)).value();
    EXPECT_EQ(rows.at(0).at("v").dump(), value.dump());
  }
}

TEST_F(SqliteStatements, ReturnABlobAsAStringAndNoRowsAsAnArray) {
  EXPECT_EQ(run("SELECT x'6869' AS v").value().dump(), R"([{"v":"hi"}])");
  EXPECT_EQ(run("SELECT v FROM t WHERE k = 2").value().dump(), "[]");
}

TEST_F(SqliteStatements, ReportAFailureOfEachStage) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"SELECT ?1 FROM absent", "no such table"},
      {"SELECT 1", "out of range"},
      {"INSERT INTO t VALUES (?1, 'again')", "UNIQUE"},
      {"SELECT ?1 UNION ALL SELECT abs(-9223372036854775807 - ?1)", "overflow"}};
  for (const auto& [statement, cause] : cases) {
    const auto rows = run(statement, std::vector<Json>(1, Json(1)));
    ASSERT_FALSE(rows) << statement;
    EXPECT_EQ(rows.error().code, Code::io);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, cause, rows.error().text);
  }
}

TEST_F(SqliteStatements, TellWhetherTheyCanWrite) {
  for (const auto& [statement, expected] : {std::pair("SELECT * FROM t", true), {"DELETE FROM t WHERE k = 2", false}}) {
    bool is_read_only = !expected;
    ASSERT_TRUE(run_statement(database_.get(), statement, {}, &is_read_only));
    EXPECT_EQ(is_read_only, expected) << statement;
  }
}

TEST_F(SqliteStatements, StopAScriptAtItsFirstError) {
  EXPECT_FALSE(run_script(database_.get(), "INSERT INTO t VALUES (1, 'again'); DELETE FROM t"));
  EXPECT_EQ(run("SELECT * FROM t").value().size(), 1U);
}

TEST_F(SqliteStatements, CannotWriteThroughAReader) {
  database_ = open_database(file_, Access::read).value();
  EXPECT_TRUE(run("SELECT * FROM t"));
  EXPECT_FALSE(run("DELETE FROM t"));
}

TEST_F(SqliteStatements, OpenOnlyExistingFiles) {
  for (const std::string& path : {file_ + ".absent", std::string(":memory:"), "file:" + file_, std::string()})
    EXPECT_FALSE(open_database(path, Access::write)) << path;
}

}  // namespace
}  // namespace hanse::sqlite
