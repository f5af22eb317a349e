// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/abi_text.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/uint256.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/contract_code.hpp"
#include "client/requests/contract_effects.hpp"
#include "testing/source_dir.hpp"

namespace hanse::client {
namespace {

using Values = std::vector<std::string>;

std::string encoded(std::string_view signature, const Values& values) {
  return to_hex(*encode_call(Suite::standard, *parse_signature(signature), values));
}

// The console's tests read the same table. A case without a value must be rejected.
TEST(AbiText, AgreesWithTheConsole) {
  const auto cases = nlohmann::json::parse(std::ifstream(std::string(kSourceDir) + "/tests/console/arguments.json"));
  ASSERT_FALSE(cases.empty());
  for (const auto& one : cases) {
    const auto types = parse_signature("f(" + one.at("type").get<std::string>() + ")").value().inputs;
    const auto actual = encode_values(types, {one.at("typed").get<std::string>()});
    EXPECT_EQ(actual.has_value(), one.contains("value")) << one.dump();
    if (!actual || !one.contains("value")) continue;
    const auto& value = one.at("value");
    EXPECT_EQ(*actual, encode_values(types, {value.is_string() ? value.get<std::string>() : value.dump()}).value())
        << one.dump();
  }
}

TEST(AbiText, KeepsCommasInJsonStrings) {
  const auto types = parse_signature("f(string[])").value().inputs;
  const Bytes data = encode_values(types, {"[\n\"a, b\",\n\"c\"]"}).value();
  EXPECT_EQ(decode_values(types, data).value(), Values{R"(["a, b",c])"});
}

TEST(AbiText, PrintsListsOfTextsSoThatTheyReadBack) {
  const Values texts = {R"("")",   R"("a")",  R"("a,b")", R"("null")", R"("'a")",    R"("a'")", R"("'")",
                        R"("{a")", R"("a}")", R"("{a}")", R"(" ")",    R"("a:\"b")", R"("\"")", R"("{\"a\":1}")"};
  const auto types = parse_signature("f(string[],(string),string[],(string[],string),(string,string)[])")->inputs;
  for (const std::string& a : texts) {
    for (const std::string& b : texts) {
      const Values typed = {fmt::format("[{}]", a), fmt::format("({})", a), fmt::format("[{},{}]", a, b),
                            fmt::format("([{}],{})", a, b), fmt::format("[({0},{1}),({1},{0})]", a, b)};
      const Bytes data = encode_values(types, typed).value();
      const Values printed = decode_values(types, data).value();
      EXPECT_TRUE(encode_values(types, printed).value_or(Bytes()) == data) << testing::PrintToString(printed);
    }
  }
  const Values unambiguous = {"[{a}]", "(it's)", "[a,]", R"((["a,b"],))", "[(,)]"};
  EXPECT_EQ(decode_values(types, encode_values(types, unambiguous).value()).value(), unambiguous);
}

TEST(AbiText, AcceptsParameterNames) {
  for (const char* text : {"pay(address to, (uint id, string memo)[] items)(bool ok)",
                           "function pay(address payable to, (uint id,string)[] calldata) external returns (bool)"}) {
    const AbiFunction function = parse_signature(text).value();
    EXPECT_EQ(function.canonical, "pay(address,(uint256,string)[])");
    EXPECT_EQ(function.inputs[1].element[0].element[0].name, "id");
    EXPECT_EQ(function.outputs.size(), 1u);
  }
  for (const char* text : {"f(address uint256)", "f(address a b)", "f(to)", "f(uint8) uint8", "call f(uint8)"})
    EXPECT_FALSE(parse_signature(text)) << text;
}

TEST(ContractErrors, AreFoundInSolidityDeclarations) {
  const Bytes output = encode_call(Suite::standard, parse_signature("Over(uint8)").value(), {"7"}).value();
  for (const char* abi :
       {"function f()\nerror Over(\n  uint8 limit\n);", R"abi(["error Over(uint8)", "error Under()"])abi"})
    EXPECT_EQ(describe_custom_error(abi, output).value_or(""), "Over(7)") << abi;
}

TEST(ContractEvents, AreDecodedWithTheEmittersAbiOrAnyOther) {
  const std::string own = "0x" + std::string(40, '1'), proxy = "0x" + std::string(40, '2');
  const std::string payer = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
  const std::string topic =
      to_hex0x(hash_of(Suite::standard, as_bytes(std::string_view("Paid(string,address,string)"))));
  const auto log = [&](const std::string& emitter, const Values& topics) {
    const Bytes data = encode_values(parse_signature("(string)").value().inputs, {"a\x1b\n\xc2\x9b"}).value();
    return nlohmann::json{{"address", emitter}, {"topics", topics}, {"data", to_hex0x(data)}};
  };
  const Values topics{topic, topic, "0x" + std::string(24, '0') + payer.substr(2)};
  const nlohmann::json receipt{
      {"logs", nlohmann::json::array({log(own, topics), log(proxy, topics), log(own, {topic})})}};
  const std::vector<KnownContract> known{
      {"Other", "", "event Paid(string indexed a, address indexed b, string c)"},
      {"Own", own, "event Paid(string indexed key, address indexed payer, string memo)"}};
  const auto events = decode_events(receipt.dump(), known, [](const Address&) { return true; });
  ASSERT_EQ(events.size(), 3u);
  EXPECT_EQ(events[0].contract, "Own");
  EXPECT_EQ(events[0].values.at(0).shown, "hash " + topic);
  EXPECT_EQ(events[0].values.at(1).name, "payer");
  EXPECT_EQ(events[0].values.at(1).shown, payer);
  EXPECT_EQ(events[0].values.at(2).shown, R"("a\u001b\n\xc2\x9b")");
  EXPECT_EQ(events[1].name, "Paid");
  EXPECT_EQ(events[2].name, "");
  EXPECT_EQ(decode_events(receipt.dump(), known, [](const Address&) { return false; })[0].name, "");
}

// The examples of the ABI's specification.
TEST(AbiText, EncodesTheExamplesOfTheSpecification) {
  EXPECT_EQ(encoded("baz(uint32,bool)", {"69", "true"}),
            "cdcd77c0"
            "0000000000000000000000000000000000000000000000000000000000000045"
            "0000000000000000000000000000000000000000000000000000000000000001");
  EXPECT_EQ(encoded("bar(bytes3[2])", {"[0x616263,0x646566]"}),
            "fce353f6"
            "6162630000000000000000000000000000000000000000000000000000000000"
            "6465660000000000000000000000000000000000000000000000000000000000");
  EXPECT_EQ(encoded("sam(bytes,bool,uint256[])", {"0x64617665", "true", "[1,2,3]"}),
            "a5643bf2"
            "0000000000000000000000000000000000000000000000000000000000000060"
            "0000000000000000000000000000000000000000000000000000000000000001"
            "00000000000000000000000000000000000000000000000000000000000000a0"
            "0000000000000000000000000000000000000000000000000000000000000004"
            "6461766500000000000000000000000000000000000000000000000000000000"
            "0000000000000000000000000000000000000000000000000000000000000003"
            "0000000000000000000000000000000000000000000000000000000000000001"
            "0000000000000000000000000000000000000000000000000000000000000002"
            "0000000000000000000000000000000000000000000000000000000000000003");
}

TEST(AbiText, ReadsBackWhatItWrote) {
  const auto function = parse_signature("f(string,uint256[][2],int8,address,bytes,string[],bool)").value();
  const Values values = {"grüezi",   "[[1,2],[]]", "-128", "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266",
                         "0x010203", "[a,bb]",     "true"};
  EXPECT_EQ(decode_values(function.inputs, *encode_values(function.inputs, values)).value(), values);
}

TEST(AbiText, TuplesStandAmongTheirNeighboursUnlessTheyHoldAText) {
  const auto fixed = parse_signature("f((uint8,bool),uint8)((string,uint256)[])").value();
  EXPECT_EQ(fixed.canonical, "f((uint8,bool),uint8)");
  EXPECT_EQ(to_hex(*encode_values(fixed.inputs, {"(1,true)", "2"})),
            "0000000000000000000000000000000000000000000000000000000000000001"
            "0000000000000000000000000000000000000000000000000000000000000001"
            "0000000000000000000000000000000000000000000000000000000000000002");
  const Values listed = {"[(a,1),(bb,2)]"};
  const Bytes encoded = *encode_values(fixed.outputs, listed);
  EXPECT_EQ(decode_values(fixed.outputs, encoded).value(), listed);
  EXPECT_EQ(encoded.size(), 32u * (2 + 2 + 2 * 4));

  const auto select = parse_signature("f((uint8,string,string)[],(uint32,uint32))(tuple(string,string[])[2])").value();
  EXPECT_EQ(select.canonical, "f((uint8,string,string)[],(uint32,uint32))");
  const Values conditions = {"[(0,name,alice),(4,age,30)]", "(0,500)"}, rows = {"[(alice,[30,x]),(,[])]"};
  EXPECT_EQ(decode_values(select.inputs, *encode_values(select.inputs, conditions)).value(), conditions);
  EXPECT_EQ(decode_values(select.outputs, *encode_values(select.outputs, rows)).value(), rows);
  EXPECT_FALSE(encode_values(select.inputs, {"[(0,name)]", "(0,500)"}).has_value());
  EXPECT_FALSE(encode_values(select.inputs, {"[]", "0,500"}).has_value());
}

TEST(AbiText, UsesTheHashOfTheSuite) {
  const auto function = parse_signature("get()(uint)").value();
  EXPECT_EQ(to_hex(*encode_call(Suite::standard, function, {})), "6d4ce63c");
  EXPECT_NE(to_hex(*encode_call(Suite::sm, function, {})), "6d4ce63c");
  EXPECT_EQ(parse_signature("f(uint, int)")->canonical, "f(uint256,int256)");
  EXPECT_EQ(parse_signature("f(uint[],int[2][],uint08)")->canonical, "f(uint256[],int256[2][],uint8)");
}

TEST(AbiText, TakesValuesAsPeopleTypeThem) {
  const auto same = [](const char* signature, const char* typed, const char* plain) {
    EXPECT_EQ(encoded(signature, {typed}), encoded(signature, {plain})) << signature << ' ' << typed;
  };
  same("f(uint8)", " 0X1F\r\n", "31");
  same("f(address)", "\tF39FD6E51AAD88F6F4CE6AB8827279CFFFB92266 ", "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266");
  same("f(uint8[])", " [ \"1\", 2 ]", "[1,2]");
  EXPECT_EQ(parse_signature(" transfer (address , uint) (bool) ")->canonical, "transfer(address,uint256)");

  const auto texts =
      parse_signature("f(string[],string)")->inputs;  // JSON's in a list; elsewhere each character counts
  const auto values = decode_values(texts, *encode_values(texts, {R"(["a","say \"b\"",c"d])", " \"a\" "}));
  EXPECT_EQ(*values, (Values{R"([a,say "b",c"d])", " \"a\" "}));
  const auto pair = parse_signature("f((string,uint8))")->inputs;
  EXPECT_EQ(decode_values(pair, *encode_values(pair, {R"(("a, b",1))"}))->front(), R"(("a, b",1))");
  EXPECT_EQ(*encode_values(texts, {R"(["a, b"])", ""}), *encode_values(texts, {R"(["a\u002c b"])", ""}));
}

