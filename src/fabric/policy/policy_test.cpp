// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/policy/policy.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

IdentityPtr member(const std::string& msp_id, std::uint8_t number, Role role = Role::peer, std::string problem = "") {
  return std::make_shared<const Identity>(Identity{.msp_id = msp_id,
                                                   .fingerprint = Hash{{number}},
                                                   .problem = std::move(problem),
                                                   .roles = 1u | 1u << static_cast<unsigned>(role)});
}

Signers signed_by(std::initializer_list<IdentityPtr> identities) {
  Signers signers;
  for (const IdentityPtr& one : identities) signers.add(one);
  return signers;
}

// By way of the wire, as every policy comes.
Policy policy_in(std::string_view text) {
  return Policy::from(decode<SignaturePolicyEnvelope>(encode(parse_policy(text).value())).value()).value();
}

TEST(PolicyText, ReadsAnyCaseQuotesAndBlanks) {
  EXPECT_EQ(
      policy_in(" and ( \"a.b.Peer\",\r\n\toutOf(2,'B.member' , 'C.admin', Or('D.client','E.orderer')))\n").text(),
      "AND('a.b.peer', OutOf(2, 'B.member', 'C.admin', OR('D.client', 'E.orderer')))");
}

TEST(PolicyText, RefusesWhatIsNoPolicy) {
  for (const char* text : {"", "AND()", "AND('A.peer'", "AND('A.peer',)", "OR('A.peer) ", "OR('A.boss')", "OR('.peer')",
                           "OR(A.peer)", "XOR('A.peer')", "OutOf('A.peer')", "OutOf(-1, 'A.peer')", "OR('A.peer') x"})
    EXPECT_FALSE(parse_policy(text)) << text;
}

// Approvals agree only if their bytes do, whichever tool wrote them.
TEST(PolicyText, NumbersPrincipalsAsThePeerCommandDoes) {
  const SignaturePolicyEnvelope envelope = parse_policy("OR('A.member', AND('B.member', 'C.member'))").value();
  EXPECT_TRUE(envelope.identities == (std::vector{principal_of("B", Role::member), principal_of("C", Role::member),
                                                  principal_of("A", Role::member)}));
  EXPECT_EQ(envelope.rule->n_out_of->rules[0].signed_by, 2);
}

TEST(Policy, IsJudgedAHundredDeepAndNoDeeper) {
  std::string text = "'A.peer'";
  for (int depth = 0; depth < 100; ++depth) text.insert(0, "OR('B.peer', ").append(")");
  EXPECT_TRUE(policy_in(text).is_satisfied_by(signed_by({member("A", 1)})));
  EXPECT_FALSE(policy_in(text).is_satisfied_by(signed_by({member("C", 1)})));
  EXPECT_FALSE(parse_policy("AND(" + text + ")"));
}

TEST(Policy, CountsAnIdentityOnceAndAnInvalidOneNever) {
  const Policy two = policy_in("AND('A.member', 'A.peer')");
  EXPECT_TRUE(two.is_satisfied_by(signed_by({member("A", 1), member("A", 2)})));
  EXPECT_FALSE(two.is_satisfied_by(signed_by({member("A", 1), member("A", 1)})));
  EXPECT_FALSE(two.is_satisfied_by(signed_by({member("A", 1), member("A", 2, Role::peer, "revoked")})));
  EXPECT_FALSE(two.is_satisfied_by(signed_by({member("A", 1), member("B", 2)})));
}

TEST(Policy, IsGreedyAsInFabric) {
  const IdentityPtr peer = member("A", 1), client = member("A", 2, Role::client);
  EXPECT_TRUE(policy_in("AND('A.member', 'A.peer')").is_satisfied_by(signed_by({client, peer})));
  EXPECT_FALSE(policy_in("AND('A.member', 'A.peer')").is_satisfied_by(signed_by({peer, client})));
  EXPECT_TRUE(policy_in("OR(AND('A.peer', 'B.peer'), 'A.peer')").is_satisfied_by(signed_by({peer})));
  EXPECT_FALSE(policy_in("AND(OR('A.peer', 'A.client'), 'A.client')").is_satisfied_by(signed_by({peer, client})));
}

