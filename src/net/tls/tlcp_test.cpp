// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLCP and RFC 8998 beside TLS, between two engines.
#include <gtest/gtest.h>
#include <openssl/x509v3.h>

#include "net/tls/test_certificates.hpp"
#include "net/tls/test_engines.hpp"
#include "net/tls/tls_trust.hpp"

namespace hanse::net {
namespace {

using Protocols = std::vector<std::string>;
using Context = std::shared_ptr<const TlsContext>;

struct Tlcp : testing::Test {
  Tlcp() {
    files.issue("a");
    files.issue("b");
    files.issue_client("sdk");
  }

  Result<Context> read(const std::string& name, const Protocols& protocols, TlsPeers peers = TlsPeers::nodes) const {
    return TlsContext::from_files(files.path("ca.crt"), files.path(name + ".crt"), files.path(name + ".key"), peers, {},
                                  protocols);
  }
  Context context(const std::string& name, const Protocols& protocols = {}, TlsPeers peers = TlsPeers::nodes) const {
    return read(name, protocols, peers).value();
  }
  std::vector<std::string> parts(const std::string& name) const {
    return x509::split_certificates(files.text(name + ".crt")).value();
  }
  static x509::X509Handle handle_of(const std::string& pem) { return std::move(x509::read_certificates(pem)->front()); }

