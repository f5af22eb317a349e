// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>
#include <openssl/ec.h>
#include <openssl/x509v3.h>

#include "crypto/x509/x509_revocation.hpp"
#include "crypto/x509/x509_server.hpp"
#include "fabric/ca/pseudonyms.hpp"
#include "fabric/ca/test_authority.hpp"

namespace hanse::fabric::ca {
namespace {

constexpr std::pair kOk{200, 0}, kCreated{201, 0}, kNotAuthenticated{401, 20}, kNotAuthorized{403, 71};
constexpr const char* kClientRegistrar =
    R"({"affiliation":"org1","attrs":[{"name":"hf.Registrar.Roles","value":"client"},{"name":"hf.Revoker","value":"1"},
        {"name":"hf.AffiliationMgr","value":"1"}]})";

x509::X509Handle parsed(const std::string& pem) { return std::move(x509::read_certificates(pem)->front()); }

std::string printed(const std::string& pem) {
  const x509::Bio text(BIO_new(BIO_s_mem()));
  X509_print_ex(text.get(), parsed(pem).get(), XN_FLAG_ONELINE, 0);
  return x509::text_of(text);
}

std::string revocation_of(const std::string& pem) {
  const CertificateId id = id_of(parsed(pem).get());
  return Json{{"serial", "00" + id.serial}, {"aki", id.authority_key_id}}.dump();
}

std::size_t revoked_count(TestAuthority& ca, const std::string& body = "{}") {
  const TestReply reply = ca.call(ca.admin, "POST", "/gencrl", body);
  const auto pem = from_base64(reply.result.at("CRL").get<std::string>()).value();
  return x509::parse_revocation_lists(pem)->front().serials.size();
}

TEST(CaEnrollment, TheCertificateHasTheRoleTheAffiliationAndTheAttributes) {
  TestAuthority ca;
  const std::string text = printed(
      ca.add("ann", R"({"TYPE":"peer","affiliation":"org1.sales","attrs":[{"name":"a","value":"b","ecert":true}]})")
          .certificate);
  EXPECT_TRUE(text.contains("Subject: OU = org1 + OU = peer + OU = sales, CN = ann")) << text;
  EXPECT_TRUE(text.contains(R"({"attrs":{"a":"b","hf.Affiliation":"org1.sales","hf.EnrollmentID":"ann",)")) << text;
  EXPECT_FALSE(text.contains("Extended Key Usage"));
}

TEST(CaEnrollment, EverySignatureHasALowS) {
  TestAuthority ca;
  for (int i = 0; i < 24; ++i) {
    const auto certificate = parsed(ca.enroll("admin", "adminpw").certificate);
    const ASN1_BIT_STRING* bits = nullptr;
    X509_get0_signature(&bits, nullptr, certificate.get());
    const unsigned char* bytes = bits->data;
    const OpensslHandle<ECDSA_SIG, ECDSA_SIG_free> signature(d2i_ECDSA_SIG(nullptr, &bytes, bits->length));
    EXPECT_LT(BN_num_bits(ECDSA_SIG_get0_s(signature.get())), 256);
    EXPECT_TRUE(ca.authority.issuer().has_issued(certificate.get()));
  }
}

TEST(CaEnrollment, HostsCannotInjectOtherNames) {
  TestAuthority ca;
  const Json body = Json::parse(R"({"profile":"tls","hosts":["a,DNS:b","::1"]})");
  ca.add("peer0", R"({"type":"peer"})");
  const std::string pem = ca.enroll("peer0", "pw", body).certificate;
  EXPECT_EQ(x509::hosts_of(pem).value(), (std::vector<std::string>{"a,DNS:b", "::1"}));
  EXPECT_TRUE(printed(pem).contains("TLS Web Server Authentication, TLS Web Client Authentication"));
}

TEST(CaEnrollment, OnlyNodesGetTheHostNamesThatTheyRequest) {
  using Hosts = std::vector<std::string>;
  const Hosts wanted{"orderer.example.com", "127.0.0.1"}, none{"no-host.invalid"};
  TestAuthority ca;
  for (const std::string type : {"client", "admin", "auditor", "peer", "orderer"}) {
    SCOPED_TRACE(type);
    const bool is_node = type == "peer" || type == "orderer";
    const std::string id = type + ".example.com";
    ca.add(id, Json{{"type", type}}.dump().c_str());
    const auto hosts_for = [&](const Json& body) {
      return x509::hosts_of(ca.enroll(id, "pw", body).certificate).value();
    };
    EXPECT_EQ(ca.send(ca.enrollment(id, "pw", {{"profile", "tls"}, {"hosts", wanted}})).status, is_node ? 201 : 400);
    EXPECT_EQ(hosts_for({{"hosts", wanted}}), is_node ? wanted : none);
    if (!is_node) EXPECT_EQ(hosts_for({{"profile", "tls"}}), none) << "the ID must not count as a host name";
  }
}

