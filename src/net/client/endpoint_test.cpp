// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/client/endpoint.hpp"

#include <gtest/gtest.h>

#include "net/http/http_client.hpp"
#include "net/http/http_server.hpp"
#include "net/tls/test_certificates.hpp"
#include "net/tls/tls_client.hpp"
#include "net/websocket/web_socket_client.hpp"

namespace hanse::net {
namespace {

// A server that responds with the request's Authorization field and body, and echoes WebSocket messages.
class SecureEcho {
 public:
  explicit SecureEcho(Suite suite = Suite::standard) : files(suite) {
    files.issue("localhost");
    files.issue("node0");
    files.issue_client("sdk");
  }

  void start(const std::string& name, bool requires_certificate = false) {
    const std::string certificate = files.path(name + ".crt");
    const std::string key = files.path(name + ".key");
    start_with(requires_certificate
                   ? TlsContext::from_files(files.path("ca.crt"), certificate, key, TlsPeers::clients).value()
                   : TlsContext::for_browsers(certificate, key).value());
  }
  void start_with(std::shared_ptr<const TlsContext> tls) {
    const auto echo = [](const HttpRequest& request, HttpReply reply) {
      reply({.body = std::string(request.field("Authorization")) + request.body});
    };
    const auto echo_messages = [](const WebSocket&) {
      return [](const WebSocketMessage& message, WebSocketReply reply) { reply({message.bytes, message.binary}); };
    };
    server_ = HttpServer::start(io_, {.tls = std::move(tls)}, echo, echo_messages).value();
  }

  Result<std::shared_ptr<const Endpoint>> open(std::string_view origin, ClientCredentials credentials) const {
    return Endpoint::open({fmt::format("{}:{}", origin, server_->port()), std::move(credentials)});
  }
  // Returns the response's body or the error's text.
  std::string post(std::string_view origin, ClientCredentials credentials, std::string_view body = "ok") {
    const auto endpoint = open(origin, std::move(credentials));
    if (!endpoint) return endpoint.error().text;
    const auto response = HttpClient(io_, {.endpoint = *endpoint}).post_and_wait("/", body);
    return response ? response->body : response.error().text;
  }
  std::string ca() const { return files.path("ca.crt"); }

  TestCertificates files;

