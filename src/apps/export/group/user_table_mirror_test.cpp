// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/user_table_mirror.hpp"

#include <gtest/gtest.h>

#include "apps/export/group/test_group.hpp"
#include "apps/export/group/user_table_rows.hpp"
#include "base/prng.hpp"

namespace hanse::exporter {
namespace {

constexpr Address kTableManager = built_in(0x1002);
constexpr std::size_t kNameColumn = 2;
constexpr std::size_t kKeyColumn = 4;
constexpr std::size_t kFieldsColumn = 6;
constexpr std::size_t kRawColumn = 7;
constexpr std::size_t kLossyColumn = 8;

using MirroredRows = std::map<std::string, std::string>;  // from table:key to the fields

// Restarts the mirror from the committed state for every step.
struct MirroredGroup : TestGroup {
  using TestGroup::TestGroup;

  void create_tables() {
    call(kTableManager, "createTable(string,(uint8,string,string[]))",
         {"orders", abi::tuple({U256(1), "id", list_of("v")})});
    call(kTableManager, "createKVTable(string,string,string)", {"kv", "k", "v"});
  }
  static abi::Tail list_of(abi::Value item) { return abi::list({&item, 1}); }
  void insert(std::string_view key, std::string_view value) {
    call(table("orders"), "insert((string,string[]))", {abi::tuple({key, list_of(value)})});
  }
  void set(std::string_view key, std::string_view value) { call(table("kv"), "set(string,string)", {key, value}); }

  Result<bool> step() {
    const auto mirror = TRY(UserTableMirror::open(options, client(), state));
    Batch batch;
    const bool is_current = TRY(mirror->advance(batch));
    apply_state_changes(state, batch.state_changes);
    const Rows& added = batch.rows_of(mirror->table());
    for (std::size_t i = 0; i < added.size(); ++i) {
      const std::string key = fmt::format("{}:{}", added.text(i, kNameColumn), added.text(i, kKeyColumn));
      if (added.is_deletion(i)) rows.erase(key);
      else rows[key] = added.text(i, kFieldsColumn);
    }
    return is_current;
  }
  std::optional<Code> catch_up() {
    for (int i = 0; i < 1'000; ++i) {
      const auto is_current = step();
      if (!is_current) return is_current.error().code;
      if (*is_current) return std::nullopt;
    }
    return Code::internal;
  }

