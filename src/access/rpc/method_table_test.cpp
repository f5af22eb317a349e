// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/method_table.hpp"

#include <gtest/gtest.h>
#include <simdjson.h>

#include <fstream>

#include "access/rpc/facades.hpp"
#include "testing/source_dir.hpp"

namespace hanse::rpc {
namespace {

struct Held {
  std::vector<Reply>* replies;
};
void hold(const Held& held, Params&, Reply reply) { held.replies->push_back(std::move(reply)); }
void answer(const Held&, Params&, Reply reply) { reply("1"); }
constexpr Method<Held> kMethods[] = {
    {"long", classes::kRead, {}, Type::any, hold, "", kNever, true},
    {"short", classes::kRead, {{{"hash", Type::hash, false}}}, Type::any, answer, ""},
    {"two",
     classes::kRead,
     {{{"one", Type::any}, {"block", Type::block_number}, {"other", Type::any, false}}},
     Type::any,
     answer,
     ""},
};

static_assert(!std::is_default_constructible_v<auth::Access>, "a method without a class must not compile");

TEST(MethodTable, BoundsWhatRunsLong) {
  Registry metrics;
  const MethodTable<Held> table(kMethods, "test", metrics);
  std::vector<Reply> replies;
  int answered = 0, refused = 0;
  Params none(nullptr);
  const auto ask = [&](std::string_view method) {
    table.dispatch({&replies}, method, none, [&](Outcome outcome) { ++(outcome ? answered : refused); });
  };
  for (int i = 0; i < kLongRequestsMax + 5; ++i) ask("long");
  EXPECT_EQ(refused, 5);
  ask("short");
  EXPECT_EQ(answered, 1);                       // what is short is not held up
  replies[0]("1");
  replies[1] = {};                              // answered, and dropped without an answer: both make room
  ask("long"), ask("long"), ask("long");
  EXPECT_EQ(refused, 6);
}

TEST(MethodTable, BoundsTheBytesOfLongRequests) {
  Registry metrics;
  const MethodTable<Held> table(kMethods, "test", metrics);
  std::vector<Reply> replies;
  int refused = 0;
  Params heavy(nullptr, kLongRequestBytesMax / 2);
  const auto ask = [&] {
    table.dispatch({&replies}, "long", heavy, [&](Outcome outcome) { refused += outcome ? 0 : 1; });
  };
  ask(), ask(), ask();
  EXPECT_EQ(refused, 1);
  replies[0]("1");
  ask();
  EXPECT_EQ(refused, 1);
}

TEST(MethodTable, RefusesParametersThatAMethodDoesNotHave) {
  Registry metrics;
  const MethodTable<Held> table(kMethods, "test", metrics, true);
  const auto answer_to = [&](std::string_view method, std::string_view json) {
    simdjson::dom::parser parser;
    const simdjson::dom::array array = parser.parse(json).get_array().value();
    Params params(&array);
    std::string text;
    table.dispatch({}, method, params, [&](Outcome outcome) { text = outcome ? *outcome : outcome.error().message; });
    return text;
  };
  EXPECT_EQ(answer_to("short", "[]"), "1");
  EXPECT_EQ(answer_to("short", "[null]"), "1");
  EXPECT_EQ(answer_to("short", "[null, 1]"), "too many arguments, want at most 1");
  EXPECT_TRUE(answer_to("short", R"(["0x12"])").starts_with("invalid params: hash"));
  EXPECT_EQ(answer_to("two", "[1]"), "missing value for required argument 1 (block)");
  EXPECT_EQ(answer_to("two", R"([1, "latest"])"), "1");
  EXPECT_EQ(answer_to("two", R"([1, "0x)" + std::string(64, 'a') + R"("])"),
            "block: expected a block number or tag, not a hash");
}

// The page is written from the tables. To update it, run the test with HANSE_UPDATE_DOCS=1.
TEST(MethodTable, ThePageForPeopleIsThatOfTheTables) {
  std::ifstream file(std::string(kSourceDir) + "/docs/reference/rpc.md");
  const std::string page((std::istreambuf_iterator<char>(file)), {});
  if (std::getenv("HANSE_UPDATE_DOCS") != nullptr)
    std::ofstream(std::string(kSourceDir) + "/docs/reference/rpc.md") << methods_page();
  EXPECT_TRUE(page == methods_page()) << "docs/reference/rpc.md is out of date; run ./dev docs";
}

}  // namespace
}  // namespace hanse::rpc