TEST(AbiText, RefusesValuesThatDoNotFit) {
  const std::pair<const char*, const char*> wrong[] = {
      {"f(uint8)", "256"},   {"f(uint8)", "-1"},      {"f(int8)", "128"},         {"f(int8)", "-129"}, {"f(bool)", "1"},
      {"f(address)", "0x1"}, {"f(bytes2)", "0x0102ff"}, {"f(uint8[2])", "[1]"},   {"f(uint8[])", "1"}, {"f(uint256)", "ten"},
  };
  for (const auto& [signature, value] : wrong)
    EXPECT_EQ(encode_values(parse_signature(signature)->inputs, {value}).error().code, Code::bad_request) << signature << ' ' << value;
  EXPECT_TRUE(encode_values(parse_signature("f(int8)")->inputs, {"-128"}).has_value());
  EXPECT_FALSE(encode_values(parse_signature("f(int8)")->inputs, {}).has_value());
}

TEST(AbiText, RefusesSignaturesItDoesNotKnow) {
  for (const char* text : {"", "f", "f(", "f)(", "f(uint7)", "f(uint264)", "f(())", "f((uint8)", "f((uint8)))",
                           "f((uint8,))", "f(uint8)(uint8)(uint8)", "f((((((uint8))))))", "f(bytes33)", "f(uint8[0])",
                           "f(uint8[][][][][])", "f(uint8)x", "f(,)"})
    EXPECT_FALSE(parse_signature(text).has_value()) << text;
}

