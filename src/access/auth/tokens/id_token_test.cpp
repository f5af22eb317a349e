// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/tokens/id_token.hpp"

#include <gtest/gtest.h>

#include "access/auth/tokens/test_signer.hpp"

namespace hanse::auth {
namespace {

class IdTokenCheck : public testing::Test {
 protected:
  Result<IdToken> verify(JsonMembers claims, const JsonMembers& header = {}) const {
    claims.emplace("nonce", R"("n-1")");
    return verify_id_token(signer_.sign("ES256", test_claims(claims), header), keys_, rules_, kTokenTestNowMs);
  }

  const TestSigner signer_{"P-256"};
  KeySet keys_ = KeySet::parse_file(signer_.jwk()).value();
  IdTokenRules rules_{"https://login.example", "hanse", "n-1", "name", "groups"};
};

TEST_F(IdTokenCheck, YieldsTheUser) {
  const auto user = verify({{"name", R"("Alice")"}, {"groups", R"(["ops"])"}, {"typ", R"("ID")"}});
  ASSERT_EQ(verdict_of(user), "accepted");
  EXPECT_EQ(user->subject, "alice");
  EXPECT_EQ(user->name, "Alice");
  EXPECT_EQ(user->groups, std::vector<std::string>{"ops"});
  EXPECT_FALSE(user->has_groups_overage);
}

TEST_F(IdTokenCheck, RejectsWrongClaims) {
  const std::vector<std::array<std::string, 3>> cases{{"iss", R"("https://other.example")", "(iss)"},
                                                      {"aud", R"("other")", "(aud)"},
                                                      {"aud", R"(["hanse","other"])", "(azp)"},
                                                      {"azp", R"("other")", "(azp)"},
                                                      {"exp", "1800000000", "expired"},
                                                      {"iat", "", "iat"},
                                                      {"nonce", R"("n-2")", "nonce"},
                                                      {"nonce", "", "nonce"},
                                                      {"typ", R"("Bearer")", "not an ID token"}};
  for (const auto& [name, value, reason] : cases) {
    const std::string verdict = verdict_of(verify({{name, value}}));
    EXPECT_TRUE(verdict.contains(reason)) << name << ": " << verdict;
  }
  EXPECT_FALSE(verify({}, {{"typ", R"("at+jwt")"}}));
  EXPECT_TRUE(verify({{"aud", R"(["hanse","other"])"}, {"azp", R"("hanse")"}}));
}

TEST_F(IdTokenCheck, NeverAcceptsAnEmptyNonce) {
  rules_.nonce = "";
  EXPECT_FALSE(verify({{"nonce", R"("")"}}));
}

TEST_F(IdTokenCheck, RejectsAnotherKey) {
  for (const char* id : {"key-1", "key-2"}) {
    keys_ = KeySet::parse_file(TestSigner("P-256", id).jwk()).value();
    const auto user = verify({});
    ASSERT_FALSE(user);
    EXPECT_EQ(user.error().code, Code::refused);
  }
}

TEST_F(IdTokenCheck, ReportsOmittedGroups) {
  EXPECT_TRUE(verify({{"_claim_names", R"({"groups":"src1"})"}}).value().has_groups_overage);
  EXPECT_TRUE(verify({{"hasgroups", "true"}}).value().has_groups_overage);
}

TEST(UserInfo, MustBeAboutTheUserOfTheIdToken) {
  constexpr std::string_view kResponse = R"({"sub":"alice","groups":["ops"]})";
  EXPECT_EQ(groups_in_user_info(kResponse, "alice", "groups").value(), std::vector<std::string>{"ops"});
  EXPECT_FALSE(groups_in_user_info(kResponse, "bob", "groups"));
  EXPECT_FALSE(groups_in_user_info(R"({"groups":["ops"]})", "alice", "groups"));
}

}  // namespace
}  // namespace hanse::auth
