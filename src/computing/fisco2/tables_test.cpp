// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <map>

#include "base/hex.hpp"
#include "base/prng.hpp"
#include "computing/fisco2/fisco2_fixture.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

struct Fisco2Tables : Fisco2Fixture {};
INSTANTIATE_TEST_SUITE_P(Suites, Fisco2Tables, testing::Values(Suite::standard, Suite::sm));

TEST_P(Fisco2Tables, ValidateTheirNames) {
  std::string many_fields = "f";
  for (int i = 0; i < 300; ++i) many_fields += fmt::format(",f{}", i);
  const struct {
    std::string name;
    std::string key;
    std::string fields;
    std::int64_t code;
  } cases[] = {
      {std::string(49, 't'), "k", "v", -50002},
      {"t", std::string(65, 'k'), "v", -50003},
      {"t", "k", std::string(65, 'v'), -50003},
      {"t", "k", many_fields, -50004},
      {"t", "k", std::string(2000, ','), -50004},
      {"t", "k", "v,v", -50007},
      {"t", "k", "k", -50007},
      {"", "k", "v", -50008},
      {"t/1", "k", "v", -50008},
      {"t", "k", "", -50008},
      {"t", "k", "v,", -50008},
      {"t", "k", "_id_", -50008},
      {"t", "k\"", "v", -50008},
  };
  for (const auto& each : cases)
    EXPECT_EQ(revert_code(kFactory, kCreateTable, {each.name, each.key, each.fields}), each.code) << &each - cases;
  const std::string longest(48, '$');
  EXPECT_EQ(code(kFactory, kCreateTable, {longest, std::string(64, 'k'), "@v_1"}), 0);
  EXPECT_EQ(code(kFactory, kCreateTable, {longest, "k", "v"}), -50001);
  EXPECT_EQ(code(kKeyValueFactory, kCreateTable, {longest, "k", "v"}), -50001);
}

TEST_P(Fisco2Tables, CrudReturnsRowsInInsertionOrder) {
  create();
  EXPECT_EQ(insert("x", R"({"a":"2","b":"\"q\""})"), 1);
  EXPECT_EQ(insert("x", R"({"k":"ignored","a":"1"})"), 1);
  EXPECT_EQ(insert("y", "{}"), 1);
  EXPECT_EQ(select("x"), R"([{"k":"x","a":"2","b":"\"q\""},{"k":"x","a":"1","b":""}])");
  EXPECT_EQ(select("x", R"({"k":{"eq":"x"},"limit":{"limit":"1,5"}})"), R"([{"k":"x","a":"1","b":""}])");
  EXPECT_EQ(select("x", R"({"unknown":{"ne":"1"}})"), "[]");
  EXPECT_EQ(select("z"), "[]");
  EXPECT_EQ(output(kCrud, "desc(string)", {"t"}), abi::encode({"k", "a,b"}));
  EXPECT_EQ(output(kCrud, "desc(string)", {"missing"}), abi::encode({"", ""}));
  EXPECT_EQ(text(kCrud, "select(string,string,string,string)", {"_sys_tables_", "u_t", "{}", ""}),
            R"([{"table_name":"u_t","key_field":"k","value_field":"a,b"}])");
}

TEST_P(Fisco2Tables, CrudFailsWithTheCodesOfTheSdk) {
  EXPECT_EQ(insert("x", "{}"), -50100);
  create();
  EXPECT_EQ(insert("x", "{"), -51500);
  EXPECT_EQ(remove("x", "{"), -51501);
  EXPECT_EQ(remove("x", R"({"a":{"like":"1"}})"), -51502);
  EXPECT_EQ(update("x", R"({"k":"y"})", "{}"), -51503);
  constexpr std::string_view kInsert = "insert(string,string,string,string)";
  EXPECT_EQ(revert_code(kCrud, kInsert, {"t", "x", R"({"c":"1"})", ""}), -50008);
  EXPECT_EQ(revert_code(kCrud, kInsert, {"t", std::string(256, 'x'), "{}", ""}), -50005);
  EXPECT_EQ(revert_code(kCrud, kInsert, {"t"}), -50191);
  const std::string longest(255, 'x');
  EXPECT_EQ(insert(longest, "{}"), 1);
  EXPECT_EQ(remove(longest, "{}"), 1);
}

