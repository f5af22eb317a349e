// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "keys/encryption/http_exchange.hpp"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <thread>

#include "base/temporary_folder.hpp"
#include "keys/pem_file.hpp"

namespace hanse::encryption {
namespace {

// Its backlog has room for one connection.
struct LoopbackListener {
  LoopbackListener(const char* host, std::uint16_t port) : address{AF_INET, htons(port), {::inet_addr(host)}, {}} {
    socklen_t size = sizeof address;
    CHECK(::bind(socket, name(), size) == 0 && ::listen(socket, 0) == 0 && ::getsockname(socket, name(), &size) == 0);
  }
  ~LoopbackListener() { ::close(socket); }
  sockaddr* name() { return reinterpret_cast<sockaddr*>(&address); }

  sockaddr_in address;
  const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
};

TEST(HttpExchange, HasTimeLeftAfterAnAddressThatDropsPackets) {
  LoopbackListener full("127.0.0.1", 0);
  const std::uint16_t port = ntohs(full.address.sin_port);
  const int filler = ::socket(AF_INET, SOCK_STREAM, 0);
  ASSERT_EQ(::connect(filler, full.name(), sizeof full.address), 0);
  const LoopbackListener healthy("127.0.0.2", port);
  const std::jthread server([&] {
    constexpr std::string_view kResponse = "HTTP/1.1 200 OK\r\n\r\n";
    const int client = ::accept(healthy.socket, nullptr, nullptr);
    ::send(client, kResponse.data(), kResponse.size(), MSG_NOSIGNAL);
    ::close(client);
  });
  std::vector<std::string> addresses(10, "127.0.0.2");  // so the first gets one second
  addresses.front() = "127.0.0.1";
  const auto response = exchange_at(addresses, {false, "vault", port}, "", "");
  EXPECT_TRUE(response) << response.error().text;
  ::shutdown(healthy.socket, SHUT_RDWR);
  ::close(filler);
}

TEST(HttpExchange, FindsTheCasOfOtherDistributions) {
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
}  // namespace hanse::encryption