  TestCertificates files{Suite::sm};
};

std::string problem_of(const Result<bool>& result) { return result ? "none" : result.error().text; }

void expect_talk(Pair& pair, const std::string& suite) {
  const auto [at_client, at_server] = pair.handshake();
  ASSERT_TRUE(at_client && *at_client && at_server && *at_server) << problem_of(at_client) << problem_of(at_server);
  EXPECT_EQ(pair.client.suite(), suite);
  EXPECT_EQ(pair.server.suite(), suite);
  EXPECT_EQ(pair.client.peer().certificate_hash, pair.server.own_certificate());
  EXPECT_EQ(pair.server.peer().certificate_hash, pair.client.own_certificate());
  EXPECT_EQ(pair.client.export_key("one"), pair.server.export_key("one"));
  EXPECT_NE(pair.client.export_key("one"), pair.client.export_key("two"));
  const std::string text = "a secret" + std::string(50'000, 'x');
  for (const auto& [from, to] : {std::pair{&pair.client, &pair.server}, {&pair.server, &pair.client}}) {
    from->write(as_bytes(text));
    EXPECT_FALSE(as_text(from->out()).contains("a secret"));
    Bytes got(text.size());
    std::size_t count = pair.carry(*from, *to, got).value();
    for (int i = 0; i < 3; ++i) count += to->read(std::span(got).subspan(count)).value();
    EXPECT_TRUE(as_text(got) == text);
  }
}

TEST_F(Tlcp, OneListenerSpeaksEveryProtocolAndSuite) {
  const Context listener = context("b");
  std::set<Hash> keys;
  for (const auto& [item, suite] :
       std::vector<std::pair<std::string, std::string>>{{"tls", "TLS_AES_128_GCM_SHA256"},
                                                        {"TLCP", "ECDHE_SM4_GCM_SM3"},
                                                        {"tlcp", "ECDHE_SM4_GCM_SM3"},
                                                        {"tls-sm", "TLS_SM4_GCM_SM3"},
                                                        {"ecdhe_sm4_cbc_sm3", "ECDHE_SM4_CBC_SM3"},
                                                        {"ECC_SM4_GCM_SM3", "ECC_SM4_GCM_SM3"},
                                                        {"ECC_SM4_CBC_SM3", "ECC_SM4_CBC_SM3"}}) {
    SCOPED_TRACE(item);
    Pair pair(context("a", {item}), listener);
    ASSERT_NO_FATAL_FAILURE(expect_talk(pair, suite));
    EXPECT_EQ(pair.server.peer().name(), "a");
    EXPECT_TRUE(keys.insert(pair.client.export_key("one")).second);
  }
}

TEST_F(Tlcp, AHelloMayComeByteByByte) {
  for (const std::string_view protocol : kTlsProtocolNames) {
    Pair pair(context("a", {std::string(protocol)}), context("b"));
    ASSERT_EQ(pair.client.handshake(), false);
    const Bytes hello = std::exchange(pair.client.out(), {});
    for (std::size_t i = 0; i < hello.size(); ++i) {
      EXPECT_TRUE(pair.server.out().empty());
      pair.server.feed(BytesView(hello).subspan(i, 1));
      ASSERT_EQ(pair.server.handshake(), false);
    }
    EXPECT_TRUE(pair.step(pair.server, pair.client));
    EXPECT_EQ(pair.step(pair.client, pair.server), true);
    EXPECT_EQ(name_of(pair.server.protocol()), protocol);
  }
}

TEST_F(Tlcp, APortRefusesWhatItsProtocolsLack) {
  const auto [at_client, at_server] = Pair(context("a", {"tls"}), context("b", {"tlcp"})).handshake();
  EXPECT_EQ(problem_of(at_server), "the peer uses tls, which is not listed in `protocols` for this port");
  EXPECT_TRUE(problem_of(at_client).starts_with("the peer rejected the TLS protocol")) << problem_of(at_client);
  EXPECT_FALSE(Pair(context("a", {"tls"}), context("b", {"tlcp", "tls-sm"})).handshake().second);
  EXPECT_FALSE(Pair(context("a", {"ECC_SM4_CBC_SM3"}), context("b", {"ECDHE_SM4_GCM_SM3"})).handshake().second);

  files.write("b.crt", parts("b").front());
  const auto [at_dialer, at_listener] = Pair(context("a", {"tlcp"}), context("b")).handshake();
  EXPECT_EQ(problem_of(at_listener), "the peer uses tlcp, for which this port has no certificate");
  EXPECT_TRUE(problem_of(at_dialer).starts_with("the peer rejected the TLS protocol")) << problem_of(at_dialer);
  EXPECT_TRUE(read("b", {"tlcp"})
                  .error()
                  .text.ends_with("has no SM2 certificates, so it cannot be used with `protocols = tlcp`"));
}

TEST_F(Tlcp, OwnCertificatesAndKeysMayStandInAnyOrder) {
  const auto all = parts("a"), keys = x509::split_keys(files.text("a.key"));
  files.write("a.crt", all[2] + all[1]);
  files.write("a.key", keys[1] + keys[0] + keys[2]);
  Pair pair(context("a"), context("b"));
  expect_talk(pair, "ECDHE_SM4_GCM_SM3");

  files.write("a.key", keys[0] + keys[1]);
  EXPECT_TRUE(read("a", {}).error().text.contains("has no key for the SM2 encryption certificate"));
  for (const std::string& text : {all[0] + all[1], all[2], all[1] + all[1] + all[2]}) {
    files.write("a.crt", text);
    EXPECT_TRUE(read("a", {}).error().text.contains("TLCP needs exactly two SM2 certificates"));
  }
}

TEST_F(Tlcp, JudgesCertificatesAsTlsDoes) {
  files.issue_by_other_ca("stranger");
  files.issue("old", {.from_s = -7200, .until_s = -3600});
  files.issue("revoked");
  files.revoke("revoked");
  for (const char* protocol : {"tlcp", "ECC_SM4_CBC_SM3", "tls-sm"})
    for (const auto& [name, words] : {std::pair{"stranger", "was issued by an untrusted CA"},
                                      {"old", "expired on"},
                                      {"revoked", "is revoked"},
                                      {"sdk", "is not a node certificate"}}) {
      const auto [at_client, at_server] = Pair(context(name, {protocol}), context("b")).handshake();
      EXPECT_TRUE(problem_of(at_server).contains(words)) << protocol << ": " << problem_of(at_server);
      const auto at_dialer = Pair(context("a", {protocol}), context(name)).handshake().first;
      EXPECT_TRUE(problem_of(at_dialer).contains(words)) << protocol << ": " << problem_of(at_dialer);
    }
  Pair pair(context("sdk", {"tlcp"}, TlsPeers::clients), context("b", {}, TlsPeers::clients));
  expect_talk(pair, "ECDHE_SM4_GCM_SM3");
}

TEST_F(Tlcp, AnOpenSessionEndsWhenEitherCertificateIsRevoked) {
  for (const std::size_t part : {1u, 2u}) {
    files.issue("a");
    Pair pair(context("a", {"tlcp"}), context("b"));
    ASSERT_EQ(pair.handshake().second, true);
    EXPECT_TRUE(pair.server.judge_by(context("b")));
    files.write("part.crt", parts("a")[part]);
    files.revoke("part");
    EXPECT_EQ(pair.server.judge_by(context("b")).error().code, Code::refused);
    EXPECT_FALSE(context("a")->check_own_certificate());
  }
}

TEST_F(Tlcp, RefusesCertificatesOfTheWrongUsageOrOrder) {
  files.take_authority("authority");
  files.issue_by_other_ca("stranger");
  const auto own = parts("sdk");
  const std::string authority = parts("authority").back();
  const auto trust = TlsTrust::from(context("b")->files(), TlsPeers::clients).value();
  const auto judged = [&](const std::string& shown, TlsTrust::Encryption encryption) {
    const auto all = x509::read_certificates(shown).value();
    const TlsVerifyResult verdict = trust.verify_sm(all, TlsRole::accepted, encryption, TlsTrust::Time::counts);
    return verdict.good() ? "good" : verdict.explain().text;
  };
  using enum TlsTrust::Encryption;
  const std::string lacks = "the certificate of CN=sdk is not followed by an SM2 encryption certificate";
  EXPECT_EQ(judged(own[1] + own[2], second), "good");
  EXPECT_EQ(judged(own[1] + authority + own[2], anywhere), "good");  // as FISCO BCOS's clients send them
  EXPECT_EQ(judged(own[1] + authority + own[2], second), lacks);
  EXPECT_EQ(judged(own[1] + own[1], anywhere), lacks);
  for (const std::string& first : {own[0], own[2], authority})
    EXPECT_TRUE(
        judged(first + own[2], second).ends_with("is first in the chain but is not an SM2 signing certificate"));
  EXPECT_EQ(judged(own[1] + parts("stranger")[2], second),
            "the certificate of CN=stranger was issued by an untrusted CA");
}

TEST_F(Tlcp, NamesASignatureUnderAnotherIdentity) {
  files.take_authority("authority");
  auto all = parts("a");
  const x509::X509Handle certificate = handle_of(all[1]);
  ASSERT_GT(X509_sign(certificate.get(), x509::read_keys(files.text("authority.key"))->back().get(), EVP_sm3()), 0);
  const x509::Bio pem(BIO_new(BIO_s_mem()));
  ASSERT_EQ(PEM_write_bio_X509(pem.get(), certificate.get()), 1);
  files.write("a.crt", x509::text_of(pem) + all[2]);
  EXPECT_TRUE(problem_of(Pair(context("a"), context("b")).handshake().second).ends_with("than 1234567812345678"));
}

TEST_F(Tlcp, BrowsersShowNoCertificate) {
  const auto console = TlsContext::for_browsers(files.path("b.crt"), files.path("b.key")).value();
  Pair pair(context("sdk", {"tlcp"}, TlsPeers::clients), console);
  const auto [at_client, at_server] = pair.handshake();
  EXPECT_EQ(at_client, true);
  EXPECT_EQ(at_server, true);
}

TEST_F(Tlcp, NoChangedOrCutHandshakeCompletes) {
  const Context a = context("a", {"tlcp"}), b = context("b");
  for (std::size_t at = 0;; at += 23) {
    Pair changed(a, b), cut(a, b);
    for (Pair* pair : {&changed, &cut}) {
      ASSERT_EQ(pair->client.handshake(), false);
      ASSERT_EQ(pair->step(pair->client, pair->server), false);
      ASSERT_EQ(pair->step(pair->server, pair->client), false);
    }
    if (at >= std::min(changed.client.out().size(), cut.client.out().size())) break;
    changed.client.out()[at] ^= 0x80;
    cut.client.out().resize(at);
    EXPECT_NE(changed.step(changed.client, changed.server), true) << at;
    EXPECT_EQ(cut.step(cut.client, cut.server), false) << at;
  }
}

TEST_F(Tlcp, EndsASessionWhoseKeyIsUsedUp) {
  Pair pair(context("a", {"tlcp"}), context("b"), 2);
  ASSERT_EQ(pair.handshake().first, true);
  for (int i = 0; i < 100; ++i) pair.client.write(as_bytes("short"));
  EXPECT_FALSE(pair.client.is_broken());
  pair.client.write(Bytes(2u << 14));
  EXPECT_TRUE(pair.client.is_broken());
}

}  // namespace
}  // namespace hanse::net
