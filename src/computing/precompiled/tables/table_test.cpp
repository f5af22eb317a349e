// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/contract_fixture.hpp"
#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::precompiled {
namespace {

const Address kManager = built_in(0x1002);
constexpr std::string_view kCreate = "createTable(string,(string,string[]))",
                           kCreateOrdered = "createTable(string,(uint8,string,string[]))",
                           kCreateKeyValue = "createKVTable(string,string,string)",
                           kInsert = "insert((string,string[]))",
                           kSelect = "select((uint8,string,string)[],(uint32,uint32))",
                           kUpdate = "update((uint8,string,string)[],(uint32,uint32),(string,string)[])",
                           kRemove = "remove((uint8,string,string)[],(uint32,uint32))",
                           kCount = "count((uint8,string,string)[])";

struct Where {
  std::uint64_t op;
  std::string_view field, value;
};

struct Tables : ContractFixture {
  std::int64_t create(std::string_view name, std::string_view key, std::initializer_list<std::string_view> values) {
    return code(kManager, kCreate, {name, abi::tuple({key, texts(values)})});
  }
  Address open(std::string_view name) {
    return address_in(U256::from_be(output(kManager, "openTable(string)", {name})));
  }
  std::int64_t insert(const Address& table, std::string_view key, std::initializer_list<std::string_view> values) {
    return code(table, kInsert, {abi::tuple({key, texts(values)})});
  }
  // "key:value,value key:value…"
  static std::string read(abi::Reader entry) {
    std::string text(entry.text().value());
    text += ':';
    auto values = entry.list().value();
    for (std::size_t i = 0; i < values.size; ++i) text += (i ? "," : "") + std::string(values.items.text().value());
    return text;
  }
  std::string select(const Address& table, std::string_view key) {
    const Bytes found = output(table, "select(string)", {key});
    return read(abi::Reader(found).tuple().value());
  }
  static abi::Tail all_of(std::initializer_list<Where> conditions) {
    std::vector<abi::Value> list;
    for (const Where& one : conditions) list.push_back(abi::tuple({U256(one.op), one.field, one.value}));
    return abi::list(list);
  }
  std::string select(const Address& table, std::initializer_list<Where> conditions, std::uint64_t offset = 0,
                     std::uint64_t count = 500) {
    const Bytes found = output(table, kSelect, {all_of(conditions), U256(offset), U256(count)});
    auto entries = abi::Reader(found).list().value();
    std::string text;
    for (std::size_t i = 0; i < entries.size; ++i) text += (i ? " " : "") + read(entries.items.tuple().value());
    return text;
  }
  Address people() {
    EXPECT_EQ(create("people", "name", {"city", "age"}), 0);
    const Address table = open("people");
    for (const auto& [name, city, age] : {std::tuple("ann", "Bern", "30"),
                                          {"bob", "Basel", "4"},
                                          {"carl", "Bern", "25"},
                                          {"dora", "Genf", "30"},
                                          {"eve", "Bern", "61"}})
      EXPECT_EQ(insert(table, name, {city, age}), 1);
    return table;
  }
};

TEST_P(Tables, RowsAreFoundByKey) {
  const Address table = people();
  EXPECT_TRUE(is_table(table));
  EXPECT_EQ(open("/tables/people"), table);
  EXPECT_EQ(open("nobody"), Address{});
  EXPECT_EQ(select(table, "bob"), "bob:Basel,4");
  EXPECT_EQ(select(table, "zoe"), ":");
  EXPECT_EQ(insert(table, "bob", {"Genf", "5"}), -51506);
  EXPECT_EQ(code(table, "update(string,(string,string)[])",
                 {"bob", abi::list(std::vector<abi::Value>{abi::tuple({"age", "5"})})}),
            1);
  EXPECT_EQ(select(table, "bob"), "bob:Basel,5");
  EXPECT_EQ(code(table, "update(string,(string,string)[])", {"zoe", abi::list({})}), -51507);
  EXPECT_EQ(code(table, "remove(string)", {"bob"}), 1);
  EXPECT_EQ(code(table, "remove(string)", {"bob"}), -51508);
  EXPECT_EQ(select(table, "bob"), ":");
}

TEST_P(Tables, RowsAreFoundByConditions) {
  const Address table = people();
  EXPECT_EQ(select(table, {{1, "name", "b"}, {2, "name", "e"}}), "bob:Basel,4 carl:Bern,25 dora:Genf,30");
  EXPECT_EQ(select(table, {{0, "name", "bob"}, {3, "name", "dora"}}), "carl:Bern,25 dora:Genf,30");
  EXPECT_EQ(select(table, {{4, "name", "eve"}}), "eve:Bern,61");
  EXPECT_EQ(select(table, {{5, "name", "eve"}, {5, "name", "ann"}, {5, "city", "Bern"}}), "bob:Basel,4 dora:Genf,30");
  EXPECT_EQ(select(table, {{6, "city", "Be"}, {7, "age", "0"}}), "ann:Bern,30");
  EXPECT_EQ(select(table, {{8, "name", "a"}, {8, "city", "er"}}), "ann:Bern,30 carl:Bern,25");
  EXPECT_EQ(select(table, {{6, "name", "d"}}), "dora:Genf,30");
  EXPECT_EQ(select(table, {{0, "name", "c"}, {2, "name", "b"}}), "");
  EXPECT_EQ(select(table, {{4, "city", "Bern"}}, 1, 1), "carl:Bern,25");
  EXPECT_EQ(select(table, {{4, "city", "Bern"}}, 3), "");
  EXPECT_EQ(select(table, {{4, "city", "Bern"}}, 0, 0), "");
  EXPECT_EQ(code(table, kCount, {all_of({{4, "city", "Bern"}})}), 3);
  EXPECT_EQ(code(table, "count((uint8,string)[])", {abi::list(std::vector<abi::Value>{abi::tuple({U256(0), "ann"})})}),
            4);
}

TEST_P(Tables, ManyRowsChangeAtOnce) {
  const Address table = people();
  const auto younger = abi::list(std::vector<abi::Value>{abi::tuple({"age", "18"})});
  EXPECT_EQ(code(table, kUpdate, {all_of({{4, "city", "Bern"}}), U256(1), U256(500), younger}), 2);
  EXPECT_EQ(select(table, {{4, "age", "18"}}), "carl:Bern,18 eve:Bern,18");
  EXPECT_EQ(code(table, kRemove, {all_of({{4, "age", "18"}}), U256(0), U256(1)}), 1);
  const auto above_bob = abi::list(std::vector<abi::Value>{abi::tuple({U256(0), "bob"})});
  EXPECT_EQ(code(table, "remove((uint8,string)[],(uint32,uint32))", {above_bob, U256(1), U256(9)}), 1);
  EXPECT_EQ(select(table, {{1, "name", ""}}), "ann:Bern,30 bob:Basel,4 dora:Genf,30");
}

TEST_P(Tables, NumbersAreInTheirOwnOrder) {
  EXPECT_EQ(code(kManager, kCreateOrdered, {"n", abi::tuple({U256(1), "id", texts({"v"})})}), 0);
  const Address table = open("n");
  for (const auto* id : {"10", "9", "-1", "0", "-9223372036854775808", "9223372036854775807"})
    EXPECT_EQ(insert(table, id, {id}), 1);
  EXPECT_EQ(select(table, {{0, "id", "-2"}, {2, "id", "11"}}), "-1:-1 0:0 9:9 10:10");
  EXPECT_EQ(select(table, {{8, "id", "922"}}),
            "-9223372036854775808:-9223372036854775808 9223372036854775807:9223372036854775807");
  EXPECT_EQ(select(table, "9"), "9:9");
  for (const auto* wrong : {"", "09", "+9", "9 ", "x", "9223372036854775808"})
    EXPECT_EQ(refusal(table, kInsert, {abi::tuple({wrong, texts({"v"})})}),
              "The key cannot be converted to a number(int64)");
}

TEST_P(Tables, AreDescribed) {
  people();
  EXPECT_EQ(output(kManager, "desc(string)", {"people"}), abi::encode({abi::tuple({"name", texts({"city", "age"})})}));
  EXPECT_EQ(output(kManager, "descWithKeyOrder(string)", {"/people"}),
            abi::encode({abi::tuple({U256(0), "name", texts({"city", "age"})})}));
  EXPECT_EQ(output(kManager, "desc(string)", {"none"}), abi::encode({abi::tuple({"", texts({})})}));
}

TEST_P(Tables, GetFurtherColumns) {
  const Address table = people();
  EXPECT_EQ(code(kManager, "appendColumns(string,string[])", {"people", texts({"job"})}), 0);
  EXPECT_EQ(select(table, "ann"), "ann:Bern,30,") << "rows from before have nothing there";
  EXPECT_EQ(insert(table, "fay", {"Genf", "20", "cook"}), 1);
  EXPECT_EQ(select(table, {{4, "job", "cook"}}), "fay:Genf,20,cook");
  EXPECT_EQ(code(kManager, "appendColumns(string,string[])", {"people", texts({"x", "age"})}), -50007);
  EXPECT_EQ(code(kManager, "appendColumns(string,string[])", {"people", texts({"name"})}), -50007);
  EXPECT_EQ(code(kManager, "appendColumns(string,string[])", {"none", texts({"x"})}), -50100);
  EXPECT_EQ(refusal(kManager, "appendColumns(string,string[])", {"people", texts({"a,b"})}), "invalid field: a,b");
}

TEST_P(Tables, KeepOneValueOfAKey) {
  EXPECT_EQ(code(kManager, kCreateKeyValue, {"kv", "k", "v"}), 0);
  const Address table = open("kv");
  EXPECT_EQ(code(table, "set(string,string)", {"a", "1"}), 1);
  EXPECT_EQ(code(table, "set(string,string)", {"a", "2"}), 1);
  EXPECT_EQ(output(table, "get(string)", {"a"}), abi::encode({U256(1), "2"}));
  EXPECT_EQ(output(table, "get(string)", {"b"}), abi::encode({U256(0), ""}));
  EXPECT_EQ(refusal(table, "set(string,string)", {"", "2"}), "Table insert entry key is empty");
  EXPECT_EQ(code(table, "set(string,string)", {std::string(255, 'k'), "2"}), 1);
  EXPECT_EQ(refusal(table, "set(string,string)", {std::string(256, 'k'), "2"}),
            "size of value/key greater than255 error code: -50005");
  EXPECT_EQ(refusal(table, "select(string)", {"a"}), "the contract has no such function");
  EXPECT_EQ(refusal(people(), "get(string)", {"a"}), "the contract has no such function");
}

TEST_P(Tables, NamesHaveTheirLimits) {
  const std::string longest(42, 't'), field(64, 'f');
  EXPECT_EQ(create(longest, "k", {"v"}), 0);
  EXPECT_EQ(create(longest, "k", {"v"}), -50001);
  EXPECT_EQ(create("/tables/" + longest, "k", {"v"}), -50001);
  EXPECT_EQ(create("fields", field, {"v"}), 0);
  const auto refused = [&](std::string_view name, std::string_view key,
                           std::initializer_list<std::string_view> values) {
    return refusal(kManager, kCreate, {name, abi::tuple({key, texts(values)})});
  };
  EXPECT_EQ(refused(longest + "t", "k", {"v"}), "errorCode: -50002 tableName length overflow 50");
  EXPECT_EQ(refused("a-b", "k", {"v"}).substr(0, 26), "Invalid table name \"a-b\", ");
  EXPECT_EQ(refused("t", field + "f", {"v"}), "errorCode: -50003table field name length overflow 64");
  EXPECT_NE(refused("t", "k", {field + "f"}), "");
  EXPECT_EQ(refused("t", "k", {"v", "v"}), "duplicated field: v");
  for (const auto* wrong : {"", "_a", "a b", "a,b", "\xc3\xa4"})
    EXPECT_EQ(refused("t", "k", {wrong}), "invalid field: " + std::string(wrong));
  for (const auto* path : {"", "/", "a//b", "_a/", "a/b/c/d/e/f"})
    EXPECT_EQ(refused(path, "k", {"v"}), "Create table error.") << path;
  EXPECT_EQ(refusal(kManager, kCreateOrdered, {"t", abi::tuple({U256(2), "k", texts({"v"})})}),
            "2 KeyOrder not exist!");

  std::vector<std::string> names;
  for (int i = 0; i < 205; ++i) names.push_back(fmt::format("{:04}", i));  // 1024 with their commas
  std::vector<abi::Value> fields(names.begin(), names.end());
  EXPECT_EQ(code(kManager, kCreate, {"wide", abi::tuple({"k", abi::list(fields)})}), 0);
  fields.emplace_back("x");
  EXPECT_EQ(refusal(kManager, kCreate, {"wider", abi::tuple({"k", abi::list(fields)})}),
            "total table field name length overflow 1024");
}

TEST_P(Tables, EntriesAndConditionsHaveTheirLimits) {
  const Address table = people();
  EXPECT_EQ(insert(table, std::string(255, 'k'), {"", ""}), 1);
  const auto refused = [&](std::string_view key, std::initializer_list<std::string_view> values) {
    return refusal(table, kInsert, {abi::tuple({key, texts(values)})});
  };
  EXPECT_EQ(refused(std::string(256, 'k'), {"", ""}), "size of value/key greater than255 error code: -50005");
  EXPECT_EQ(refused("", {"", ""}), "Table insert entry key is empty");
  EXPECT_EQ(refused("k", {""}), "Table insert entry fields number mismatch");
  const auto selected = [&](std::initializer_list<Where> conditions, std::uint64_t offset, std::uint64_t count) {
    return refusal(table, kSelect, {all_of(conditions), U256(offset), U256(count)});
  };
  EXPECT_EQ(selected({{4, "name", "ann"}}, 0, 501), "Limit overflow.");
  EXPECT_EQ(selected({{4, "name", "ann"}}, 0xffff'ffff, 1), "Limit overflow.");
  EXPECT_EQ(selected({{4, "name", "ann"}}, 1ull << 32, 1), "an argument has more than 32 bits");
  EXPECT_EQ(selected({{9, "name", "ann"}}, 0, 1), "9 ConditionOP not exist!");
  EXPECT_EQ(selected({{4, "size", "9"}}, 0, 1), "Table condition fields not found");
  EXPECT_EQ(selected({}, 0, 1), "Condition is empty");
  const auto updated = [&](std::string_view field) {
    return refusal(
        table, kUpdate,
        {all_of({{4, "name", "ann"}}), U256(0), U256(1), abi::list(std::vector<abi::Value>{abi::tuple({field, "x"})})});
  };
  EXPECT_EQ(updated("name"), "Table update fields cannot contains key field");
  EXPECT_EQ(updated("size"), "Table update fields not found");
}

// Places of texts are the caller's to choose: a megabyte of input must not become two hundred.
TEST_P(Tables, OneTextInManyPlacesIsBounded) {
  std::vector<std::string> names;
  for (int i = 0; i < 200; ++i) names.push_back(fmt::format("f{:03}", i));
  const std::vector<abi::Value> fields(names.begin(), names.end());
  EXPECT_EQ(code(kManager, kCreate, {"wide", abi::tuple({"k", abi::list(fields)})}), 0);
  abi::Tail values{to_bytes(U256(200).to_be())};
  for (int i = 0; i < 200; ++i) append(values.bytes, U256(200 * 32).to_be());
  append(values.bytes, U256(1 << 20).to_be());
  values.bytes.resize(values.bytes.size() + (1 << 20));
  EXPECT_EQ(refusal(open("wide"), kInsert, {abi::tuple({"a", values})}), "the row exceeds 16777216 bytes");
}

TEST_P(Tables, AreContractsToOtherContracts) {
  const Address table = people();
  output(built_in(0x100e), "setWriter(string,address,bool)", {"/tables/people", U256(), U256(1)});
  journal->end_transaction(true);
  state.apply(*journal->diff());
  const Address caller = proxy_of(table, vm::CALL);
  EXPECT_EQ(insert(caller, "zoe", {"Chur", "7"}), 1);
  EXPECT_EQ(insert(caller, "zoe", {"Chur", "7"}), -51506);
  EXPECT_EQ(refusal(caller, kInsert, {abi::tuple({"x", texts({})})}), "Table insert entry fields number mismatch");
  const Address reader = proxy_of(table, vm::STATICCALL);
  EXPECT_EQ(select(reader, "ann"), "ann:Bern,30");
  EXPECT_EQ(refusal(reader, kInsert, {abi::tuple({"yan", texts({"", ""})})}), "cannot modify state in a static call");
  EXPECT_EQ(ask(proxy_of(table, vm::DELEGATECALL), "select(string)", {"ann"}).ending, vm::Ending::reverted);
  for (const Address& contract : {table, kManager}) {
    put(vm::address(0x7002), vm::Assembly().push(BytesView(contract)).op({vm::EXTCODESIZE}).return_top());
    begin();
    EXPECT_FALSE(U256::from_be(start(message(vm::address(0x7002)))->output).is_zero())
        << "compilers ask before they call";
  }
}

TEST_P(Tables, GoWithTheFrameThatMadeThem) {
  const Address maker = vm::address(0x7003);
  const Bytes call = call_of(suite, kCreateKeyValue, {"kv", "k", "v"});
  vm::Assembly code;
  for (std::size_t at = 0; at < call.size(); at += 32) {
    Bytes word = to_bytes(BytesView(call).subspan(at, std::min<std::size_t>(32, call.size() - at)));
    word.resize(32);
    code.push(BytesView(word)).push(at).op({vm::MSTORE});
  }
  put(maker, code.call(kManager, 0, call.size()).revert());
  begin();
  EXPECT_EQ(start(message(maker))->ending, vm::Ending::reverted);
  EXPECT_EQ(open("kv"), Address{});
  journal->end_transaction(true);
  EXPECT_TRUE(journal->diff()->empty());
}

TEST_P(Tables, WorkIsPaidFor) {
  const Address table = people();
  const Bytes call = call_of(suite, kSelect, {all_of({{4, "city", "Bern"}}), U256(0), U256(500)});
  const auto ends = [&](std::uint64_t gas) {
    vm::Message poor = message(table, call);
    poor.gas_limit = gas;
    return start(poor)->ending;
  };
  EXPECT_EQ(ends(60'000), vm::Ending::success);
  EXPECT_EQ(ends(35'000), vm::Ending::halted);
  EXPECT_EQ(refusal(kTables, "select(string)", {"ann"}),
            "there is no table at this address; get the table's address from openTable");
  EXPECT_EQ(refusal(table_address(suite, "/tables/none"), "select(string)", {"ann"}),
            "there is no table at this address; get the table's address from openTable");
}

INSTANTIATE_TEST_SUITE_P(Both, Tables, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
