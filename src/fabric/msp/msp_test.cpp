// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/msp.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "fabric/msp/signatures.hpp"

namespace hanse::fabric {
namespace {

class Membership : public testing::Test {
 protected:
  static x509::Identity authority() { return x509::create_authority("ca", x509::Validity::days(1)).value(); }
  static x509::Identity issued_by(const x509::Identity& authority) {
    return x509::issue(authority, "user", x509::Usage::client, x509::Validity::days(1)).value();
  }
  static bool is_member(const FabricMspConfig& config, const x509::Identity& who) {
    const auto identity = Msp::from(config).value().identify(who.certificate);
    return identity && identity->is_valid() && identity->has(Role::member);
  }

  const x509::Identity root_ = authority(), user_ = issued_by(root_);
  FabricMspConfig config_{"Org1MSP", {root_.certificate}};
};

TEST_F(Membership, IsOfThoseWhomItsAuthorityCertifiedAndHasNotRevoked) {
  EXPECT_TRUE(is_member(config_, user_));
  EXPECT_FALSE(is_member(config_, root_));
  EXPECT_FALSE(is_member(config_, issued_by(authority()))) << "another authority of the same name";
  config_.revocation_lists = {x509::revoke(root_, "", {&user_.certificate, 1}, x509::Validity::days(1)).value()};
  EXPECT_FALSE(is_member(config_, user_));
  EXPECT_TRUE(is_member(config_, issued_by(root_)));
}

TEST_F(Membership, NeedsARoleWhereNodeUnitsAreOn) {
  config_.node_units = NodeUnits{.enable = true, .client = UnitIdentifier{"", "client"}};
  EXPECT_FALSE(is_member(config_, user_));
}

TEST_F(Membership, KnowsACertificateAgainInAnotherText) {
  EXPECT_EQ(read_identity("A", "a comment\n" + user_.certificate + "\n").value().fingerprint,
            read_identity("A", user_.certificate).value().fingerprint);
}

TEST_F(Membership, SignsWithALowSInOneEncodingAndTakesNoOther) {
  const Signer signer = Signer::from("Org1MSP", user_.certificate, user_.key).value();
  const std::string der = signer.sign({"mess", "age"});
  SignatureCache cache;
  for (int time = 0; time < 2; ++time) {
    EXPECT_TRUE(cache.verify({signer.identity(), {"message"}, der}));
    EXPECT_FALSE(cache.verify({signer.identity(), {"massage"}, der}));
    EXPECT_FALSE(cache.verify({signer.identity(), {"message"}, der + '\0'}));
  }
  for (std::size_t i = 0; i < der.size(); ++i) {
    std::string wrong = der;
    wrong[i] ^= 1;
    EXPECT_FALSE(cache.verify({signer.identity(), {"message"}, wrong})) << i;
    EXPECT_FALSE(cache.verify({signer.identity(), {"message"}, der.substr(0, i)})) << i;
  }
  const std::string half_order = "302502010102207fffffff800000007fffffffffffffffde737d56d38bcf4279dce5617e3192a";
  EXPECT_TRUE(raw_signature_of(as_text(*from_hex(half_order + "8"))));
  EXPECT_FALSE(raw_signature_of(as_text(*from_hex(half_order + "9"))));
  EXPECT_FALSE(Signer::from("Org1MSP", user_.certificate, root_.key));
}

}  // namespace
}  // namespace hanse::fabric
