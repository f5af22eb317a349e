// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sqlite/database.hpp"

#include <gtest/gtest.h>
#include <sqlite3.h>

namespace hanse::sqlite {
namespace {

Result<Database> open_for_test(const std::string& name) {
  return Database::open(name, SQLITE_OPEN_READWRITE,
                        [](int status, std::string_view message) { return fail(Code::io, "{}: {}", status, message); });
}

TEST(SqliteStatement, RunsAgainAfterReset) {
  Database database = open_for_test(":memory:").value();
  Statement query = database.prepare("SELECT ?, ?, ?").value();
  const std::string_view blob("a\0b", 3);
  for (const std::int64_t number : {INT64_MIN, INT64_MAX}) {
    query.bind_integer(number);
    query.bind_blob(blob);
    query.bind_null();
    ASSERT_TRUE(query.step().value());
    EXPECT_EQ(query.integer(0), number);
    EXPECT_EQ(query.bytes(1), blob);
    EXPECT_TRUE(query.is_null(2));
    EXPECT_FALSE(query.step().value());
    query.reset();
  }
}

TEST(SqliteStatement, ReturnsAFailedBindingFromStep) {
  Database database = open_for_test(":memory:").value();
  sqlite3_limit(database.handle(), SQLITE_LIMIT_LENGTH, 100);
  Statement query = database.prepare("SELECT ?, ?").value();
  query.bind_text_copy(std::string(101, 'x'));
  query.bind_text("fits");
  EXPECT_EQ(query.step().error().text, "18: string or blob too big");
}

TEST(SqliteDatabase, LetsTheCallerWordItsErrors) {
  EXPECT_EQ(open_for_test("/dev/null/missing").error().text, "14: unable to open database file");
  Database database = open_for_test(":memory:").value();
  EXPECT_EQ(database.run("DROP TABLE t").error().text, "1: no such table: t");
  EXPECT_EQ(database.prepare("SELECT * FROM t").error().text, "1: no such table: t");
}

}  // namespace
}  // namespace hanse::sqlite
