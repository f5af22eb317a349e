// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One port, with TLS and without it: who is let in, and what is said of those who are not.
#include "net/http/http_socket.hpp"

#include <gtest/gtest.h>
#include <openssl/ssl.h>

#include <mutex>

#include "net/http/http_server.hpp"
#include "net/raw_client.hpp"
#include "net/tls/test_certificates.hpp"

namespace hanse::net {
namespace {

struct TlsClient {
  TlsClient(std::uint16_t port, std::shared_ptr<const TlsContext> context)
      : socket(port), engine(std::move(context), TlsRole::dialed) {}

  void send_out() {
    socket.say(as_text(engine.out()));
    engine.out().clear();
  }
  // False: one of the two did not like the other.
  bool handshake() {
    for (;;) {
      const auto done = engine.handshake();
      send_out();
      if (!done || *done) return done.has_value();
      if ((received = socket.hear_some()).empty()) return false;
      engine.feed(as_bytes(received));
    }
  }
  std::string ask(std::string_view request, std::string_view last) {  // the answer, until it ends with `last`
    engine.write(as_bytes(request));
    send_out();
    std::string heard;
    Bytes plaintext(1u << 16);
    while (!heard.ends_with(last)) {
      const auto count = engine.read(plaintext);
      if (!count) return heard + count.error().text;
      heard += as_text(BytesView(plaintext).first(*count));
      if (*count > 0) continue;
      if ((received = socket.hear_some()).empty()) return heard + "closed";
      engine.feed(as_bytes(received));
    }
    return heard;
  }

  RawClient socket;
  TlsEngine engine;
  std::string received;
};

struct Served {
  explicit Served(Plain plain = Plain::all) {
    files.issue("node"), files.issue_client("sdk");
    HttpServerConfig config{.plain = plain};
    config.tls = context("ca", "node");
    config.turned_away = [this](const std::string&, const Error& why) {
      const std::lock_guard lock(mutex);
      refusals += why.text + "\n";
    };
    server = *HttpServer::start(
        io, config, [](const HttpRequest& request, HttpReply reply) { reply({.body = "<" + request.body + ">"}); },
        [](const WebSocket&) {
          return [](WebSocketMessage message, WebSocketReply reply) { reply({"<" + message.bytes + ">", true}); };
        });
  }
  std::shared_ptr<const TlsContext> context(const std::string& ca, const std::string& name) {
    auto made = TlsContext::from_files(files.path(ca + ".crt"), files.path(name + ".crt"), files.path(name + ".key"),
                                       TlsPeers::clients);
    EXPECT_TRUE(made) << made.error().text;
    return *made;
  }
  std::string refusal(TlsClient& client) {  // once the server has closed the connection
    client.socket.hear_all();
    const std::lock_guard lock(mutex);
    return refusals;
  }