TEST(CaEnrollment, AnIdentityWithListedHostsGetsOnlyThose) {
  TestAuthority ca;
  for (const std::string type : {"client", "peer"}) {
    const Json attributes = Json::array({{{"name", "hf.Hosts"}, {"value", "a.example.com, ::1"}}});
    ca.add(type, Json{{"type", type}, {"attrs", attributes}}.dump().c_str());
    const auto status_for = [&](const std::vector<std::string>& hosts) {
      return ca.send(ca.enrollment(type, "pw", {{"profile", "tls"}, {"hosts", hosts}})).status;
    };
    EXPECT_EQ(status_for({"A.example.com", "::1"}), 201);
    EXPECT_EQ(status_for({"a.example.com", "b.example.com"}), 400);
  }
}

TEST(CaEnrollment, AnAffiliationGrantsNoRole) {
  TestAuthority ca;
  ca.authority.registry().add_affiliation("org1.orderer").value();
  const Json ann{{"id", "ann"}, {"secret", "pw"}, {"type", "user"}, {"affiliation", "org1.orderer"}};
  ASSERT_EQ(ca.call(ca.admin, "POST", "/register", ann.dump()).outcome(), kCreated);
  EXPECT_EQ(ca.send(ca.enrollment("ann", "pw")).status, 500);
}

TEST(CaEnrollment, ARegistrarOfClientsCannotObtainHostNames) {
  TestAuthority ca;
  const auto clerk = ca.add("clerk", R"({"attrs":[{"name":"hf.Registrar.Roles","value":"client"},
                                                  {"name":"hf.Registrar.Attributes","value":"*"}]})");
  const char* const hosts = R"({"attrs":[{"name":"hf.Hosts","value":"a.example.com"}]})";
  ca.add("ann");
  ca.add("service", hosts);
  ca.add("branch", R"({"attrs":[{"name":"hf.IntermediateCA","value":"true"}]})");
  EXPECT_EQ(ca.call(clerk, "PUT", "/identities/ann", hosts).outcome(), kNotAuthorized);
  EXPECT_EQ(ca.call(clerk, "PUT", "/identities/ann", R"({"secret":"new"})").outcome(), kOk);
  for (const std::string id : {"admin", "service", "branch"})
    EXPECT_EQ(ca.call(clerk, "PUT", "/identities/" + id, R"({"secret":"new"})").outcome(), kNotAuthorized) << id;
}

TEST(CaEnrollment, AFailedRequestDoesNotUseUpAnEnrollment) {
  TestAuthority ca;
  ca.add("ann", R"({"max_enrollments":2})");
  const auto outcome = [&](const Json& body) { return ca.send(ca.enrollment("ann", "pw", body)).outcome(); };
  EXPECT_EQ(outcome({{"certificate_request", ca.request_for("admin")}}), std::pair(403, 77));
  EXPECT_EQ(outcome({{"certificate_request", "no PEM"}}), std::pair(400, 31));
  EXPECT_EQ(outcome({{"profile", "ca"}}), kNotAuthorized);
  EXPECT_EQ(outcome({{"profile", 7}}), std::pair(400, 5));
  EXPECT_EQ(outcome({{"CAName", "other"}}), std::pair(404, 19));
  EXPECT_EQ(outcome(Json::object()), kCreated);
  EXPECT_EQ(outcome(Json::object()), kNotAuthenticated);
}

TEST(CaEnrollment, WrongPasswordsLockAnIdentityUntilItGetsANewOne) {
  TestAuthority ca({.password_attempts = 2});
  ca.add("ann");
  const auto outcome = [&](const char* password) { return ca.send(ca.enrollment("ann", password)).outcome(); };
  EXPECT_EQ(outcome("wrong"), kNotAuthenticated);
  EXPECT_EQ(outcome("pw"), kCreated);
  EXPECT_EQ(outcome("wrong"), kNotAuthenticated);
  EXPECT_EQ(outcome(""), kNotAuthenticated);
  EXPECT_EQ(outcome("pw"), std::pair(401, 73));
  ASSERT_TRUE(ca.authority.call_as_operator("PUT", "/identities/ann", {{"secret", "new"}}));
  EXPECT_EQ(outcome("new"), kCreated);
}