TEST_P(Fisco2Tables, AFieldThatWasNeverSetFailsEveryCondition) {
  create();
  insert("old", R"({"b":"1"})");
  config.features.set(Feature::fisco2_rules_v2);
  insert("x", R"({"b":"1"})");
  insert("x", R"({"a":"","b":"2"})");
  EXPECT_EQ(select("x"), R"([{"k":"x","b":"1"},{"k":"x","a":"","b":"2"}])");
  for (const std::string_view test : {R"("eq":"")", R"("ne":"5")", R"("lt":"5")", R"("ge":"0")"}) {
    const std::string condition = fmt::format(R"({{"a":{{{}}}}})", test);
    EXPECT_EQ(select("x", condition), R"([{"k":"x","a":"","b":"2"}])") << test;
    EXPECT_EQ(select("old", condition), R"([{"k":"old","a":"","b":"1"}])") << test;
  }
  EXPECT_EQ(remove("x", R"({"a":{"lt":"5"}})"), 1);
  EXPECT_EQ(update("x", R"({"a":"3"})", "{}"), 1);
  EXPECT_EQ(select("x", R"({"a":{"lt":"5"}})"), R"([{"k":"x","a":"3","b":"1"}])");
}

TEST_P(Fisco2Tables, ARowThatIsOnlyComparedCostsOneGasPerByte) {
  create();
  constexpr std::uint64_t kRows = 20, kSize = 10'000;
  for (std::uint64_t i = 0; i < kRows; ++i) insert("x", fmt::format(R"({{"a":"{}","b":"{:{}}"}})", i, "", kSize));
  const auto gas_of = [&](std::string_view condition) {
    return ask(kCrud, "select(string,string,string,string)", {"t", "x", condition, ""}).gas_used;
  };
  const std::string_view none = R"({"a":{"eq":"none"}})";
  const std::uint64_t all_before = gas_of("{}");
  EXPECT_GT(gas_of(none), 30 * kRows * kSize);
  config.features.set(Feature::fisco2_rules_v2);
  EXPECT_GT(gas_of(none), kRows * kSize);
  EXPECT_LT(gas_of(none), 2 * kRows * kSize);
  EXPECT_GE(gas_of("{}"), all_before);
}

TEST_P(Fisco2Tables, RandomChangesAgreeWithAListOfRows) {
  create();
  Prng prng(7);
  std::map<std::string, std::vector<std::pair<std::uint64_t, int>>> model;
  std::int64_t removed = 0;
  for (int step = 0; step < 600; ++step) {
    const std::string key = prng.below(2) == 0 ? "x" : "y";
    auto& rows = model[key];
    const std::uint64_t bound = prng.below(6);
    const std::uint64_t offset = prng.below(3);
    const std::uint64_t count = prng.below(6);
    const auto condition = fmt::format(R"({{"a":{{"ge":"{}"}},"limit":{{"limit":"{},{}"}}}})", bound, offset, count);
    std::vector<std::size_t> selected;
    for (std::size_t i = 0, matched = 0; i < rows.size() && selected.size() < count; ++i)
      if (rows[i].first >= bound && matched++ >= offset) selected.push_back(i);
    const std::uint64_t action = prng.below(4);
    if (action == 0) {
      ASSERT_EQ(remove(key, condition), std::ssize(selected));
      removed += std::ssize(selected);
      for (; !selected.empty(); selected.pop_back()) rows.erase(rows.begin() + static_cast<int>(selected.back()));
    } else if (action == 1) {
      ASSERT_EQ(update(key, fmt::format(R"({{"b":"{}"}})", step), condition), std::ssize(selected));
      for (const std::size_t i : selected) rows[i].second = step;
    } else {
      ASSERT_EQ(insert(key, fmt::format(R"({{"a":"{}","b":"{}"}})", bound, step)), 1);
      rows.emplace_back(bound, step);
    }
    std::string expected;
    for (const auto& [a, b] : rows)
      expected += fmt::format(R"({}{{"k":"{}","a":"{}","b":"{}"}})", expected.empty() ? "" : ",", key, a, b);
    ASSERT_EQ(select(key), "[" + expected + "]") << "step " << step;
  }
  EXPECT_GT(removed, 100);
}