  UserTableOptions options{.is_enabled = true};
  State state;
  MirroredRows rows;
};

TEST(UserTableMirror, ConvergesWhileRowsChangeDuringTheSnapshot) {
  for (std::uint64_t seed = 0; seed < 4; ++seed) {
    MirroredGroup group(seed < 2 ? Suite::standard : Suite::sm, seed % 2 == 0);
    group.limits.page_bytes = 200;
    group.create_tables();
    MirroredRows expected;
    Prng random(seed);
    for (int i = 0; i < 80; ++i) {
      const std::string key = std::to_string(static_cast<int>(random.below(20)) - 10);
      const std::string value = std::to_string(i);
      const std::string json = fmt::format(R"({{"v":"{}"}})", i);
      if (random.below(3) == 0) {
        group.set(key, value);
        expected["kv:" + key] = json;
      } else if (expected.erase("orders:" + key) > 0) {
        group.call(group.table("orders"), "remove(string)", {key});
      } else {
        group.insert(key, value);
        expected["orders:" + key] = json;
      }
      if (i > 40 && i % 5 == 0) group.step().value();
    }
    ASSERT_EQ(group.catch_up(), std::nullopt);
    EXPECT_EQ(group.rows, expected) << seed;
  }
}

TEST(UserTableMirror, ShowsAnAppendedColumnOnceTheRowIsWritten) {
  MirroredGroup group;
  ASSERT_EQ(group.catch_up(), std::nullopt);
  group.create_tables();
  group.insert("1", "a");
  group.insert("2", "b");
  group.set("k", "");
  group.call(kTableManager, "appendColumns(string,string[])", {"orders", MirroredGroup::list_of("w")});
  group.call(group.table("orders"), "update(string,(string,string)[])",
             {"2", MirroredGroup::list_of(abi::tuple({"w", "c"}))});
  const MirroredRows expected{
      {"kv:k", R"({"v":""})"}, {"orders:1", R"({"v":"a"})"}, {"orders:2", R"({"v":"b","w":"c"})"}};
  for (const std::uint64_t generation : {1U, 2U}) {  // from the writes, and from a snapshot
    group.rows.clear();
    group.options.generation = generation;
    ASSERT_EQ(group.catch_up(), std::nullopt);
    EXPECT_EQ(group.rows, expected);
  }
}

TEST(UserTableMirror, NeedsANewGenerationAfterAnOutageBeyondTheHistory) {
  MirroredGroup group(Suite::standard, true, 2);
  ASSERT_EQ(group.catch_up(), std::nullopt);
  for (int i = 0; i < 5; ++i) group.deploy();
  ASSERT_EQ(group.catch_up(), std::nullopt);  // A chain without tables needs no history.
  group.create_tables();
  for (const char* key : {"a", "b", "c"}) group.set(key, "1");
  EXPECT_EQ(group.catch_up(), Code::not_found);
  group.options.generation = 2;
  ASSERT_EQ(group.catch_up(), std::nullopt);
  EXPECT_EQ(group.rows.size(), 3U);
}

TEST(UserTableMirror, AcceptsOnlyAWiderSelection) {
  MirroredGroup group;
  group.create_tables();
  group.options.names = {"kv"};
  for (const char* key : {"1", "2"}) {
    group.set(key, "a");
    group.insert(key, "a");
    ASSERT_EQ(group.catch_up(), std::nullopt);
  }
  EXPECT_EQ(group.rows.size(), 2U);
  group.options.names = {};
  ASSERT_EQ(group.catch_up(), std::nullopt);
  EXPECT_EQ(group.rows.size(), 4U);
  group.options.names = {"kv"};
  EXPECT_EQ(group.catch_up(), Code::bad_config);
}

TEST(UserTableMirror, WaitsForALaggingNodeAndStopsOnAnotherChain) {
  MirroredGroup group;
  group.deploy();
  ASSERT_EQ(group.catch_up(), std::nullopt);
  MirroredGroup other;
  other.state = group.state;
  EXPECT_EQ(other.catch_up(), Code::timeout);
  other.create_tables();
  EXPECT_EQ(other.catch_up(), Code::wrong_genesis);
}

TEST(UserTableRows, KeepRawBytesAndOmitValuesThatDoNotFit) {
  Rows rows(make_user_table(1));
  const std::string binary("\0\xff", 2);
  add_user_table_row({.values = {{"a", binary}, {"b", std::string(2U << 20, '\1')}, {"c", "\""}}}, rows);
  EXPECT_EQ(rows.text(0, kFieldsColumn), "{\"a\":\"\uFFFD\uFFFD\",\"b\":null,\"c\":\"\\\"\"}");
  EXPECT_EQ(rows.text(0, kRawColumn), R"({"a":"0x00ff"})");
  EXPECT_EQ(rows.integer(0, kLossyColumn), 1);
}

TEST(UserTableOptions, AreOffByDefault) {
  const auto read = [](const std::string& line) {
    auto file = ConfigFile::parse("[tables]\n" + line, "export.ini").value();
    return read_user_table_options(file);
  };
  for (const char* line : {"", "user_tables = none", "user_tables = false"})
    EXPECT_FALSE(read(line).value().is_enabled);
  EXPECT_TRUE(read("user_tables = all").value().is_enabled);
  EXPECT_EQ(read("user_tables = a/b, /tables/all").value().names, (std::set<std::string>{"a/b", "all"}));
  for (const char* line : {"user_tables = a b", "user_tables = a,,b", "user_tables = /a"}) EXPECT_FALSE(read(line));
}

}  // namespace
}  // namespace hanse::exporter