  TestCertificates files;
  std::mutex mutex;
  std::string refusals;
  IoPool io{1};
  std::unique_ptr<HttpServer> server;
};

std::string post(std::string_view body) {
  return fmt::format("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: {}\r\n\r\n{}", body.size(), body);
}

TEST(HttpSocket, TheSamePortTakesTlsAndPlainRequests) {
  Served served;
  RawClient plain(served.server->port());
  plain.say(post("plain"));
  EXPECT_TRUE(plain.hear("<plain>").starts_with("HTTP/1.1 200 "));
  TlsClient secret(served.server->port(), served.context("ca", "sdk"));
  ASSERT_TRUE(secret.handshake());
  EXPECT_TRUE(secret.ask(post("secret"), "<secret>").starts_with("HTTP/1.1 200 "));
  const std::string large(3u << 20, 'x');
  EXPECT_TRUE(secret.ask(post(large), large + ">").ends_with("<" + large + ">"));
  EXPECT_EQ(served.refusals, "");
}

TEST(HttpSocket, NewFilesEndWhatTheyDoNotAdmitAndNothingElse) {
  Served served;
  served.files.issue_client("revoked");
  const auto sdk = served.context("ca", "sdk"), revoked = served.context("ca", "revoked");
  TlsClient stays(served.server->port(), sdk), goes(served.server->port(), revoked),
      comes(served.server->port(), revoked);
  RawClient plain(served.server->port());
  ASSERT_TRUE(stays.handshake() && goes.handshake());
  EXPECT_TRUE(goes.ask(post("1"), "<1>").starts_with("HTTP/1.1 200 "));
  served.files.revoke("revoked");
  served.server->set_tls(served.context("ca", "node"));
  EXPECT_NE(served.refusal(goes).find("the certificate of CN=revoked is revoked"), std::string::npos)
      << served.refusals;
  EXPECT_TRUE(stays.ask(post("2"), "<2>").starts_with("HTTP/1.1 200 "));
  plain.say(post("3"));
  EXPECT_TRUE(plain.hear("<3>").starts_with("HTTP/1.1 200 "));
  comes.handshake();
  EXPECT_NE(comes.ask(post("4"), "<4>").find("revoked"), std::string::npos) << "the client is told why";
}

TEST(HttpSocket, AHeadThatIsTooLongIsAnsweredOverTls) {
  Served served;
  TlsClient client(served.server->port(), served.context("ca", "sdk"));
  ASSERT_TRUE(client.handshake());
  const std::string answer = client.ask("GET /" + std::string(20'000, 'x'), "Too Large\n");
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 431 ")) << answer;
}

// As `openssl s_client` does at the end of its input.
TEST(HttpSocket, AClientThatHasSaidAllIsStillAnswered) {
  Served served;
  TlsClient client(served.server->port(), served.context("ca", "sdk"));
  ASSERT_TRUE(client.handshake());
  const std::string large(1u << 20, 'x');
  client.engine.write(as_bytes(post(large)));
  client.engine.close();
  client.send_out();
  EXPECT_GT(client.socket.hear_all().size(), large.size());
}

TEST(HttpSocket, AWebSocketSessionGoesOverTls) {
  Served served;
  TlsClient client(served.server->port(), served.context("ca", "sdk"));
  ASSERT_TRUE(client.handshake());
  const std::string greeting = client.ask(
      "GET / HTTP/1.1\r\nHost: x\r\nConnection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
      "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
      "\r\n\r\n");
  EXPECT_TRUE(greeting.starts_with("HTTP/1.1 101 ")) << greeting;
  EXPECT_EQ(client.ask(std::string_view("\x82\x81\0\0\0\0a", 7), ">"), "\x82\x03<a>");
}

// TLS answers some messages by itself (RFC 8446, 4.6.3): those answers wait in memory, too.
TEST(HttpSocket, ClosesAClientThatDoesNotReadWhatTlsAnswers) {
  Served served;
  const auto context = served.context("ca", "sdk");
  RawClient socket(served.server->port(), "127.0.0.1", 500);
  const std::unique_ptr<SSL, decltype(&SSL_free)> ssl(SSL_new(context->native()), SSL_free);
  BIO *in = BIO_new(BIO_s_mem()), *out = BIO_new(BIO_s_mem());
  SSL_set_bio(ssl.get(), in, out);
  SSL_set_connect_state(ssl.get());
  SSL_set_verify(ssl.get(), SSL_VERIFY_PEER, [](int, X509_STORE_CTX*) { return 1; });
  const auto send_out = [&] {
    char* bytes = nullptr;
    const auto size = static_cast<std::size_t>(BIO_get_mem_data(out, &bytes));
    const bool takes_it = socket.say({bytes, size});
    BIO_reset(out);
    return takes_it;
  };
  while (SSL_do_handshake(ssl.get()) != 1) {
    send_out();
    const std::string heard = socket.hear_some();
    BIO_write(in, heard.data(), static_cast<int>(heard.size()));
  }
  bool is_there = send_out();
  for (int i = 0; is_there && i < 1'000'000; ++i) {
    SSL_key_update(ssl.get(), SSL_KEY_UPDATE_REQUESTED);
    SSL_do_handshake(ssl.get());
    if (i % 100 == 0) is_there = send_out();
  }
  EXPECT_FALSE(is_there);
}

TEST(HttpSocket, SaysWhichCertificateIsWrong) {
  Served served;
  served.files.issue_by_other_ca("stranger");
  TlsClient client(served.server->port(), served.context("ca", "stranger"));
  if (client.handshake()) client.ask(post("x"), "<x>");  // in TLS 1.3 a client hears of it late
  EXPECT_EQ(served.refusal(client), "the certificate of CN=stranger was issued by an untrusted CA\n");
}

TEST(HttpSocket, SaysThatAClientDoesNotTrustTheNode) {
  Served served;
  TlsClient client(served.server->port(), served.context("other-ca", "sdk"));
  EXPECT_FALSE(client.handshake());
  EXPECT_TRUE(served.refusal(client).starts_with("the peer rejected our certificate")) << served.refusals;
}

TEST(HttpSocket, TurnsAwayWhoComesWithoutTlsWhereItMust) {
  Served served(Plain::none);
  RawClient client(served.server->port());
  client.say(post("plain"));
  const std::string answer = client.hear_all();
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 403 ")) << answer;
  EXPECT_TRUE(answer.ends_with("TLS is required\n")) << answer;
  EXPECT_EQ(served.refusals, "TLS is required\n");
  Served at_home(Plain::loopback);
  RawClient neighbour(at_home.server->port());
  neighbour.say(post("plain"));
  EXPECT_TRUE(neighbour.hear("<plain>").ends_with("<plain>"));
}

}  // namespace
}  // namespace hanse::net