 private:
  IoPool io_{1};
  std::unique_ptr<HttpServer> server_;
};

#define EXPECT_MENTIONS(text, part) \
  EXPECT_PRED2([](const std::string& whole, const char* wanted) { return whole.contains(wanted); }, text, part)

TEST(Endpoint, CarriesATokenAndLargeBodiesOverTls) {
  SecureEcho echo;
  echo.start("localhost");
  EXPECT_EQ(echo.post("https://localhost", {.ca_file = echo.ca(), .token = "hk_1"}), "Bearer hk_1ok");
  EXPECT_EQ(echo.post("https://app:pw@localhost", {.ca_file = echo.ca()}), "Basic YXBwOnB3ok");
  const std::string large(3U << 20, 'x');
  EXPECT_TRUE(echo.post("https://localhost", {.ca_file = echo.ca()}, large) == large);
}

TEST(Endpoint, RejectsAnUntrustedCertificate) {
  SecureEcho echo;
  echo.start("localhost");
  EXPECT_MENTIONS(echo.post("https://localhost", {}), "untrusted CA; give the server's CA with --rpc-ca");
  EXPECT_MENTIONS(echo.post("https://localhost", {.ca_file = echo.files.path("other-ca.crt")}), "untrusted CA");
}

TEST(Endpoint, RejectsACertificateThatAListInTheCaFileRevokes) {
  SecureEcho echo;
  echo.start("localhost");
  const auto post_after_revoking = [&](const std::string& name) {
    echo.files.revoke(name);
    echo.files.write("trust.pem", echo.files.text("ca.crt") + echo.files.text("crl.pem"));
    return echo.post("https://localhost", {.ca_file = echo.files.path("trust.pem")});
  };
  EXPECT_EQ(post_after_revoking("node0"), "ok");
  EXPECT_MENTIONS(post_after_revoking("localhost"), "revoked");
}

TEST(Endpoint, RejectsACertificateForAnotherHost) {
  SecureEcho echo;
  echo.start("node0");
  EXPECT_MENTIONS(echo.post("https://localhost", {.ca_file = echo.ca()}), "is for node0, not for localhost");
  EXPECT_MENTIONS(echo.post("https://127.0.0.1", {.ca_file = echo.ca()}), "is for node0, not for 127.0.0.1");
  EXPECT_EQ(echo.post("https://127.0.0.1", {.ca_file = echo.ca(), .server_name = "node0"}), "ok");
}

TEST(Endpoint, RejectsAClientCertificateThatPosesAsTheServer) {
  SecureEcho echo;
  echo.start("sdk");
  EXPECT_MENTIONS(echo.post("https://localhost", {.ca_file = echo.ca(), .server_name = "sdk"}),
                  "not a node certificate");
  EXPECT_MENTIONS(echo.post("https://localhost", {.sdk_directory = echo.files.path("")}), "not a node certificate");
}

TEST(Endpoint, PresentsAClientCertificateOrNamesItsOption) {
  SecureEcho echo;
  echo.start("localhost", true);
  EXPECT_MENTIONS(echo.post("https://localhost", {.ca_file = echo.ca()}), "--rpc-certificate");
  EXPECT_EQ(echo.post("https://localhost", {.ca_file = echo.ca(),
                                            .certificate_file = echo.files.path("sdk.crt"),
                                            .key_file = echo.files.path("sdk.key")}),
            "ok");
}

TEST(Endpoint, AnSdkDirectoryAcceptsANodeCertificateWithoutTheHost) {
  SecureEcho echo;
  echo.start("node0", true);
  EXPECT_EQ(echo.post("https://127.0.0.1", {.sdk_directory = echo.files.path("")}), "ok");
  EXPECT_MENTIONS(echo.post("https://127.0.0.1", {.server_name = "node1", .sdk_directory = echo.files.path("")}),
                  "is for node0, not for node1");
}

TEST(Endpoint, AnSdkDirectoryChecksTheNameBeforeATokenLeavesThisMachine) {
  const auto name = [](const char* url, const ClientCredentials& given) {
    return required_server_name(split_url(url).value(), given);
  };
  EXPECT_EQ(name("https://node.example", {.sdk_directory = "sdk"}), "");
  EXPECT_EQ(name("https://node.example", {.sdk_directory = "sdk", .token = "t"}), "node.example");
  EXPECT_EQ(name("https://node.example/key/t", {.sdk_directory = "sdk"}), "node.example");
  EXPECT_EQ(name("https://127.0.0.1", {.sdk_directory = "sdk", .token = "t"}), "");
  EXPECT_EQ(name("https://127.0.0.1", {.ca_file = "ca.crt"}), "127.0.0.1");
}

TEST(Endpoint, ChecksTheNameInBothSmProtocols) {
  SecureEcho echo(Suite::sm);
  echo.start("node0", true);
  for (const char* protocol : {"tlcp", "tls-sm"}) {
    ClientCredentials given{.ca_file = echo.ca(),
                            .certificate_file = echo.files.path("sdk.crt"),
                            .key_file = echo.files.path("sdk.key"),
                            .tls_protocol = protocol};
    EXPECT_MENTIONS(echo.post("https://localhost", given), "is for node0, not for localhost");
    given.server_name = "node0";
    EXPECT_EQ(echo.post("https://localhost", given), "ok") << protocol;
  }
}

TEST(Endpoint, SaysThatAPortHasNoTls) {
  SecureEcho echo;
  echo.start_with(nullptr);
  EXPECT_MENTIONS(echo.post("https://localhost", {.ca_file = echo.ca()}), "does not use TLS; use an http:// URL");
}

TEST(Endpoint, SendsADnsNameButNoAddressAsSni) {
  const SecureEcho echo;
  const auto hello_contains_name = [&](const std::string& name) {
    const TlsFiles files{.authorities = {"ca.crt", echo.files.text("ca.crt")}};
    TlsEngine engine(TlsContext::for_client({files, name}).value(), TlsRole::dialed);
    EXPECT_FALSE(engine.handshake().value());
    return as_text(engine.out()).contains(name);
  };
  EXPECT_TRUE(hello_contains_name("rpc.example.com"));
  EXPECT_FALSE(hello_contains_name("192.0.2.100"));
}

TEST(Endpoint, OpensAWebSocketOverTls) {
  constexpr std::chrono::seconds kTimeout{10};
  SecureEcho echo;
  echo.start("localhost");
  EXPECT_EQ(
      WebSocketClient::connect(*echo.open("wss://127.0.0.1", {.ca_file = echo.ca()}).value(), kTimeout).error().code,
      Code::bad_certificate);
  auto client = WebSocketClient::connect(*echo.open("wss://localhost", {.ca_file = echo.ca()}).value(), kTimeout);
  ASSERT_TRUE(client) << client.error().text;
  const std::string large(1U << 20, 'x');
  ASSERT_TRUE(client->send(large, kTimeout));
  EXPECT_TRUE(client->receive(kTimeout).value() == large);
}

TEST(Endpoint, ReadsATokenFileAsEditorsSaveIt) {
  const TestCertificates files;
  const auto open = [&](const std::string& saved) {
    files.write("token", saved);
    return Endpoint::open({"http://localhost", {.token_file = files.path("token")}});
  };
  const std::vector<std::string> savings{"hk", " hk\r\n", "\xEF\xBB\xBFhk\n", std::string("\xFF\xFEh\0k\0\r\0\n\0", 10),
                                         std::string("\xFE\xFF\0h\0k", 6)};
  for (const std::string& saved : savings) EXPECT_EQ(open(saved).value()->authorization(), "Bearer hk");
  for (const char* saved : {"", "\n", "secret\nX-Injected: 1", "Bearer secret"}) {
    const auto endpoint = open(saved);
    ASSERT_FALSE(endpoint) << saved;
    EXPECT_FALSE(endpoint.error().text.contains("secret"));
  }
  EXPECT_FALSE(Endpoint::open({"http://localhost", {.token_file = "hk_secret"}}).error().text.contains("secret"));
}

TEST(Endpoint, KeepsTheLastTokenUntilItsReplacementIsComplete) {
  const TestCertificates files;
  files.write("token", "old");
  const auto endpoint = Endpoint::open({"http://localhost", {.token_file = files.path("token")}}).value();
  files.write("token", "");
  EXPECT_FALSE(endpoint->reload_token());
  EXPECT_EQ(endpoint->authorization(), "Bearer old");
  files.write("token", "new");
  EXPECT_TRUE(endpoint->reload_token());
  EXPECT_EQ(endpoint->authorization(), "Bearer new");
}

}  // namespace
}  // namespace hanse::net
