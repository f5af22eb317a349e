// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/trust_bundle.hpp"

#include <gtest/gtest.h>

#include "crypto/x509/x509.hpp"

namespace hanse::admin {
namespace {

std::string authority(const char* name) { return x509::create_authority(name, x509::Validity::days(1))->certificate; }

TEST(TrustBundle, KnowsWhoseAnAuthorityIs) {
  EXPECT_EQ(organisation_of("bank-a-ca"), "bank-a");
  EXPECT_EQ(organisation_of("bank-a-ca-12"), "bank-a");
  EXPECT_EQ(organisation_of("x-ca-ca"), "x-ca");
  for (const char* whole : {"", "-ca", "bank", "bank-cash", "bank-ca-", "bank-ca-x"})
    EXPECT_EQ(organisation_of(whole), whole);
}

TEST(TrustBundle, HoldsEachAuthorityOnce) {
  const std::string a = authority("bank-a-ca"), b = authority("bank-b-ca");
  const std::string both = add_authority("# bank A\n" + a, b).value();
  EXPECT_EQ(both, "# bank A\n" + a + b);
  EXPECT_EQ(add_authority(both, a).value(), both);
  EXPECT_EQ(split_certificates(both), (std::vector{a, b}));
  EXPECT_EQ(add_authority(a.substr(0, a.size() - 1), b).value(), a + b) << "without a line end";
  EXPECT_FALSE(add_authority(a, "no certificate"));
}

}  // namespace
}  // namespace hanse::admin
