// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ca/pseudonyms.hpp"

#include <gtest/gtest.h>
#include <openssl/rsa.h>

#include <set>

#include "fabric/ca/test_authority.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::int64_t kDayS = 24 * kHourS;
constexpr std::pair kKeyIsNotFresh{400, 80};

// Both are PEM texts. An RSA key is slow to generate, so the tests share one.
struct AuditorKeys {
  std::string public_key, private_key;
};
const AuditorKeys& auditor_keys() {
  static const AuditorKeys keys = [] {
    const x509::Pkey key(EVP_RSA_gen(2048));
    const x509::Bio public_pem(BIO_new(BIO_s_mem())), private_pem(BIO_new(BIO_s_mem()));
    PEM_write_bio_PUBKEY(public_pem.get(), key.get());
    PEM_write_bio_PrivateKey(private_pem.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    return AuditorKeys{x509::text_of(public_pem), x509::text_of(private_pem)};
  }();
  return keys;
}

x509::X509Handle certificate_in(const std::string& pem) { return std::move(x509::read_certificates(pem)->front()); }
std::string serial_in(const std::string& pem) { return id_of(certificate_in(pem).get()).serial; }

class CaPseudonymBatches : public testing::Test {
 protected:
  CaPseudonymBatches() { ca_.write("auditor.pem", auditor_keys().public_key); }

  TestReply order(const x509::Identity& owner, const std::vector<std::string>& keys, Json body = Json::object()) {
    for (const std::string& key : keys) body["certificate_requests"].push_back(ca_.request_for("any", key));
    return ca_.call(owner, "POST", "/pseudonyms", body.dump());
  }

  std::string pseudonym_of(const x509::Identity& owner, const Json& body = Json::object()) {
    return from_base64(order(owner, {x509::create_key()}, body).result.at("Certs").at(0).get<std::string>()).value();
  }

  TestReply revoke_by(const Json& body) { return ca_.call(ca_.admin, "POST", "/revoke", body.dump()); }
  void revoke_certificate(const std::string& pem, const char* reason) {
    const CertificateId id = id_of(certificate_in(pem).get());
    EXPECT_EQ(revoke_by({{"serial", id.serial}, {"aki", id.authority_key_id}, {"reason", reason}}).status, 200);
  }

  // Returns the CRL's revocation times by serial number.
  std::map<std::string, std::int64_t> listed(const std::string& filter = "{}") {
    const Json encoded = ca_.call(ca_.admin, "POST", "/gencrl", filter).result.at("CRL");
    const auto lists = x509::read_revocation_lists(from_base64(encoded.get<std::string>()).value()).value();
    const auto* const entries = X509_CRL_get_REVOKED(lists.front().get());
    std::map<std::string, std::int64_t> times;
    for (int i = 0; i < sk_X509_REVOKED_num(entries); ++i) {
      const X509_REVOKED* const entry = sk_X509_REVOKED_value(entries, i);
      times[normalise_hex(x509::hex_of(X509_REVOKED_get0_serialNumber(entry)))] =
          x509::seconds_of(X509_REVOKED_get0_revocationDate(entry));
    }
    return times;
  }

  void restart(bool revokes_expired = false) {
    Settings settings = ca_.authority.settings();
    settings.revokes_expired_pseudonyms = revokes_expired;
    ca_.authority = Authority::open(settings).value();
  }

  TestAuthority ca_{Settings{.allows_identity_removal = true, .pseudonyms_max = 100, .auditor_key = "auditor.pem"}};
  const x509::Identity ann_ = ca_.add("ann");
};

TEST_F(CaPseudonymBatches, NeitherTheOwnerNorTheTimeOfIssueShapesAPseudonym) {
  const auto other = ca_.add(std::string(64, 'x'), R"({"affiliation":"org1.sales"})");
  std::vector<std::string> all{pseudonym_of(ann_), pseudonym_of(ann_)};
  ca_.now_s += kDayS - ca_.now_s % kDayS - 1;
  all.push_back(pseudonym_of(other));
  all.push_back(pseudonym_of(other, {{"attr_reqs", Json::array()}}));
  std::set<std::tuple<int, int, std::int64_t, std::int64_t>> shapes;
  std::set<std::string> unique_parts;
  for (const std::string& pem : all) {
    const auto certificate = certificate_in(pem);
    const x509::Certificate fields = x509::parse_certificate(pem).value();
    const int count = X509_get_ext_count(certificate.get());
    const ASN1_STRING* const owner = X509_EXTENSION_get_data(X509_get_ext(certificate.get(), count - 1));
    shapes.emplace(i2d_re_X509_tbs(certificate.get(), nullptr), count, fields.valid_from_s, fields.valid_until_s);
    const BytesView ciphertext(ASN1_STRING_get0_data(owner), static_cast<std::size_t>(ASN1_STRING_length(owner)));
    unique_parts.insert({fields.name, fields.serial.substr(0, 16), std::string(as_text(ciphertext))});
  }
  EXPECT_EQ(shapes.size(), 1U);
  EXPECT_EQ(unique_parts.size(), 3 * all.size());
}

TEST_F(CaPseudonymBatches, AKeyThatWouldLinkTwoCertificatesIsRejected) {
  const std::string key = x509::create_key();
  EXPECT_EQ(order(ann_, {key, ann_.key}).outcome(), kKeyIsNotFresh);
  EXPECT_EQ(order(ca_.enroll("ann", "pw"), {ann_.key}).outcome(), kKeyIsNotFresh);
  EXPECT_EQ(order(ann_, {key, key}).outcome(), kKeyIsNotFresh);
  EXPECT_EQ(order(ann_, {key}).status, 201);  // The rejected batches left nothing behind.
  restart();
  EXPECT_EQ(order(ann_, {key}).outcome(), kKeyIsNotFresh);
  EXPECT_EQ(order(ca_.add("bob"), {key}).outcome(), kKeyIsNotFresh);
}

TEST_F(CaPseudonymBatches, APseudonymGetsNoFurtherCertificate) {
  x509::Identity pseudonym{.key = x509::create_key()};
  pseudonym.certificate = from_base64(order(ann_, {pseudonym.key}).result.at("Certs").at(0).get<std::string>()).value();
  EXPECT_EQ(order(pseudonym, {x509::create_key()}).status, 401);
  const Json renewal{{"certificate_request", ca_.request_for("ann")}};
  EXPECT_EQ(ca_.call(pseudonym, "POST", "/reenroll", renewal.dump()).status, 401);
}

TEST_F(CaPseudonymBatches, TheAuditorRejectsAnOwnerThatWasCopiedIntoAnotherCertificate) {
  const std::string genuine = pseudonym_of(ann_), issuer = ca_.authority.issuer().chain();
  const std::string& key = auditor_keys().private_key;
  EXPECT_EQ(trace_as_auditor(genuine, key, issuer).value(), "ann");

  const auto copy = certificate_in(genuine);
  const auto forger = x509::read_keys(x509::create_key()).value();
  X509_set_pubkey(copy.get(), forger.front().get());
  X509_sign(copy.get(), forger.front().get(), EVP_sha256());
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  PEM_write_bio_X509(pem.get(), copy.get());
  EXPECT_EQ(trace_as_auditor(x509::text_of(pem), key, issuer).error().code, Code::bad_certificate);
  EXPECT_EQ(trace_as_authority(x509::text_of(pem), ca_.authority).error().code, Code::not_found);
}

TEST_F(CaPseudonymBatches, ARemovedOwnersIdIsNotGivenToAnotherUser) {
  const std::string pseudonym = pseudonym_of(ann_);
  ca_.add("bob");
  for (const char* target : {"/identities/ann", "/identities/bob"})
    EXPECT_EQ(ca_.call(ca_.admin, "DELETE", target).status, 200);
  EXPECT_TRUE(listed().contains(serial_in(pseudonym)));
  EXPECT_EQ(ca_.call(ca_.admin, "POST", "/register", R"({"id":"ann"})").outcome(), std::pair(400, 52));
  EXPECT_EQ(ca_.call(ca_.admin, "POST", "/register", R"({"id":"bob"})").status, 201);
}

TEST_F(CaPseudonymBatches, RevokingTheOwnerCoversEveryEnrolmentAndSurvivesARestart) {
  const std::string first = pseudonym_of(ann_), bystander = pseudonym_of(ca_.add("bob"));
  const auto renewed = ca_.enroll("ann", "pw");
  restart();
  const std::string second = pseudonym_of(renewed);
  // An enrolment is waiting for its password hash while the revocation commits.
  Exchange racing{ca_.enrollment("ann", "pw"), ca_.now_s};
  ASSERT_FALSE(ca_.authority.handle(racing));
  racing.hash_password();
  EXPECT_EQ(revoke_by({{"id", "ann"}}).status, 200);
  EXPECT_EQ(ca_.authority.handle(racing).value().status, 401);
  restart();
  EXPECT_EQ(order(renewed, {x509::create_key()}).status, 401);
  const auto times = listed();
  EXPECT_TRUE(times.contains(serial_in(first)));
  EXPECT_TRUE(times.contains(serial_in(second)));
  EXPECT_FALSE(times.contains(serial_in(bystander)));
}

TEST_F(CaPseudonymBatches, ARevocationThatAffectsOnlyPseudonymsReturnsTheCrl) {
  const std::string pseudonym = pseudonym_of(ann_);
  revoke_certificate(ann_.certificate, "superseded");
  EXPECT_FALSE(listed().contains(serial_in(pseudonym)));
  EXPECT_NE(revoke_by({{"id", "ann"}, {"gencrl", true}}).result.at("CRL"), "");
}

TEST_F(CaPseudonymBatches, ACompromisedKeyTakesThePseudonymsWithIt) {
  const std::string pseudonym = pseudonym_of(ann_);
  revoke_certificate(ann_.certificate, "keycompromise");
  EXPECT_TRUE(listed().contains(serial_in(pseudonym)));
}

TEST_F(CaPseudonymBatches, TheCrlDoesNotShowWhichPseudonymsWereRevokedTogether) {
  const std::string anns = serial_in(pseudonym_of(ann_)), bobs = serial_in(pseudonym_of(ca_.add("bob")));
  for (const char* id : {"ann", "bob"}) {
    revoke_by({{"id", id}});
    ca_.now_s += 60;
  }
  const auto times = listed();
  EXPECT_EQ(times.at(serial_in(ann_.certificate)), TestAuthority::kStartS);
  EXPECT_EQ(times.at(anns), ca_.now_s);
  EXPECT_EQ(times.at(bobs), ca_.now_s);
  EXPECT_EQ(listed(R"({"revokedafter":"2030-01-01T00:00:00Z"})").size(), 2U);
}

TEST_F(CaPseudonymBatches, ExpiredPseudonymsAreRevokedOnlyIfTheSettingsSaySo) {
  const std::string expired = serial_in(pseudonym_of(ann_));
  ca_.now_s += 3 * kDayS;
  revoke_by({{"id", "ann"}});
  EXPECT_FALSE(listed().contains(expired));
  restart(true);
  revoke_by({{"id", "ann"}});
  EXPECT_TRUE(listed().contains(expired));
}

}  // namespace
}  // namespace hanse::fabric::ca
