// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/proof/proof_file.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "base/prng.hpp"
#include "node/proof/describe_proof.hpp"
#include "testing/source_dir.hpp"

namespace hanse::proof {
namespace {

struct Vectors : testing::Test {
  Result<Proven> check(const nlohmann::json& one, const std::string& text) const {
    const auto proof = TRY(parse_proof(text));
    return verify(Genesis::parse(all["geneses"][one["genesis"].get<std::size_t>()].get<std::string>()).value(), proof);
  }
  const nlohmann::json all =
      nlohmann::json::parse(std::ifstream(std::string(kSourceDir) + "/tests/proofs/vectors.json"));
};

TEST_F(Vectors, GoodOnesGiveTheirFacts) {
  ASSERT_GE(all["good"].size(), 30u);
  for (nlohmann::json one : all["good"]) {
    const auto proven = check(one, one["proof"].dump());
    ASSERT_TRUE(proven) << one["name"] << proven.error().text;
    one["facts"].erase("fingerprint");
    EXPECT_EQ(nlohmann::json::parse(facts_json(*proven)), one["facts"]) << one["name"];
  }
}

TEST_F(Vectors, EachPlantedFaultIsRefused) {
  ASSERT_GE(all["bad"].size(), 30u);
  for (const nlohmann::json& one : all["bad"]) EXPECT_FALSE(check(one, one["proof"].dump())) << one["name"];
}

TEST_F(Vectors, NothingMayFollowTheProofAndBytesBeginWith0x) {
  const nlohmann::json& one = all["good"][0];
  std::string text = one["proof"].dump();
  EXPECT_FALSE(check(one, text + '\0' + R"({"paid": 1})"));
  EXPECT_FALSE(check(one, text.erase(text.find("\"0x") + 1, 2)));
}

// The subject of an absence may change to another that is absent on the same path.
TEST_F(Vectors, AChangedDigitNeverProvesSomethingElse) {
  Prng prng(1);
  for (const nlohmann::json& one : all["good"]) {
    const std::string text = one["proof"].dump();
    const std::string facts = facts_json(check(one, text).value());
    for (int round = 0; round < 30; ++round) {
      std::string changed = text;
      changed[prng.below(changed.size())] = "0123456789abcdef"[prng.below(16)];
      const auto proven = check(one, changed);
      if (!proven || facts_json(*proven) == facts) continue;
      const auto fact = nlohmann::json::parse(facts_json(*proven))["fact"];
      const auto is_empty = [](const nlohmann::json& slot) { return slot["value"] == "0x" + std::string(64, '0'); };
      EXPECT_TRUE(fact["kind"] == "row" ? fact["value"].is_null()
                                        : !fact.at("exists") || std::ranges::any_of(fact["slots"], is_empty))
          << changed;
    }
  }
}

TEST(ProofWords, ShowATextOfTheChainAsText) {
  const std::string words =
      describe_proven({.fact = ProvenRow{"t\n\x1b[2J", to_bytes("a\" had no row"), to_bytes("\x1b")}});
  EXPECT_TRUE(words.starts_with(R"(After block 0, table "t\x0a\x1b[2J" had a row with key "a\" had no row".)"))
      << words;
  EXPECT_TRUE(words.contains("The row contained 0x1b.")) << words;
}

}  // namespace
}  // namespace hanse::proof
