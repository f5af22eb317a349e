// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/rules.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric::ca {
namespace {

TEST(CaRules, AnAffiliationIsWithinItsAncestorsOnly) {
  EXPECT_TRUE(is_within("org1.sales", ""));
  EXPECT_TRUE(is_within("org1.sales", "org1"));
  EXPECT_TRUE(is_within("org1", "org1"));
  EXPECT_FALSE(is_within("org10", "org1"));
  EXPECT_FALSE(is_within("org1", "org1.sales"));
  EXPECT_FALSE(is_within("", "org1"));
}

TEST(CaRules, ARegistrarPassesOnOnlyWhatItHas) {
  const Identity registrar{"r",
                           "client",
                           "org1",
                           {{"hf.Registrar.Roles", "client, Peer"},
                            {"hf.Registrar.DelegateRoles", "client,peer"},
                            {"hf.Registrar.Attributes", "app.*,email,hf.*"},
                            {"hf.Revoker", "true"},
                            {"hf.GenCRL", "false"}}};
  const std::vector<std::pair<Attributes, bool>> cases{
      {{{"app.role", "x"}, {"email", "x"}}, true},
      {{{"emails", "x"}}, false},
      {{{"hf.Revoker", "true"}}, true},
      {{{"hf.Revoker", "yes"}}, false},
      {{{"hf.GenCRL", "true"}}, false},
      {{{"hf.IntermediateCA", "false"}}, false},
      {{{"hf.Type", "admin"}}, false},
      {{{"hf.EnrollmentID", "admin"}}, false},
      {{{"hf.Unknown", "x"}}, false},
      {{{"hf.Registrar.Roles", "peer"}}, true},
      {{{"hf.Registrar.Roles", "peer,admin"}}, false},
      {{{"hf.Registrar.Roles", "*"}}, false},
      {{{"hf.Registrar.Roles", "peer"}, {"hf.Registrar.DelegateRoles", "peer"}}, true},
      {{{"hf.Registrar.Roles", "peer"}, {"hf.Registrar.DelegateRoles", "client"}}, false},
      {{{"hf.Registrar.Attributes", "app.sales.*"}}, true},
      {{{"hf.Registrar.Attributes", "*"}}, false},
      {{{"hf.Registrar.Attributes", "hf.Revoker"}}, false},
      {{{"hf.Registrar.Attributes", "hf.Revoker"}, {"hf.Revoker", "true"}}, true},
  };
  for (const auto& [changes, is_allowed] : cases)
    EXPECT_EQ(check_may_set(registrar, changes, {}).has_value(), is_allowed)
        << changes.back().name << "=" << changes.back().value;
}

TEST(CaRules, ARegistrarManagesItsTypesWithinItsAffiliation) {
  const Identity registrar{"r", "client", "org1", {{"hf.Registrar.Roles", "client"}}};
  EXPECT_TRUE(check_manages(registrar, {"a", "Client", "org1.sales"}));
  EXPECT_FALSE(check_manages(registrar, {"a", "admin", "org1"}));
  EXPECT_FALSE(check_manages(registrar, {"a", "client", ""}));
  EXPECT_FALSE(check_manages({"r", "client", "", {{"hf.Registrar.Roles", " , "}}}, {"a", "client", ""}));
}

TEST(CaRules, TheLimitOfTheCaBoundsThatOfAnIdentity) {
  EXPECT_EQ(enrollment_limit(0, kUnlimited).value(), kUnlimited);
  EXPECT_EQ(enrollment_limit(0, 3).value(), 3);
  EXPECT_EQ(enrollment_limit(2, 3).value(), 2);
  EXPECT_FALSE(enrollment_limit(4, 3));
  EXPECT_FALSE(enrollment_limit(kUnlimited, 3));
  EXPECT_FALSE(enrollment_limit(-2, kUnlimited));
  EXPECT_FALSE(enrollment_limit(1, 0));
  EXPECT_TRUE(check_may_enroll({.enrollments = 2}, 3));
  EXPECT_FALSE(check_may_enroll({.enrollments = 3}, 3));
  EXPECT_FALSE(check_may_enroll({.max_enrollments = 0}, kUnlimited));
}

TEST(CaRules, RequestedAttributesReplaceTheDefaultOnes) {
  using Requests = std::vector<AttributeRequest>;
  const Identity identity{"a", "client", "", {{"shown", "1", true}, {"hidden", "2"}}};
  EXPECT_EQ(**select_attributes(identity, std::nullopt), Attributes{identity.attributes[0]});
  EXPECT_EQ(**select_attributes(identity, Requests{{"hidden"}, {"absent", true}}), Attributes{identity.attributes[1]});
  EXPECT_EQ(**select_attributes(identity, Requests{}), Attributes{});
  EXPECT_FALSE(select_attributes(identity, Requests{{"absent"}}));
  EXPECT_FALSE(select_attributes({}, std::nullopt)->has_value());
}

}  // namespace
}  // namespace hanse::fabric::ca
