// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/transfer.hpp"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <thread>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

// Its backlog has room for one connection.
struct LoopbackListener {
  LoopbackListener(const char* host, std::uint16_t port) : address{AF_INET, htons(port), {::inet_addr(host)}, {}} {
    socklen_t size = sizeof address;
    CHECK(::bind(socket, name(), size) == 0 && ::listen(socket, 0) == 0 && ::getsockname(socket, name(), &size) == 0);
  }
  ~LoopbackListener() { ::close(socket); }
  sockaddr* name() { return reinterpret_cast<sockaddr*>(&address); }
  std::string url() const { return fmt::format("http://127.0.0.1:{}/", ntohs(address.sin_port)); }

  sockaddr_in address;
  const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
};

// Sends `response` to its first client and closes the connection.
struct CannedServer {
  explicit CannedServer(std::string response, const char* host = "127.0.0.1", std::uint16_t port = 0)
      : listener(host, port), thread([this, response = std::move(response)] {
          const int client = ::accept(listener.socket, nullptr, nullptr);
          char byte = 0;
          ::recv(client, &byte, 1, 0);
          ::send(client, response.data(), response.size(), MSG_NOSIGNAL);
          ::shutdown(client, SHUT_WR);
          while (::recv(client, &byte, 1, 0) > 0) continue;
          ::close(client);
        }) {}
  ~CannedServer() { ::shutdown(listener.socket, SHUT_RDWR); }

  LoopbackListener listener;
  std::jthread thread;
};

TEST(Transfer, ReturnsOnlyCompleteResponses) {
  for (const std::string whole : {"HTTP/1.1 200 OK\r\ncontent-LENGTH: 8\r\n\r\nabcdefgh",
                                  "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n8\r\nabcdefgh\r\n0\r\n\r\n"}) {
    EXPECT_EQ(transfer({.url = CannedServer(whole).listener.url()}).value().body, "abcdefgh");
    const auto cut = transfer({.url = CannedServer(whole.substr(0, whole.size() - 6)).listener.url()});
    ASSERT_FALSE(cut);
    EXPECT_EQ(cut.error().error.code, Code::bad_frame);
  }
}

TEST(Transfer, StopsReadingAtTheSizeLimit) {
  for (const std::size_t limit : {3u, 4u}) {
    const CannedServer server("HTTP/1.1 200 OK\r\n\r\nabcd");
    const auto response = transfer({.url = server.listener.url(), .response_bytes_max = limit}).value();
    EXPECT_EQ(response.body.size(), limit);
    EXPECT_EQ(response.is_truncated, limit == 3);
  }
}

TEST(Transfer, UsesAProxyOnlyOnRequest) {
  const CannedServer origin("HTTP/1.1 200 OK\r\n\r\norigin");
  const CannedServer proxy("HTTP/1.1 200 OK\r\n\r\nproxy");
  ::unsetenv("no_proxy");
  ::unsetenv("NO_PROXY");
  ::setenv("http_proxy", proxy.listener.url().c_str(), 1);
  EXPECT_EQ(transfer({.url = origin.listener.url()}).value().body, "origin");
  EXPECT_EQ(transfer({.url = origin.listener.url(), .uses_curl_environment = true}).value().body, "proxy");
  ::unsetenv("http_proxy");
}

TEST(Transfer, EndsOnAStopRequest) {
  const LoopbackListener listener("127.0.0.1", 0);
  std::jthread client([&](const std::stop_token& stop) {
    const auto response = transfer({.url = listener.url(), .timeout = std::chrono::seconds(60)}, stop);
    ASSERT_FALSE(response);
    EXPECT_EQ(response.error().error.code, Code::timeout);
  });
  const int connection = ::accept(listener.socket, nullptr, nullptr);
  const auto start = std::chrono::steady_clock::now();
  client.request_stop();
  client.join();
  EXPECT_LT(std::chrono::steady_clock::now() - start, std::chrono::seconds(30));
  ::close(connection);
}

TEST(Transfer, HasTimeLeftAfterAnAddressThatDropsPackets) {
  LoopbackListener full("127.0.0.1", 0);
  const std::uint16_t port = ntohs(full.address.sin_port);
  const int filler = ::socket(AF_INET, SOCK_STREAM, 0);
  ASSERT_EQ(::connect(filler, full.name(), sizeof full.address), 0);
  const CannedServer healthy("HTTP/1.1 200 OK\r\n\r\n", "127.0.0.2", port);
  const auto response = transfer({.url = fmt::format("http://vault.invalid:{}/", port),
                                  .resolve = fmt::format("vault.invalid:{}:127.0.0.1,127.0.0.2", port),
                                  .timeout = std::chrono::seconds(4)});
  EXPECT_TRUE(response) << response.error().diagnostic;
  ::close(filler);
}

TEST(Transfer, FindsTheCasOfOtherDistributions) {
  for (const char* name : {"etc/pki/tls/certs/ca-bundle.crt", "etc/ssl/ca-bundle.pem"}) {
    const TemporaryFolder root("system");
    EXPECT_FALSE(find_ca_bundle(root.path()));
    const auto bundle = root.path() / name;
    std::filesystem::create_directories(bundle.parent_path());
    ASSERT_TRUE(write_small_file(bundle, "", kPublicMode, false));
    EXPECT_EQ(find_ca_bundle(root.path()), bundle.string());
  }
}

}  // namespace
}  // namespace hanse
