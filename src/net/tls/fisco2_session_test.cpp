// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "net/tls/test_fisco2_client.hpp"

namespace hanse::net::fisco2 {
namespace {

using Edit = std::function<void(MessageType, Bytes&)>;

struct Fisco2SmTls : testing::Test {
  Fisco2SmTls() {
    files.issue("node");
    files.issue_client("sdk");
  }

  std::shared_ptr<const TlsContext> context(const std::vector<std::string>& protocols = {}) const {
    return TlsContext::from_files(files.path("ca.crt"), files.path("node.crt"), files.path("node.key"),
                                  TlsPeers::clients, {}, protocols)
        .value();
  }
  Result<bool> greet(TestClient& client, bool is_allowed = true, const std::vector<std::string>& protocols = {}) {
    server.emplace(context(protocols), TlsRole::accepted);
    if (is_allowed) server->allow_fisco2();
    wire = client.hello();
    server->feed(wire);
    return server->handshake();
  }
  // The server gets the client's second flight byte by byte.
  Result<bool> connect(TestClient& client, const Edit& edit = {}) {
    Result<bool> is_established = greet(client);
    wire = client.answer(std::exchange(server->out(), {}), edit);
    for (std::size_t i = 0; is_established && i < wire.size(); ++i) {
      server->feed(BytesView(wire).subspan(i, 1));
      is_established = server->handshake();
    }
    return is_established;
  }

  TestCertificates files{Suite::sm};
  std::optional<TlsEngine> server;
  Bytes wire;
};

TEST_F(Fisco2SmTls, CarriesDataOfEveryLength) {
  TestClient client(files, "sdk");
  ASSERT_EQ(connect(client), true);
  EXPECT_TRUE(server->uses_fisco2());
  EXPECT_EQ(server->peer().name(), "sdk");
  for (const std::size_t size : {1U, 15U, 16U, 17U, 55U, 64U, 300U, 16'384U, 50'000U}) {
    const Bytes data(size, static_cast<std::uint8_t>(size));
    server->write(data);
    EXPECT_EQ(client.receive(std::exchange(server->out(), {})), data);
    wire.clear();
    client.records.write(RecordType::data, data, wire);
    server->feed(wire);
    Bytes received(size + 1);
    std::size_t count = 0;
    while (const std::size_t more = server->read(std::span(received).subspan(count)).value()) count += more;
    received.resize(count);
    EXPECT_EQ(received, data);
  }
}

TEST_F(Fisco2SmTls, IsSpokenOnlyWhereItIsAllowed) {
  TestClient client(files, "sdk");
  EXPECT_FALSE(greet(client, false));
  EXPECT_FALSE(greet(client, true, {"tls", "ECC_SM4_CBC_SM3"}));
  EXPECT_TRUE(greet(client, true, {"tlcp"}));
}

TEST_F(Fisco2SmTls, RejectsForeignAndRevokedCertificates) {
  files.issue_by_other_ca("foreign");
  TestClient foreign(files, "foreign");
  EXPECT_EQ(connect(foreign).error().code, Code::bad_certificate);
  TestClient before(files, "sdk");
  ASSERT_EQ(connect(before), true);
  files.revoke("sdk");
  EXPECT_EQ(server->judge_by(context()).error().code, Code::refused);
  TestClient after(files, "sdk");
  EXPECT_EQ(connect(after).error().code, Code::refused);
}

TEST_F(Fisco2SmTls, NeedsBothKeysOfTheCertificates) {
  files.issue_client("thief");
  for (const auto pair : {&TlsCredentials::signing, &TlsCredentials::encryption}) {
    TestClient client(files, "sdk");
    (client.own.*pair).key = std::move((TestClient(files, "thief").own.*pair).key);
    EXPECT_FALSE(connect(client));
  }
}

TEST_F(Fisco2SmTls, RejectsAChangedOrEmptyMessage) {
  for (const MessageType changed : {MessageType::certificate, MessageType::client_key_exchange,
                                    MessageType::certificate_verify, MessageType::finished})
    for (const bool empties : {false, true}) {
      TestClient client(files, "sdk");
      EXPECT_FALSE(connect(client, [&](MessageType type, Bytes& body) {
        if (type == changed) body.back() ^= 1;
        if (type == changed && empties) body.clear();
      }));
    }
}

TEST_F(Fisco2SmTls, RejectsAChangedOrRepeatedRecord) {
  for (const std::size_t changed : {0U, 5U, 25U, 60U, 68U, 69U}) {
    TestClient client(files, "sdk");
    ASSERT_EQ(connect(client), true);
    wire.clear();
    client.records.write(RecordType::data, as_bytes("pay"), wire);
    const bool repeats = changed == wire.size();
    if (repeats) append(wire, Bytes(wire));
    else wire.at(changed) ^= 1;
    server->feed(wire);
    Bytes received(3);
    if (repeats) {
      EXPECT_EQ(server->read(received), 3U);
    }
    EXPECT_FALSE(server->read(received)) << changed;
  }
}

}  // namespace
}  // namespace hanse::net::fisco2
