// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/policy/decision.hpp"

#include <gtest/gtest.h>

#include "access/auth/policy/policy_file.hpp"
#include "base/hex.hpp"

namespace hanse::auth {
namespace {

constexpr Access kPlainRead{MethodClass::read, Confined::denied}, kConfinedSend{MethodClass::send, Confined::allowed};
constexpr Access kAmop{MethodClass::messaging, Confined::allowed};
constexpr Address kOwned{{1}}, kListed{{2}}, kForeign{{3}};

Caller caller_with(const std::string& role_keys, const std::string& other_sections = "") {
  const Policy policy = parse_policy({"access.ini", other_sections + "\n[role r]\n" + role_keys}).value();
  return {"someone", policy.roles.at("r"), {kOwned}};
}

TEST(Decide, AppliesEachRule) {
  using enum Decision;
  const std::string listed = "classes = send\nsenders = " + to_hex0x(kListed);
  const std::tuple<std::string, Action, Decision> cases[] = {
      {"", {"eth_getLogs", kPlainRead}, class_missing},
      {"classes = status, send", {"eth_getLogs", kPlainRead}, class_missing},
      {"classes = read", {"eth_getLogs", kPlainRead, "any"}, allowed_by_class},
      {"methods = eth_get*", {"eth_getLogs", kPlainRead}, allowed_by_method},
      {"methods = eth_get", {"eth_getLogs", kPlainRead}, class_missing},
      {"classes = *\nmethods = eth_getLogs\ndenied_methods = eth_*", {"eth_getLogs", kPlainRead}, method_denied},
      {"classes = *\nmethods = eth_getProof\nconfined = yes", {"eth_getProof", kPlainRead}, closed_to_confined},
      {"classes = read\ngroups = a, trade*", {"eth_getLogs", kPlainRead, "trade1"}, allowed_by_class},
      {"classes = read\ngroups = a, trade*", {"eth_getLogs", kPlainRead, "ab"}, group_not_listed},
      {"classes = read\ngroups =", {"eth_getLogs", kPlainRead, "a"}, group_not_listed},
      {"classes = send", {"send", kConfinedSend, {}, kForeign}, allowed_by_class},
      {listed, {"send", kConfinedSend, {}, kListed}, allowed_by_class},
      {listed, {"send", kConfinedSend, {}, kOwned}, allowed_by_class},
      {listed, {"send", kConfinedSend, {}, kForeign}, sender_not_listed},
      {"classes = send\nsenders =", {"send", kConfinedSend, {}, kListed}, sender_not_listed},
      {"classes = send\nconfined = yes", {"send", kConfinedSend, {}, kOwned}, allowed_by_class},
      {"classes = send\nconfined = yes", {"send", kConfinedSend, {}, kForeign}, sender_not_listed},
      {"classes = messaging\ntopics = fx/*", {"publish", kAmop, {}, {}, "fx/eur"}, allowed_by_class},
      {"classes = messaging\ntopics = fx/*", {"publish", kAmop, {}, {}, "bonds"}, topic_not_listed},
  };
  for (const auto& [role_keys, action, expected] : cases) {
    const Caller caller = caller_with(role_keys);
    EXPECT_EQ(decide(caller, action), expected) << role_keys;
    EXPECT_TRUE(explain(caller, action, expected).contains("the role r")) << role_keys;
  }
}

TEST(Decide, QuotesAClientsTextSafely) {
  const std::string group = "a\nb" + std::string(1'000, 'x');
  const std::string text = explain(caller_with(""), {"m", kPlainRead, group}, Decision::group_not_listed);
  EXPECT_FALSE(text.contains('\n'));
  EXPECT_LT(text.size(), 200U);
}

TEST(ConfinementOf, UsesTheSelectorsOfTheSuite) {
  const Caller caller = caller_with("confined = yes\ncontracts = t",
                                    "[contract t]\nfunctions = balanceOf(address), *\naddress = " + to_hex0x(kListed));
  const Confinement standard = confinement_of(caller, Suite::standard, "group0");
  EXPECT_EQ(to_hex(standard.functions.at(0).selector), "70a08231");
  EXPECT_TRUE(standard.functions.at(1).selector.empty());
  EXPECT_NE(confinement_of(caller, Suite::sm, "group0").functions.at(0), standard.functions.at(0));
}

TEST(ConfinementOf, ListsAContractOnlyInItsGroups) {
  const Caller caller = caller_with("confined = yes\ncontracts = t",
                                    "[contract t]\ngroups = group0\nfunctions = *\naddress = " + to_hex0x(kListed));
  EXPECT_EQ(confinement_of(caller, Suite::standard, "group0").functions.size(), 1U);
  EXPECT_TRUE(confinement_of(caller, Suite::standard, "group1").functions.empty());
}

}  // namespace
}  // namespace hanse::auth