TEST_P(Fisco2Tables, RemovedRowsLeaveNoStateAndCostNoGas) {
  create();
  journal->end_transaction(true);
  const std::size_t entries = journal->diff().value().size();
  journal->begin_transaction();
  const auto select_gas = [&] {
    return ask(kCrud, "select(string,string,string,string)", {"t", "x", "{}", ""}).gas_used;
  };
  insert("x", R"({"a":"1"})");
  const std::uint64_t gas = select_gas();
  for (int i = 0; i < 20; ++i) insert("x", R"({"a":"2"})");
  EXPECT_GT(select_gas(), gas + 40'000);
  EXPECT_EQ(remove("x", R"({"a":{"eq":"2"}})"), 20);
  EXPECT_EQ(select_gas(), gas);
  EXPECT_EQ(remove("x", "{}"), 1);
  journal->end_transaction(true);
  EXPECT_EQ(journal->diff().value().size(), entries);
}

TEST_P(Fisco2Tables, EntriesStoreText) {
  create();
  const Address entry = object(object(kFactory, "openTable(string)", {"t"}), "newEntry()");
  const U256 highest = abi::signed_number(-1);
  const std::string long_text = std::string(32, 'a') + "b";
  output(entry, "set(string,int256)", {"int", abi::signed_number(-5)});
  output(entry, "set(string,uint256)", {"uint", highest});
  output(entry, "set(string,address)", {"address", U256::from_be(sender)});
  output(entry, "set(string,string)", {"text", "replaced"});
  output(entry, "set(string,string)", {"text", long_text});
  EXPECT_EQ(text(entry, "getString(string)", {"int"}), "-5");
  EXPECT_EQ(text(entry, "getString(string)", {"address"}), to_hex(sender));
  EXPECT_EQ(text(entry, "getString(string)", {"missing"}), "");
  EXPECT_EQ(code(entry, "getInt(string)", {"int"}), -5);
  EXPECT_EQ(output(entry, "getUInt(string)", {"uint"}), abi::encode({highest}));
  EXPECT_EQ(object(entry, "getAddress(string)", {"address"}), sender);
  EXPECT_EQ(object(entry, "getAddress(string)", {"missing"}), Address());
  EXPECT_EQ(output(entry, "getBytes32(string)", {"text"}), Bytes(32, 'a'));
  EXPECT_EQ(output(entry, "getBytes64(string)", {"text"}), to_bytes(long_text + std::string(31, '\0')));
  EXPECT_EQ(revert_code(entry, "getInt(string)", {"missing"}), -50195);
  EXPECT_EQ(revert_code(entry, "getInt(string)", {"uint"}), -50195);
  EXPECT_EQ(revert_code(entry, "getUInt(string)", {"int"}), -50195);
  EXPECT_EQ(revert_code(entry, "getAddress(string)", {"text"}), -50102);
}

TEST_P(Fisco2Tables, ConditionObjectsSelectRows) {
  create();
  for (int a = -2; a <= 4; ++a) insert("x", fmt::format(R"({{"a":{},"b":"{}"}})", a, a == 0 ? to_hex(sender) : "b"));
  const Address table = object(kFactory, "openTable(string)", {"t"});
  const auto count = [&](std::string_view signature, Arguments arguments) {
    const Address condition = object(table, "newCondition()");
    output(condition, signature, arguments);
    return code(object(table, "select(string,address)", {"x", U256::from_be(condition)}), "size()", {});
  };
  const U256 minus_one = abi::signed_number(-1);
  EXPECT_EQ(count("EQ(string,int256)", {"a", minus_one}), 1);
  EXPECT_EQ(count("NE(string,int256)", {"a", minus_one}), 6);
  EXPECT_EQ(count("GT(string,int256)", {"a", minus_one}), 5);
  EXPECT_EQ(count("GE(string,int256)", {"a", minus_one}), 6);
  EXPECT_EQ(count("LT(string,int256)", {"a", minus_one}), 1);
  EXPECT_EQ(count("LE(string,int256)", {"a", minus_one}), 2);
  EXPECT_EQ(count("EQ(string,string)", {"b", "b"}), 6);
  EXPECT_EQ(count("NE(string,string)", {"b", "b"}), 1);
  EXPECT_EQ(count("EQ(string,address)", {"b", U256::from_be(sender)}), 1);
  EXPECT_EQ(count("limit(int256)", {U256(3)}), 3);
  EXPECT_EQ(count("limit(int256)", {minus_one}), 7);
  EXPECT_EQ(count("limit(int256,int256)", {U256(5), U256(3)}), 2);
}

TEST_P(Fisco2Tables, ObjectsHaveOneKindAndLastOneTransaction) {
  EXPECT_EQ(object(kFactory, "openTable(string)", {"t"}), Address());
  EXPECT_EQ(revert_code(kKeyValueFactory, "openTable(string)", {"t"}), -50100);
  create();
  const Address table = object(kFactory, "openTable(string)", {"t"});
  const U256 entry = U256::from_be(object(table, "newEntry()"));
  const U256 condition = U256::from_be(object(table, "newCondition()"));
  EXPECT_EQ(revert_code(table, "insert(string,address)", {"x", condition}), -50194);
  EXPECT_EQ(revert_code(table, "insert(string,address)", {"x", U256(2)}), -50194);
  EXPECT_EQ(code(table, "insert(string,address)", {"x", entry}), 1);
  output(address_in(entry), "set(string,string)", {"k", "y"});
  EXPECT_EQ(revert_code(table, "update(string,address,address)", {"x", entry, condition}), -51503);
  const Address entries = object(table, "select(string,address)", {"x", condition});
  EXPECT_EQ(text(object(entries, "get(int256)", {U256()}), "getString(string)", {"k"}), "x");
  EXPECT_EQ(revert_code(entries, "get(int256)", {U256(1)}), -50194);
  EXPECT_EQ(revert_code(entries, "get(int256)", {abi::signed_number(-1)}), -50194);
  next_transaction();
  EXPECT_EQ(revert_code(table, "newEntry()", {}), -50194);
}

TEST_P(Fisco2Tables, ObjectsPayForMemoryAndAreBounded) {
  create();
  const Address table = object(kFactory, "openTable(string)", {"t"});
  const Address entry = object(table, "newEntry()");
  output(entry, "set(string,string)", {"a", std::string(1 << 20, '\0')});
  ASSERT_EQ(code(table, "insert(string,address)", {"x", U256::from_be(entry)}), 1);
  const U256 condition = U256::from_be(object(table, "newCondition()"));
  EXPECT_GT(ask(entry, "set(string,string)", {"b", ""}).gas_used, (1U << 20) / 32 * 100);
  int copies = 1;
  while (copies < 20 && ask(table, "select(string,address)", {"x", condition}).ending == vm::Ending::success) ++copies;
  EXPECT_EQ(copies, 15);
}

TEST_P(Fisco2Tables, KeyValueTablesKeepFieldsThatAreNotSet) {
  create();
  const Address table = object(kKeyValueFactory, "openTable(string)", {"t"});
  EXPECT_EQ(output(table, "get(string)", {"x"}), Bytes(64));
  for (const std::string_view field : {"a", "b"}) {
    const Address entry = object(table, "newEntry()");
    output(entry, "set(string,string)", {field, field});
    EXPECT_EQ(code(table, "set(string,address)", {"x", U256::from_be(entry)}), 1);
  }
  EXPECT_EQ(select("x"), R"([{"k":"x","a":"a","b":"b"}])");
  EXPECT_EQ(code(table, "get(string)", {"x"}), 1);
  EXPECT_EQ(text(object(table, "get(string)", {"x"}), "getString(string)", {"b"}), "b");
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
