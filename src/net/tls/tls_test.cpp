// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Two engines that hand each other their bytes: TLS without a socket.
#include "net/tls/tls.hpp"

#include <gtest/gtest.h>
#include <openssl/ssl.h>

#include <latch>
#include <thread>

#include "net/tls/test_certificates.hpp"
#include "net/tls/test_engines.hpp"

namespace hanse::net {
namespace {

std::shared_ptr<const TlsContext> context_of(const TestCertificates& files, const std::string& name,
                                             const std::string& ca = "ca.crt") {
  auto context = TlsContext::from_files(files.path(ca), files.path(name + ".crt"), files.path(name + ".key"));
  EXPECT_TRUE(context) << context.error().text;
  return *context;
}

TEST(Tls, TwoNodesOfOneCaTalk) {
  TestCertificates files;
  files.issue("a"), files.issue("b");
  const auto a = context_of(files, "a"), b = context_of(files, "b");
  Pair pair(a, b);
  const auto [at_client, at_server] = pair.handshake();
  ASSERT_TRUE(at_client && *at_client && at_server && *at_server);
  EXPECT_EQ(pair.client.peer().certificate_hash, b->certificate_hash());
  EXPECT_EQ(pair.server.peer().certificate_hash, a->certificate_hash());
  EXPECT_EQ(pair.server.peer().subject, "CN=a");
  EXPECT_FALSE(pair.server.peer().public_key.empty());
  EXPECT_EQ(pair.client.export_key("x"), pair.server.export_key("x"));
  EXPECT_NE(pair.client.export_key("x"), pair.client.export_key("y"));

  Bytes heard(100'000);
  pair.client.write(as_bytes("hello"));
  const auto count = pair.carry(pair.client, pair.server, heard);
  ASSERT_TRUE(count) << count.error().text;
  EXPECT_EQ(as_text(BytesView(heard).first(*count)), "hello");
}

// Under TSan, this also checks that the first handshakes do not write to the CA certificates that they share.
TEST(Tls, ThreadsShareANewContext) {
  constexpr int kThreadCount = 4;
  TestCertificates files;
  files.issue("a");
  for (int round = 0; round < 50; ++round) {
    const auto context = context_of(files, "a");
    std::latch start(kThreadCount);
    std::vector<std::jthread> threads;
    for (int i = 0; i < kThreadCount; ++i)
      threads.emplace_back([&] {
        Pair pair(context, context);
        start.arrive_and_wait();
        const auto [at_client, at_server] = pair.handshake();
        EXPECT_TRUE(at_client && *at_client && at_server && *at_server);
      });
  }
}

TEST(Tls, TheSessionKeyIsAnotherInEachSession) {
  TestCertificates files;
  files.issue("a"), files.issue("b");
  Pair one(context_of(files, "a"), context_of(files, "b")), two(context_of(files, "a"), context_of(files, "b"));
  one.handshake(), two.handshake();
  EXPECT_NE(one.client.export_key("x"), two.client.export_key("x"));
}

TEST(Tls, RefusesACertificateOfAnotherCa) {
  TestCertificates files;
  files.issue("a"), files.issue_by_other_ca("b");
  Pair pair(context_of(files, "b", "ca.crt"), context_of(files, "a"));   // b trusts our CA, but has another's certificate
  const auto [at_client, at_server] = pair.handshake();
  ASSERT_FALSE(at_server);
  EXPECT_EQ(at_server.error().code, Code::bad_certificate);
  EXPECT_NE(at_server.error().text.find("CN=b was issued by an untrusted CA"), std::string::npos)
      << at_server.error().text;
  Bytes heard(100);
  const auto told = pair.carry(pair.server, pair.client, heard);   // the alert
  ASSERT_FALSE(told);
  EXPECT_EQ(told.error().code, Code::bad_certificate);
  EXPECT_NE(told.error().text.find("rejected our certificate"), std::string::npos) << told.error().text;
}

TEST(Tls, RefusesExpiredAndFutureCertificatesAndSaysSo) {
  TestCertificates files;
  files.issue("a");
  files.issue("old", {.from_s = -7200, .until_s = -3600});
  files.issue("new", {.from_s = 3600, .until_s = 7200});
  Pair expired(context_of(files, "a"), context_of(files, "old"));
  const auto at_client = expired.handshake().first;
  ASSERT_FALSE(at_client);
  EXPECT_NE(at_client.error().text.find("CN=old expired on"), std::string::npos) << at_client.error().text;
  Pair future(context_of(files, "new"), context_of(files, "a"));
  const auto at_server = future.handshake().second;
  ASSERT_FALSE(at_server);
  EXPECT_NE(at_server.error().text.find("CN=new is not valid before"), std::string::npos) << at_server.error().text;
  EXPECT_FALSE(context_of(files, "old")->check_own_certificate());
  EXPECT_TRUE(context_of(files, "a")->check_own_certificate());
}

// What the accepting side says of a certificate that the dialling side shows, and the other way round.
std::pair<std::string, std::string> refusals_of(const TestCertificates& files, const std::string& name) {
  const auto text = [](const Result<bool>& side) { return side ? std::string() : side.error().text; };
  Pair dialling(context_of(files, name), context_of(files, "a")), accepting(context_of(files, "a"), context_of(files, name));
  return {text(dialling.handshake().second), text(accepting.handshake().first)};
}

TEST(Tls, TellsADistrustedCaFromAnUnknownOne) {
  TestCertificates files;
  files.issue("a");
  files.issue_by_other_ca("b");
  files.issue_self_signed("stranger");
  const auto code_for = [&](const std::string& name, const std::string& distrusted) {
    TlsFiles own = context_of(files, "a")->files();
    own.distrusted = {distrusted};
    Pair pair(context_of(files, name), TlsContext::from(own, TlsPeers::nodes).value());
    return pair.handshake().second.error().code;
  };
  EXPECT_EQ(code_for("b", "other-ca"), Code::refused);
  EXPECT_EQ(code_for("stranger", "other-ca"), Code::bad_certificate);
}

TEST(Tls, RefusesASelfSignedCertificate) {
  TestCertificates files;
  files.issue("a"), files.issue_self_signed("self");
  for (const std::string& text : {refusals_of(files, "self").first, refusals_of(files, "self").second})
    EXPECT_NE(text.find("CN=self was issued by an untrusted CA"), std::string::npos) << text;
}

TEST(Tls, RefusesTheCertificateOfAClientOnBothSides) {
  TestCertificates files;
  files.issue("a"), files.issue_client("sdk");
  for (const std::string& text : {refusals_of(files, "sdk").first, refusals_of(files, "sdk").second})
    EXPECT_NE(text.find("CN=sdk is not a node certificate"), std::string::npos) << text;
  EXPECT_NE(context_of(files, "sdk")->check_own_certificate().error().text.find("not a node certificate"),
            std::string::npos);
}

TEST(Tls, RefusesTheAuthorityItself) {
  TestCertificates files;
  files.issue("a"), files.take_authority("authority");
  for (const std::string& text : {refusals_of(files, "authority").first, refusals_of(files, "authority").second})
    EXPECT_NE(text.find("is not a node certificate"), std::string::npos) << text;
}

TEST(Tls, ABundleHoldsSeveralAuthorities) {
  TestCertificates files;
  files.issue("a"), files.issue_by_other_ca("b");
  files.trust_both("both.crt");
  Pair pair(context_of(files, "a", "both.crt"), context_of(files, "b", "both.crt"));
  const auto [at_client, at_server] = pair.handshake();
  EXPECT_TRUE(at_client && *at_client && at_server && *at_server);
  EXPECT_TRUE(context_of(files, "a", "both.crt")->is_own_authority_known());
  EXPECT_FALSE(context_of(files, "b", "ca.crt")->is_own_authority_known());
}

TEST(Tls, RefusesARevokedCertificateOnBothSidesAndSaysSo) {
  TestCertificates files;
  files.issue("a"), files.issue("b"), files.issue("c");
  const auto without_list = context_of(files, "b");
  files.revoke("b", {.until_s = -1});  // an expired list counts as well
  for (const bool dials : {true, false}) {
    Pair pair(dials ? without_list : context_of(files, "a"), dials ? context_of(files, "a") : without_list);
    const auto [at_client, at_server] = pair.handshake();
    const auto& at_a = dials ? at_server : at_client;
    ASSERT_FALSE(at_a);
    EXPECT_EQ(at_a.error().code, Code::refused);
    EXPECT_EQ(at_a.error().text, "the certificate of CN=b is revoked");
    if (!dials) continue;
    Bytes heard(100);
    const auto told = pair.carry(pair.server, pair.client, heard);
    ASSERT_FALSE(told);
    EXPECT_NE(told.error().text.find("rejected our certificate"), std::string::npos) << told.error().text;
    EXPECT_NE(told.error().text.find("revoked"), std::string::npos) << told.error().text;
  }
  Pair others(context_of(files, "a"), context_of(files, "c"));
  EXPECT_TRUE(others.handshake().first);
  EXPECT_NE(context_of(files, "b")->check_own_certificate().error().text.find("revoked"), std::string::npos);
}

TEST(Tls, AnOpenSessionIsJudgedByNewFiles) {
  TestCertificates files;
  files.issue("a"), files.issue("b"), files.trust_both("both.crt");
  const auto a = context_of(files, "a"), b = context_of(files, "b");
  Pair pair(a, b), began(a, b);
  pair.handshake();
  EXPECT_TRUE(pair.client.judge_by(context_of(files, "a", "both.crt"))) << "an authority more";
  const auto taken_out = pair.server.judge_by(context_of(files, "b", "other-ca.crt"));
  ASSERT_FALSE(taken_out);
  EXPECT_EQ(taken_out.error().code, Code::bad_certificate);

  files.revoke("b");
  const auto revoked = pair.client.judge_by(context_of(files, "a"));
  ASSERT_FALSE(revoked);
  EXPECT_EQ(revoked.error().code, Code::refused);
  EXPECT_TRUE(began.client.judge_by(context_of(files, "a"))) << "nothing was shown yet";
  EXPECT_FALSE(began.handshake().first);
}

// A node that renews its certificate too late still knows its peers, and they know it until the session ends.
TEST(Tls, WhoIssuedACertificateIsKnownAfterItExpired) {
  TestCertificates files;
  files.issue("old", {.from_s = -7200, .until_s = -3600});
  EXPECT_FALSE(context_of(files, "old")->check_own_certificate());
  EXPECT_TRUE(context_of(files, "old")->is_own_authority_known());
}

TEST(Tls, RefusesAListThatNoAuthoritySignedAndNamesIt) {
  TestCertificates files;
  files.issue("a"), files.revoke("a");
  const auto problem = [&](const char* ca) {
    const auto context = TlsContext::from_files(files.path(ca), files.path("a.crt"), files.path("a.key"));
    return context ? std::string() : context.error().text;
  };
  EXPECT_EQ(problem("ca.crt"), "");
  EXPECT_TRUE(TlsContext::from_files(files.path("other-ca.crt"), files.path("a.crt"), files.path("a.key"),
                                     TlsPeers::clients, files.path("ca.crt")))
      << "one file has the lists for both ports";
  EXPECT_NE(problem("other-ca.crt").find("list from ca is not signed"), std::string::npos) << problem("other-ca.crt");
  files.write("crl.pem", "");
  EXPECT_NE(problem("ca.crt").find("crl.pem is not PEM"), std::string::npos) << problem("ca.crt");
}

TEST(Tls, EveryFlippedByteOfAMessageIsNoticed) {
  TestCertificates files;
  files.issue("a"), files.issue("b");
  Pair pair(context_of(files, "a"), context_of(files, "b"));
  pair.handshake();
  pair.client.write(as_bytes("hello"));
  pair.client.out()[10] ^= 1;
  Bytes heard(100);
  const auto read = pair.carry(pair.client, pair.server, heard);
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().code, Code::bad_frame);
}

// A ticket is longer than the records that this side makes, and the second one does not come.
TEST(Tls, HalfAMessageAfterTheHandshakeEndsTheSession) {
  TestCertificates files;
  files.issue("a"), files.issue("b");
  const auto a = context_of(files, "a"), b = context_of(files, "b");
  SSL_CTX_clear_options(b->native(), SSL_OP_NO_TICKET);
  SSL_CTX_set_num_tickets(b->native(), 1);
  SSL_CTX_set_max_send_fragment(b->native(), 512);
  Pair pair(a, b);
  while (!pair.client.is_established()) {
    ASSERT_TRUE(pair.step(pair.server, pair.client));
    ASSERT_TRUE(pair.step(pair.client, pair.server));
  }
  Bytes& sent = pair.server.out();
  const std::size_t first = 5u + read_be<std::uint16_t>(sent.data() + 3);
  ASSERT_LT(first, sent.size());
  sent.resize(first);
  Bytes heard(100);
  const auto read = pair.carry(pair.server, pair.client, heard);
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().code, Code::bad_frame);
  pair.client.write(as_bytes("hello"));
}

TEST(Tls, RenewsTheKeyOfALongSession) {
  TestCertificates files;
  files.issue("a");
  const auto context = context_of(files, "a");
  static int renewals;
  renewals = 0;
  SSL_CTX_set_msg_callback(context->native(), [](int sends, int, int type, const void* message, std::size_t, SSL*,
                                                 void*) {
    renewals += sends && type == SSL3_RT_HANDSHAKE && *static_cast<const std::uint8_t*>(message) == SSL3_MT_KEY_UPDATE;
  });
  Pair pair(context, context, 10);
  ASSERT_TRUE(pair.handshake().first);
  Bytes heard(100);
  for (int i = 0; i < 1000; ++i)
    for (auto [from, to] : {std::pair{&pair.client, &pair.server}, {&pair.server, &pair.client}}) {
      from->write(as_bytes("hello"));
      const auto count = pair.carry(*from, *to, heard);
      ASSERT_TRUE(count) << i << ": " << count.error().text;
      ASSERT_EQ(*count, 5u);
    }
  EXPECT_GE(renewals, 150);
}

TEST(Tls, AnswersGarbageWithAnError) {
  TestCertificates files;
  files.issue("a");
  TlsEngine server(context_of(files, "a"), TlsRole::accepted);
  const std::string garbage = "GET / HTTP/1.1\r\n\r\n";
  server.feed(as_bytes(garbage));
  const auto handshake = server.handshake();
  ASSERT_FALSE(handshake);
  EXPECT_EQ(handshake.error().code, Code::bad_frame);
}

TEST(Tls, NamesTheFileThatIsWrong) {
  TestCertificates files;
  files.issue("a"), files.issue("b");
  files.write("empty", "");
  const auto problem = [&](const char* ca, const char* cert, const char* key) {
    const auto context = TlsContext::from_files(files.path(ca), files.path(cert), files.path(key));
    EXPECT_FALSE(context);
    return context ? std::string() : context.error().text;
  };
  EXPECT_NE(problem("missing", "a.crt", "a.key").find("missing"), std::string::npos);
  EXPECT_NE(problem("ca.crt", "empty", "a.key").find("empty"), std::string::npos);
  EXPECT_NE(problem("ca.crt", "a.crt", "empty").find("empty"), std::string::npos);
  EXPECT_NE(problem("ca.crt", "a.crt", "b.key").find("b.key does not match"), std::string::npos);
}

}  // namespace
}  // namespace hanse::net
