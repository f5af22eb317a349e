// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/msp/go_certificates.hpp"

#include <gtest/gtest.h>

#include "base/check.hpp"
#include "crypto/x509/x509_revocation.hpp"
#include "fabric/msp/msp.hpp"
#include "fabric/msp/signatures.hpp"
#include "fabric/wire/envelopes.hpp"

namespace hanse::fabric {
namespace {

class FabricMembership : public testing::Test {
 protected:
  using enum ValidationRules;
  static constexpr auto kDay = x509::Validity::days(1);

  // Edits a certificate and has the root sign it again.
  std::string reissue(const std::string& pem, const std::function<void(X509*)>& edit) const {
    const auto certificates = x509::read_certificates(pem).value();
    X509* const certificate = certificates.front().get();
    edit(certificate);
    CHECK(X509_sign(certificate, x509::read_keys(root_.key).value().front().get(), EVP_sha256()) > 0);
    const x509::Bio text(BIO_new(BIO_s_mem()));
    CHECK(PEM_write_bio_X509(text.get(), certificate) == 1);
    return x509::text_of(text);
  }

  std::string in_unit(const std::string& unit) const {
    return reissue(user_.certificate, [&](X509* certificate) {
      CHECK(X509_NAME_add_entry_by_NID(X509_get_subject_name(certificate), NID_organizationalUnitName, MBSTRING_UTF8,
                                       as_bytes(unit).data(), static_cast<int>(unit.size()), -1, 0) == 1);
    });
  }

  // Returns an identity without roles if the MSP does not know the certificate.
  Identity identify(const std::string& pem, MspRules rules) const {
    std::map<std::string, Msp> msps;
    msps.emplace("A", Msp::from(config_, rules).value());
    const auto found = MspSet(std::move(msps), true, rules.validation).identify(encode(SerializedIdentity{"A", pem}));
    return found ? Identity{.roles = (*found)->roles, .units = (*found)->units} : Identity();
  }
  bool is_member(const std::string& pem, ValidationRules rules) const {
    return identify(pem, {rules}).has(Role::member);
  }