TEST(Policy, CountsTheGroupsBelowAnImplicitOne) {
  const std::vector<PolicyPtr> below{std::make_shared<Policy>(policy_in("'A.peer'")),
                                     std::make_shared<Policy>(policy_in("'B.peer'")), nullptr};
  const auto is_satisfied_by = [&](std::int32_t rule, const Signers& signers) {
    return Policy::from({"Writers", rule}, below).value().is_satisfied_by(signers);
  };
  const Signers one = signed_by({member("A", 1)}), two = signed_by({member("A", 1), member("B", 2)});
  EXPECT_TRUE(is_satisfied_by(kAny, one) && is_satisfied_by(kMajority, two));
  EXPECT_FALSE(is_satisfied_by(kAny, {}) || is_satisfied_by(kMajority, one) || is_satisfied_by(kAll, two));
  EXPECT_TRUE(Policy::from({"Writers", kMajority}, {}).value().is_satisfied_by({}));
}

TEST(Policy, RefusesRulesThatNameNobody) {
  for (const SignaturePolicy& rule : {SignaturePolicy{}, SignaturePolicy{1}, SignaturePolicy{-1}})
    EXPECT_FALSE(Policy::from({0, rule, {principal_of("A", Role::peer)}}));
  EXPECT_FALSE(
      Policy::from(n_out_of(1, {{PrincipalKind::role, "\xff"}})).value().is_satisfied_by(signed_by({member("A", 1)})));
}

// Whoever writes a key chooses its policy, and every peer reads that for each later write.
TEST(Policy, BoundsWhatItsPrincipalsCost) {
  EXPECT_FALSE(Policy::from({0, SignaturePolicy{0}, std::vector<MspPrincipal>(100'000)}));
  const auto combined_holds = [](std::size_t count) {
    const CombinedPrincipal all{std::vector(count, principal_of("A", Role::peer))};
    return Policy::from(n_out_of(1, {{PrincipalKind::combined, encode(all)}}))
        .value()
        .is_satisfied_by(Signers(member("A", 1)));
  };
  EXPECT_TRUE(combined_holds(3));
  EXPECT_FALSE(combined_holds(1000));
  EXPECT_LT(policy_in("'" + std::string(100'000, 'A') + ".peer'").text().size(), 1000u);
}

IdentityPtr under(ValidationRules rules, unsigned number, unsigned roles = 1, std::string problem = "") {
  const Hash fingerprint{{static_cast<std::uint8_t>(number), static_cast<std::uint8_t>(number >> 8)}};
  return std::make_shared<const Identity>(Identity{
      .msp_id = "A", .fingerprint = fingerprint, .problem = std::move(problem), .roles = roles, .rules = rules});
}

TEST(Policy, MatchesMorePrincipalsUnderFabricsRules) {
  const auto combined = [](std::size_t count) {
    return MspPrincipal{PrincipalKind::combined,
                        encode(CombinedPrincipal{std::vector(count, principal_of("A", Role::member))})};
  };
  const struct {
    const char* name;
    MspPrincipal principal;
    std::size_t roles;
    const char* problem;
    bool by_legacy, by_fabric;
  } cases[] = {
      {"16 parts", combined(16), 1, "", true, true},
      {"17 parts", combined(17), 1, "", false, true},
      {"nominal", {PrincipalKind::anonymity, ""}, 1, "", false, true},
      {"nominal and revoked", {PrincipalKind::anonymity, ""}, 0, "revoked", false, true},
      {"anonymous", {PrincipalKind::anonymity, encode(NumberValue{1})}, 1, "", false, false},
      {"a revoked member", principal_of("A", Role::member), 0, "revoked", false, false},
      {"a revoked entry of admincerts", principal_of("A", Role::admin), 2, "revoked", false, true},
  };
  for (const auto& test : cases) {
    const Policy policy = Policy::from(n_out_of(1, {test.principal})).value();
    const auto accepts = [&](ValidationRules rules) {
      return policy.is_satisfied_by(Signers(under(rules, 1, static_cast<unsigned>(test.roles), test.problem)));
    };
    EXPECT_EQ(accepts(ValidationRules::legacy), test.by_legacy) << test.name;
    EXPECT_EQ(accepts(ValidationRules::fabric), test.by_fabric) << test.name;
  }
}

TEST(Policy, CountsAnyNumberOfSignersUnderFabricsRules) {
  for (const ValidationRules rules : {ValidationRules::legacy, ValidationRules::fabric}) {
    Signers signers;
    for (unsigned i = 0; i < kSignersMax; ++i) signers.add(under(rules, i));
    signers.add(under(rules, kSignersMax, 3));
    EXPECT_EQ(policy_in("'A.admin'").is_satisfied_by(signers), rules == ValidationRules::fabric);
    EXPECT_FALSE(policy_in("AND('A.admin', 'A.admin')").is_satisfied_by(signers));
  }
}

}  // namespace
}  // namespace hanse::fabric