TEST(CaEnrollment, APasswordThatChangesWhileItIsHashedIsRejected) {
  TestAuthority ca;
  ca.add("ann");
  Exchange exchange{ca.enrollment("ann", "pw"), ca.now_s};
  ASSERT_FALSE(ca.authority.handle(exchange));
  exchange.hash_password();
  ASSERT_EQ(ca.call(ca.admin, "PUT", "/identities/ann", R"({"secret":"new"})").outcome(), kOk);
  ASSERT_FALSE(ca.authority.handle(exchange));
  exchange.hash_password();
  EXPECT_EQ(ca.authority.handle(exchange)->status, 401);
}

TEST(CaRevocationFile, FollowsEachRevocationAndRemoval) {
  TestAuthority ca({.allows_identity_removal = true});
  const auto listed_count = [&] {
    const std::string pem = read_small_file(ca.path(kRevocationFile)).value();
    return x509::parse_revocation_lists(pem).value().front().serials.size();
  };
  for (const char* id : {"ann", "bob", "eve"}) ca.add(id);
  ASSERT_EQ(ca.call(ca.admin, "POST", "/revoke", R"({"id":"ann"})").outcome(), kOk);
  EXPECT_EQ(listed_count(), 1u);
  ASSERT_EQ(ca.call(ca.admin, "DELETE", "/identities/bob").outcome(), kOk);
  EXPECT_EQ(listed_count(), 2u);

  std::filesystem::remove(ca.path(kRevocationFile));
  std::filesystem::create_directory(ca.path(kRevocationFile));
  EXPECT_EQ(ca.call(ca.admin, "POST", "/revoke", R"({"id":"eve"})").status, 500);
  std::filesystem::remove(ca.path(kRevocationFile));
  ASSERT_TRUE(ca.authority.write_revocation_file(ca.now_s));
  EXPECT_EQ(listed_count(), 3u) << "the revocation is stored although the file could not be written";
}

TEST(CaTokens, ATokenCoversTheMethodTheTargetAndTheBody) {
  TestAuthority ca;
  const net::HttpRequest request = ca.signed_request(ca.admin, "GET", "/identities/admin", "{}");
  EXPECT_EQ(ca.send(request).outcome(), kOk);
  EXPECT_EQ(ca.send({"PUT", request.target, request.fields, "{}"}).outcome(), kNotAuthenticated);
  EXPECT_EQ(ca.send({"GET", "/identities", request.fields, "{}"}).outcome(), kNotAuthenticated);
  EXPECT_EQ(ca.send({"GET", request.target, request.fields, "{ }"}).outcome(), kNotAuthenticated);
  EXPECT_EQ(ca.send({"GET", request.target}).outcome(), std::pair(401, 2));
}

TEST(CaTokens, AForgedCertificateWithAKnownSerialIsRejected) {
  TestAuthority ca;
  x509::Identity forged{.key = x509::create_key()};
  const auto keys = x509::read_keys(forged.key).value();
  const auto certificate = parsed(ca.admin.certificate);
  X509_set_pubkey(certificate.get(), keys.front().get());
  X509_sign(certificate.get(), keys.front().get(), EVP_sha256());
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  PEM_write_bio_X509(pem.get(), certificate.get());
  forged.certificate = x509::text_of(pem);
  EXPECT_EQ(ca.call(forged, "GET", "/identities").outcome(), kNotAuthenticated);
}

TEST(CaTokens, AnExpiredCertificateCanOnlyReenrollAndOnlyIfAllowed) {
  for (const bool is_allowed : {false, true}) {
    TestAuthority ca({.reenrolls_expired = is_allowed});
    ca.now_s += 8761 * kHourS;
    const std::string body = Json{{"certificate_request", ca.request_for("admin")}}.dump();
    EXPECT_EQ(ca.call(ca.admin, "GET", "/identities").outcome(), kNotAuthenticated);
    EXPECT_EQ(ca.call(ca.admin, "POST", "/reenroll", body).outcome(), is_allowed ? kCreated : kNotAuthenticated);
  }
}

TEST(CaClock, NothingIsIssuedBeforeTheCaIsValid) {
  TestAuthority ca;
  ca.now_s -= kHourS;
  EXPECT_EQ(ca.send(ca.enrollment("admin", "adminpw")).outcome(), std::pair(500, 0));
  ca.now_s += kHourS;
  EXPECT_EQ(ca.send(ca.enrollment("admin", "adminpw")).outcome(), kCreated);
}