  const x509::Identity root_ = x509::create_authority("ca", kDay).value();
  const x509::Identity user_ = x509::issue(root_, "user", x509::Usage::node, kDay).value();
  FabricMspConfig config_{"A", {root_.certificate}};
};

TEST_F(FabricMembership, ReadsCertificatesAsGoDoes) {
  const std::string& pem = user_.certificate;
  const std::string broken = "-----BEGIN CERTIFICATE-----\n!\n-----END CERTIFICATE-----\n";
  const std::size_t body = pem.find('\n') + 1;
  const std::string digits = pem.substr(body, pem.find("-----END") - body);
  const struct {
    const char* name;
    std::string text;
    bool by_legacy, by_fabric;
  } cases[] = {
      {"plain", pem, true, true},
      {"a comment first", "comment\n" + pem, true, true},
      {"20 KB of text after it", pem + std::string(20'000, 'x'), false, true},
      {"a broken block after it", pem + broken, false, true},
      {"a broken block before it", broken + pem, false, true},
      {"another label", "-----BEGIN X-----\n" + digits + "-----END X-----\n", false, true},
      {"labels that differ", "-----BEGIN X-----\n" + digits + "-----END Y-----\n", false, false},
      {"a key first", user_.key + pem, true, false},
      {"only clientAuth", x509::issue(root_, "user", x509::Usage::client, kDay).value().certificate, true, false},
  };
  for (const auto& test : cases) {
    EXPECT_EQ(is_member(test.text, legacy), test.by_legacy) << test.name;
    EXPECT_EQ(is_member(test.text, fabric), test.by_fabric) << test.name;
  }
}

TEST_F(FabricMembership, NeedsExactlyOneChain) {
  const auto renewed = [&](long starts_in_s) {
    return reissue(root_.certificate, [&](X509* certificate) {
      ASN1_INTEGER_set(X509_get_serialNumber(certificate), 2);
      X509_gmtime_adj(X509_getm_notBefore(certificate), starts_in_s);
    });
  };
  const std::tuple<const char*, std::string, bool> cases[] = {
      {"the same root twice", root_.certificate, true},
      {"a renewed root that covers the certificate", renewed(-7200), false},
      {"a root that was renewed after the certificate was issued", renewed(0), true},
  };
  for (const auto& [name, second_root, by_fabric] : cases) {
    config_.root_certs = {root_.certificate, second_root};
    EXPECT_TRUE(is_member(user_.certificate, legacy)) << name;
    EXPECT_EQ(is_member(user_.certificate, fabric), by_fabric) << name;
  }
}

TEST_F(FabricMembership, HashesCertifiersWithALowS) {
  const auto has_low_s = [](const X509* certificate) {
    const ASN1_BIT_STRING* signature = nullptr;
    X509_get0_signature(&signature, nullptr, certificate);
    const BytesView bytes(ASN1_STRING_get0_data(signature), static_cast<std::size_t>(ASN1_STRING_length(signature)));
    return raw_signature_of(as_text(bytes)).has_value();
  };
  x509::X509Handle high;
  while (!high || has_low_s(high.get())) {
    config_.root_certs = {reissue(root_.certificate, [](X509*) {})};
    high = std::move(x509::read_certificates(config_.root_certs.front()).value().front());
  }
  const std::string der = sanitised_der(high.get(), high.get());
  const unsigned char* in = as_bytes(der).data();
  const x509::X509Handle low(d2i_X509(nullptr, &in, static_cast<long>(der.size())));
  EXPECT_TRUE(has_low_s(low.get()));
  EXPECT_EQ(X509_verify(low.get(), X509_get0_pubkey(high.get())), 1);
  EXPECT_EQ(identify(in_unit("sales"), {fabric}).units.at(0).certifiers, digest_of(der));
  EXPECT_EQ(identify(in_unit("sales"), {legacy}).units.at(0).certifiers, digest_of(der_of(high.get())));
}

TEST_F(FabricMembership, KeepsARevokedAdministratorOnlyWithNodeUnits) {
  const std::string admin = in_unit("client");
  config_.admins = {admin};
  config_.revocation_lists = {x509::revoke(root_, "", {&admin, 1}, kDay).value()};
  EXPECT_FALSE(identify(admin, {fabric}).has(Role::admin));
  config_.node_units = NodeUnits{.enable = true, .client = UnitIdentifier{"", "client"}};
  EXPECT_TRUE(identify(admin, {fabric}).has(Role::admin));
  EXPECT_FALSE(identify(admin, {fabric}).has(Role::member));
  EXPECT_FALSE(identify(admin, {legacy}).has(Role::admin));
}

TEST_F(FabricMembership, HasOnlyTheNodeUnitsOfItsCapability) {
  config_.node_units =
      NodeUnits{.enable = true, .client = UnitIdentifier{"", "client"}, .admin = UnitIdentifier{"", "admin"}};
  const std::tuple<NodeUnitSupport, const char*, Role, bool> cases[] = {
      {NodeUnitSupport::all, "admin", Role::admin, true},
      {NodeUnitSupport::client_and_peer, "admin", Role::member, false},
      {NodeUnitSupport::client_and_peer, "client", Role::client, true},
      {NodeUnitSupport::none, "client", Role::client, false},
      {NodeUnitSupport::none, "other", Role::member, true},
  };
  for (const auto& [support, unit, role, has_role] : cases)
    EXPECT_EQ(identify(in_unit(unit), {fabric, support}).has(role), has_role) << unit;
}

TEST_F(FabricMembership, IgnoresBytesAfterASignature) {
  const std::string der = Signer::from("A", user_.certificate, user_.key).value().sign({"message"});
  const std::string numbers = der.substr(2);
  const auto length = [&](std::size_t extra) { return std::string(1, static_cast<char>(numbers.size() + extra)); };
  const struct {
    const char* name;
    std::string signature;
    bool by_legacy, by_fabric;
  } cases[] = {
      {"exact", der, true, true},
      {"a byte after the sequence", der + "x", false, true},
      {"a byte inside the sequence", "\x30" + length(1) + numbers + "x", false, true},
      {"a long sequence", "\x30\x81" + length(100) + numbers + std::string(100, 'x'), false, true},
      {"a length that is not minimal", "\x30\x81" + length(0) + numbers, false, false},
      {"a truncated sequence", "\x30" + length(1) + numbers, false, false},
      {"empty", "", false, false},
  };
  SignatureCache cache;
  for (const auto& test : cases)
    for (const auto& [rules, is_valid] : {std::pair(legacy, test.by_legacy), {fabric, test.by_fabric}}) {
      const Identity signer = Msp::from(config_, {rules}).value().identify(user_.certificate).value();
      EXPECT_EQ(cache.verify({signer, {"message"}, test.signature}), is_valid) << test.name;
    }
}

}  // namespace
}  // namespace hanse::fabric
