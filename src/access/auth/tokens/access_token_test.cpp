// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>
#include <openssl/hmac.h>

#include "access/auth/tokens/issuers.hpp"
#include "access/auth/tokens/test_signer.hpp"

namespace hanse::auth {
namespace {

const TestSigner& rsa_signer() {
  static const TestSigner signer("RSA");
  return signer;
}

class AccessToken : public testing::Test {
 protected:
  Result<VerifiedToken> verify(std::string_view token, TimeMs now_ms = kTokenTestNowMs) {
    EXPECT_EQ(verdict_of(check_issuer(settings_)), "accepted");
    Issuers issuers({}, {});
    issuers.configure({settings_});
    return issuers.verify_now(token, now_ms);
  }

  std::string token(const JsonMembers& claims, const JsonMembers& header = {}) const {
    return signer_.sign("ES256", test_claims(claims), header);
  }

  void expect_rejected(std::string_view token, std::string_view reason) {
    const auto result = verify(token);
    ASSERT_FALSE(result) << reason;
    EXPECT_EQ(result.error().code, Code::refused);
    EXPECT_TRUE(result.error().text.contains(reason)) << result.error().text << " should mention " << reason;
    EXPECT_EQ(ERR_peek_error(), 0u);
  }

  const TestSigner signer_{"P-256"};
  IssuerSettings settings_{
      .name = "corp", .issuer = "https://login.example", .audience = "hanse", .keys = signer_.jwk()};
};

TEST_F(AccessToken, YieldsItsClaims) {
  settings_.groups_claim = "groups";
  settings_.accounts_claim = "wallet";
  const auto result = verify(token({{"jti", R"("t1")"}, {"groups", R"(["a",7,"b c"])"}, {"wallet", R"("0x12")"}}));
  ASSERT_EQ(verdict_of(result), "accepted");
  EXPECT_EQ(result->issuer_name, "corp");
  EXPECT_EQ(result->subject, "alice");
  EXPECT_EQ(result->id, "t1");
  EXPECT_EQ(result->expires_ms, kTokenTestNowMs + 3'600'000);
  EXPECT_EQ(result->groups, (std::vector<std::string>{"a", "b c"}));
  EXPECT_EQ(result->accounts, std::vector<std::string>{"0x12"});
}

TEST_F(AccessToken, VerifiesWithEveryAlgorithmFromJwkAndPem) {
  const TestSigner p384("P-384"), p521("P-521"), edwards("Ed25519");
  const std::vector<std::pair<const TestSigner*, std::vector<std::string>>> cases{
      {&rsa_signer(), {"RS256", "RS384", "RS512", "PS256", "PS384", "PS512"}},
      {&signer_, {"ES256"}},
      {&p384, {"ES384"}},
      {&p521, {"ES512"}},
      {&edwards, {"EdDSA", "Ed25519"}}};
  for (const auto& [signer, algorithms] : cases) {
    for (const std::string& algorithm : algorithms) {
      SCOPED_TRACE(algorithm);
      const std::string good = signer->sign(algorithm, test_claims());
      const std::string other = signer->sign(algorithm, test_claims({{"sub", R"("admin")"}}));
      const std::string spliced = other.substr(0, other.rfind('.')) + good.substr(good.rfind('.'));
      for (const std::string& keys : {signer->jwk(), signer->public_pem()}) {
        settings_.keys = keys;
        EXPECT_EQ(verdict_of(verify(good)), "accepted");
        expect_rejected(spliced, "sign");
      }
    }
  }
}

TEST_F(AccessToken, RejectsAlgorithmNone) {
  for (const char* name : {"none", "None", "NONE", ""}) {
    const std::string input =
        encode_base64url(json_object_of({{"alg", json_quoted(name)}})) + "." + encode_base64url(test_claims());
    expect_rejected(input + ".", "algorithm");
    expect_rejected(input + ".AAAA", "algorithm");
  }
  expect_rejected(token({}, {{"alg", ""}}), "algorithm");
}

TEST_F(AccessToken, RejectsHmacWithThePublicKeyAsItsSecret) {
  const std::string input =
      encode_base64url(R"({"alg":"HS256","kid":"key-1"})") + "." + encode_base64url(test_claims());
  for (const std::string& keys : {rsa_signer().public_pem(), rsa_signer().jwk()}) {
    settings_.keys = keys;
    Hash mac;
    HMAC(EVP_sha256(), keys.data(), static_cast<int>(keys.size()), as_bytes(input).data(), input.size(),
         mac.bytes.data(), nullptr);
    expect_rejected(input + "." + encode_base64url(as_text(mac)), "algorithm");
  }
}

TEST_F(AccessToken, LetsTheKeyDecideTheAlgorithm) {
  // cjose alone would accept this: it is a correct P-256 signature of a SHA-384 digest.
  expect_rejected(signer_.sign("ES384", test_claims()), "does not match its key");
  expect_rejected(rsa_signer().sign("RS256", test_claims()), "does not match its key");
  expect_rejected(TestSigner("Ed25519").sign("EdDSA", test_claims()), "does not match its key");
  settings_.keys = rsa_signer().jwk({{"alg", R"("PS256")"}});
  EXPECT_EQ(verdict_of(verify(rsa_signer().sign("PS256", test_claims()))), "accepted");
  expect_rejected(rsa_signer().sign("RS256", test_claims()), "does not match its key");
}

TEST_F(AccessToken, IgnoresAKeyInTheHeader) {
  const TestSigner forger("P-256");
  expect_rejected(forger.sign("ES256", test_claims(), {{"jwk", forger.jwk()}}), "signature is invalid");
  expect_rejected(forger.sign("ES256", test_claims(), {{"jwk", forger.jwk()}, {"kid", ""}}), "known key");
}

TEST_F(AccessToken, UsesOnlyTheKeyThatItNames) {
  const TestSigner second("P-256", "key-2");
  settings_.keys = jwk_set_of({signer_.jwk(), second.jwk()});
  EXPECT_EQ(verdict_of(verify(second.sign("ES256", test_claims()))), "accepted");
  EXPECT_EQ(verdict_of(verify(second.sign("ES256", test_claims(), {{"kid", ""}}))), "accepted");
  expect_rejected(token({}, {{"kid", R"("key-2")"}}), "signature is invalid");
  expect_rejected(token({}, {{"kid", R"("key-3")"}}), "known key");
}

TEST_F(AccessToken, RejectsMalformedSignatures) {
  const std::string good = token({});
  const std::string input = good.substr(0, good.rfind('.') + 1);
  const std::string signature = decode_base64url(good.substr(input.size())).value();
  const std::string zero(1, '\0');
  expect_rejected(input, "signature");
  expect_rejected(good + "==", "signature");
  expect_rejected(input + encode_base64url(std::string(64, '\0')), "signature");
  expect_rejected(input + encode_base64url(signature + zero), "signature");
  expect_rejected(input + encode_base64url(zero + signature.substr(0, 32) + zero + signature.substr(32)), "signature");
}

TEST_F(AccessToken, RejectsMalformedTokens) {
  expect_rejected("", "not a signed JWT");
  expect_rejected(token({}) + ".a.b", "not a signed JWT");
  expect_rejected("..", "header");
  expect_rejected(token({}, {{"crit", R"(["b64"])"}, {"b64", "false"}}), "crit");
  expect_rejected(token({}, {{"kid", "1"}}), "kid");
  expect_rejected(token({{"pad", json_quoted(std::string(25'000, 'x'))}}), "longer than");
  expect_rejected(token({{"deep", std::string(16, '[') + std::string(16, ']')}}), "nested");
  expect_rejected(token({{R"(\u0073ub)", R"("admin")"}}), "duplicate JSON key");
  expect_rejected(signer_.sign_with_header("ES256", R"({"alg":"none","alg":"ES256"})", test_claims()),
                  "duplicate JSON key");
  expect_rejected(signer_.sign("ES256", "[]"), "not a JSON object");
  expect_rejected(token({{"sub", R"("alice\u0000x")"}}), "not valid JSON");
  EXPECT_EQ(verdict_of(verify(token({{"note", json_quoted("\\\"" + std::string(40, '['))}}))), "accepted");
}

TEST_F(AccessToken, RejectsWrongOrMissingClaims) {
  const std::vector<std::array<std::string, 3>> cases{{"iss", R"("https://login.example/")", "(iss)"},
                                                      {"iss", "", "(iss)"},
                                                      {"aud", R"("hanse2")", "(aud)"},
                                                      {"aud", R"(["a",["hanse"]])", "(aud)"},
                                                      {"aud", "", "(aud)"},
                                                      {"sub", "", "(sub)"},
                                                      {"sub", R"("")", "(sub)"},
                                                      {"sub", R"("a\nb")", "(sub)"},
                                                      {"sub", json_quoted(std::string(256, 'a')), "(sub)"},
                                                      {"exp", "", "exp claim"},
                                                      {"exp", R"("1800003600")", "exp claim"},
                                                      {"exp", "1800003600000", "exp claim"},
                                                      {"exp", "1e300", "exp claim"},
                                                      {"exp", "1799999999", "expired"},
                                                      {"nbf", "1800000061", "(nbf)"},
                                                      {"nbf", "null", "nbf claim"},
                                                      {"iat", "1800000061", "(iat)"},
                                                      {"jti", "5", "jti"},
                                                      {"cnf", R"({"jkt":"abc"})", "(cnf)"}};
  for (const auto& [name, value, reason] : cases) expect_rejected(token({{name, value}}), reason);
}

TEST_F(AccessToken, ToleratesAClockOnlyAtItsStart) {
  const std::string early = token({{"nbf", "1800000060"}, {"iat", "1800000060"}, {"exp", "1800000100.5"}});
  EXPECT_TRUE(verify(early));
  EXPECT_TRUE(verify(early, kTokenTestNowMs + 100'499));
  EXPECT_FALSE(verify(early, kTokenTestNowMs + 100'500));
}

TEST_F(AccessToken, IsToldApartFromOtherTokens) {
  for (const char* claim : {"nonce", "at_hash", "c_hash"}) expect_rejected(token({{claim, R"("x")"}}), "ID token");
  expect_rejected(token({{"typ", R"("ID")"}}), "ID token");
  expect_rejected(token({{"token_use", R"("id")"}}), "ID token");
  expect_rejected(token({{"typ", R"("Refresh")"}}), "not an access token");
  expect_rejected(token({{"events", "{}"}}), "not an access token");
  expect_rejected(token({}, {{"typ", R"("logout+jwt")"}}), "not an access token");
}

TEST_F(AccessToken, MayHaveTheShapeOfAnyCommonProvider) {
  const std::vector<std::tuple<std::string, JsonMembers, JsonMembers>> cases{
      {"RFC 9068", {{"typ", R"("application/AT+JWT")"}}, {{"client_id", R"("c")"}}},
      {"older Keycloak",
       {{"typ", R"("JWT")"}},
       {{"typ", R"("Bearer")"}, {"nonce", R"("n")"}, {"aud", R"(["hanse","account"])"}}},
      {"Entra ID", {{"typ", R"("JWT")"}, {"x5t", R"("t")"}}, {{"roles", R"(["r"])"}, {"azp", R"("c")"}}},
      {"Okta", {}, {{"ver", "1"}, {"jti", R"("AT.x")"}, {"scp", R"(["openid"])"}}},
      {"scopes and a nonce", {}, {{"scp", R"("read")"}, {"nonce", R"("n")"}}}};
  for (const auto& [provider, header, claims] : cases)
    EXPECT_EQ(verdict_of(verify(token(claims, header))), "accepted") << provider;
}

TEST_F(AccessToken, HasClaimsAtPaths) {
  const std::string text = token({{"realm_access", R"({"roles":["a"]})"},
                                  {"https://app.example.com/roles", R"(["b"])"},
                                  {"resource_access", R"({"rpc.example.com":{"roles":["c"]}})"},
                                  {"scope", R"("d  e")"},
                                  {"team", R"("Domain Admins")"}});
  const std::map<std::string, std::vector<std::string>> cases{{"realm_access.roles", {"a"}},
                                                              {"https://app.example.com/roles", {"b"}},
                                                              {"resource_access.rpc.example.com.roles", {"c"}},
                                                              {"scope", {"d", "e"}},
                                                              {"team", {"Domain Admins"}},
                                                              {"realm_access", {}},
                                                              {"realm_access.", {}},
                                                              {".team", {}},
                                                              {"team.x", {}},
                                                              {"", {}}};
  for (const auto& [path, groups] : cases) {
    settings_.groups_claim = path;
    EXPECT_EQ(verify(text).value().groups, groups) << path;
  }
}

TEST_F(AccessToken, ReadsManyGroupsAndRolesInAnObject) {
  settings_.groups_claim = "g";
  const std::vector<std::string> ids(200, json_quoted(std::string(36, 'a')));
  EXPECT_EQ(verify(token({{"g", fmt::format("[{}]", fmt::join(ids, ","))}})).value().groups.size(), 200U);
  EXPECT_EQ(verify(token({{"g", R"({"ops":{"1":"bank.example"},"admin":{},"root":false})"}})).value().groups,
            std::vector<std::string>{"ops"});
}

TEST_F(AccessToken, WithoutAudMustNameTheServiceInTheConfiguredClaim) {
  const std::string scoped = token({{"aud", ""}, {"scope", R"("openid hanse")"}});
  expect_rejected(scoped, "(aud)");
  settings_.audience_claim = "scope";
  EXPECT_TRUE(verify(scoped));
  expect_rejected(token({{"aud", ""}, {"scope", R"("openid hanse2")"}}), "(scope)");
  expect_rejected(token({{"aud", R"("other")"}, {"scope", R"("hanse")"}}), "another audience");
  settings_.audience_claim = "iss";
  EXPECT_FALSE(check_issuer(settings_));
}

TEST_F(AccessToken, BelongsToTheIssuerThatItsIssAndAudName) {
  const TestSigner partner("P-256");
  IssuerSettings second = settings_;
  second.name = "second";
  second.audience = "reports";
  Issuers issuers({}, {});
  issuers.configure(
      {settings_, second, {.name = "p", .issuer = "partner", .audience = "hanse", .keys = partner.jwk()}});
  EXPECT_EQ(issuers.verify_now(token({{"aud", R"("reports")"}}), kTokenTestNowMs).value().issuer_name, "second");
  EXPECT_TRUE(issuers.verify_now(partner.sign("ES256", test_claims({{"iss", R"("partner")"}})), kTokenTestNowMs));
  EXPECT_FALSE(issuers.verify_now(partner.sign("ES256", test_claims()), kTokenTestNowMs));
}

}  // namespace
}  // namespace hanse::auth