TEST(CaIdentities, ARegistrarSeesAndChangesOnlyItsOwnScope) {
  TestAuthority ca;
  const auto registrar = ca.add("reg", kClientRegistrar);
  ca.add("near", R"({"affiliation":"org1_x"})");
  ca.add("boss", R"({"affiliation":"org1","type":"admin"})");
  const auto outcome = [&](const char* method, const char* target, const char* body) {
    return ca.call(registrar, method, target, body).outcome();
  };
  EXPECT_EQ(outcome("POST", "/register", R"({"id":"ann"})"), kCreated);
  EXPECT_EQ(outcome("POST", "/register", R"({"id":"ann"})"), std::pair(409, 74));
  EXPECT_EQ(outcome("POST", "/register", R"({"id":"bob","affiliation":"."})"), kNotAuthorized);
  EXPECT_EQ(outcome("PUT", "/identities/ann", R"({"type":"admin"})"), kNotAuthorized);
  EXPECT_EQ(outcome("PUT", "/identities/ann", R"({"affiliation":"org2"})"), kNotAuthorized);
  EXPECT_EQ(outcome("PUT", "/identities/boss", R"({"secret":"mine"})"), kNotAuthorized);
  EXPECT_EQ(outcome("POST", "/revoke", R"({"id":"near"})"), kNotAuthorized);
  EXPECT_EQ(outcome("POST", "/gencrl", "{}"), kNotAuthorized);
  EXPECT_EQ(outcome("PUT", "/affiliations/org1?force=true", R"({"name":"org1.new"})"), kNotAuthorized);
  EXPECT_EQ(ca.call(registrar, "GET", "/identities").result["identities"].size(), 2U);
  EXPECT_EQ(ca.call(registrar, "GET", "/certificates").result["certs"].size(), 2U);
}

TEST(CaIdentities, AListBeyondTheLimitFailsInsteadOfBeingCut) {
  TestAuthority ca({.list_max = 2});
  ca.add("ann");
  EXPECT_EQ(ca.call(ca.admin, "GET", "/identities").outcome(), kOk);
  ca.add("bob");
  EXPECT_EQ(ca.call(ca.admin, "GET", "/identities").outcome(), std::pair(400, 50));
  EXPECT_EQ(ca.call(ca.admin, "GET", "/certificates").outcome(), std::pair(400, 50));
  EXPECT_EQ(ca.call(ca.admin, "GET", "/certificates?id=bob").outcome(), kOk);
}

TEST(CaIdentities, ARemovedIdentitysCertificateDoesNotPassForItsSuccessor) {
  TestAuthority ca({.allows_identity_removal = true});
  const auto first = ca.add("ann", kClientRegistrar);
  ASSERT_EQ(ca.call(ca.admin, "DELETE", "/identities/ann").outcome(), kOk);
  ca.add("ann", kClientRegistrar);
  EXPECT_EQ(ca.call(first, "GET", "/identities").outcome(), kNotAuthenticated);
}

TEST(CaAffiliations, RenamingMovesTheSubtreeAndItsIdentities) {
  TestAuthority ca;
  ca.add("ann", R"({"affiliation":"org1.sales"})");
  EXPECT_EQ(ca.call(ca.admin, "PUT", "/affiliations/org1", R"({"name":"org3"})").outcome(), std::pair(400, 64));
  EXPECT_EQ(ca.call(ca.admin, "PUT", "/affiliations/org1?force=true", R"({"name":"org2"})").status, 409);
  ASSERT_EQ(ca.call(ca.admin, "PUT", "/affiliations/org1?force=true", R"({"Name":"org1","name":"org3"})").outcome(),
            kOk);
  EXPECT_EQ(
      ca.call(ca.admin, "GET", "/affiliations").result["affiliations"],
      Json::parse(R"([{"name":"org1_x"},{"name":"org2"},{"name":"org3","affiliations":[{"name":"org3.sales"}]}])"));
  EXPECT_TRUE(printed(ca.enroll("ann", "pw").certificate).contains(R"("hf.Affiliation":"org3.sales")"));
}