TEST(AbiText, RefusesOffsetsThatMakeMuchOfLittleData) {
  const auto types = parse_signature("f(uint8[][][])")->inputs;
  constexpr std::size_t kCount = 24;      // lists of lists whose offsets all lead to the same words, which are zeros
  Bytes data;
  const auto word = [&](std::uint64_t value) { append(data, U256(value).to_be()); };
  word(32);
  for (int level = 0; level < 2; ++level) {
    word(kCount);
    for (std::size_t i = 0; i < kCount; ++i) word(32 * kCount);
  }
  word(kCount);
  for (std::size_t i = 0; i < kCount; ++i) word(0);
  const auto values = decode_values(types, data);
  ASSERT_FALSE(values.has_value());
  EXPECT_EQ(values.error().code, Code::too_large);
}

TEST(AbiText, RefusesDataThatClaimsMoreThanItHas) {
  const auto types = parse_signature("f(uint256[],string)")->inputs;
  const Bytes good = *encode_values(types, {"[1,2]", "text"});
  for (std::size_t size = 0; size < good.size(); ++size) (void)decode_values(types, BytesView(good).first(size));
  for (std::size_t i = 0; i < good.size(); ++i)
    for (std::uint8_t flip : {0x01, 0x80, 0xff}) {
      Bytes bad = good;
      bad[i] ^= flip;
      (void)decode_values(types, bad);
    }
  EXPECT_FALSE(decode_values(types, BytesView(good).first(100)).has_value());
  // Each element of the outer array points at the outer array again: the text, not the data, would explode.
  const auto nested = parse_signature("f(uint8[][][][])")->inputs;
  Bytes bomb(32 * 400);
  for (std::size_t at = 0; at < bomb.size(); at += 32) bomb[at + 31] = 32;
  (void)decode_values(nested, bomb);
}

}  // namespace
}  // namespace hanse::client