TEST(CaAffiliations, RemovingNeedsForceAndRevokesTheMembers) {
  TestAuthority ca({.allows_identity_removal = true, .allows_affiliation_removal = true});
  ca.add("ann", R"({"affiliation":"org1.sales"})");
  EXPECT_EQ(ca.call(ca.admin, "DELETE", "/affiliations/org1").outcome(), kNotAuthorized);
  EXPECT_EQ(ca.call(ca.admin, "DELETE", "/affiliations/org1?force=true").outcome(), kOk);
  EXPECT_EQ(revoked_count(ca), 1U);
  EXPECT_EQ(ca.call(ca.admin, "GET", "/affiliations/org1_x").outcome(), kOk);
}

TEST(CaRevocation, RevokingACertificateLeavesTheIdentity) {
  TestAuthority ca;
  const auto ann = ca.add("ann");
  const auto bob = ca.add("bob");
  EXPECT_EQ(ca.call(bob, "POST", "/revoke", revocation_of(ann.certificate)).outcome(), kNotAuthorized);
  EXPECT_EQ(ca.call(ann, "POST", "/revoke", revocation_of(ann.certificate)).outcome(), kOk);
  EXPECT_EQ(ca.call(ca.admin, "POST", "/revoke", revocation_of(ann.certificate)).outcome(), std::pair(404, 66));
  EXPECT_EQ(ca.call(ann, "POST", "/revoke", R"({"id":"ann"})").outcome(), kNotAuthenticated);
  EXPECT_EQ(ca.send(ca.enrollment("ann", "pw")).outcome(), kCreated);
  EXPECT_EQ(ca.call(ca.admin, "POST", "/revoke", R"({"id":"ann"})").result["RevokedCerts"].size(), 1U);
  EXPECT_EQ(ca.send(ca.enrollment("ann", "pw")).outcome(), kNotAuthenticated);
  EXPECT_EQ(revoked_count(ca, R"({"revokedafter":"0001-01-01T00:00:00Z"})"), 2U);
  EXPECT_EQ(revoked_count(ca, R"({"revokedafter":"2030-01-01T00:00:00Z"})"), 0U);
  EXPECT_EQ(ca.call(ca.admin, "GET", "/certificates?revoked_start=-1h").result["certs"].size(), 2U);
  EXPECT_EQ(ca.call(ca.admin, "GET", "/certificates?notrevoked=true&expired_end=%2B366d").result["certs"].size(), 2U);
}

TEST(CaPseudonyms, NoRouteLinksAPseudonymToItsOwner) {
  TestAuthority ca({.pseudonyms_max = 3, .pseudonym_attributes = {"desk"}});
  const auto ann = ca.add("ann", R"({"affiliation":"org1.sales","attrs":[{"name":"desk","value":"fx"}]})");
  const std::string key = x509::create_key();
  const auto request = [&](const char* attribute) {
    const Json body{{"certificate_requests", Json::array({ca.request_for("ann", key), ca.request_for("ann")})},
                    {"attr_reqs", Json::array({Json{{"name", attribute}}})}};
    return ca.call(ann, "POST", "/pseudonyms", body.dump());
  };
  EXPECT_EQ(request("hf.EnrollmentID").outcome(), std::pair(400, 80));
  const std::string pem = from_base64(request("desk").result.at("Certs").at(0).get<std::string>()).value();
  EXPECT_EQ(request("desk").outcome(), std::pair(400, 82));

  const std::string text = printed(pem);
  EXPECT_TRUE(text.contains(R"({"attrs":{"desk":"fx"}})")) << text;
  EXPECT_TRUE(text.contains("Subject: OU = client, CN = ")) << text;
  EXPECT_EQ(x509::parse_certificate(pem)->name.size(), 24U);
  EXPECT_EQ(x509::parse_certificate(pem)->valid_until_s % (24 * kHourS), 0);
  EXPECT_EQ(trace_as_authority(pem, ca.authority).value(), "ann");
  EXPECT_EQ(ca.call({pem, key}, "POST", "/revoke", R"({"id":"ann"})").outcome(), kNotAuthenticated);
  EXPECT_EQ(ca.call(ca.admin, "GET", "/certificates?id=ann").result["certs"].size(), 1U);
  EXPECT_EQ(ca.call(ca.admin, "POST", "/revoke", revocation_of(pem)).outcome(), std::pair(404, 8));
  EXPECT_EQ(ca.call(ca.admin, "POST", "/revoke", R"({"id":"ann"})").result["RevokedCerts"].size(), 1U);
  EXPECT_EQ(revoked_count(ca), 3U);
}

}  // namespace
}  // namespace hanse::fabric::ca
