// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/websocket/web_socket_client.hpp"

#include <gtest/gtest.h>

#include "net/http/http_server.hpp"

namespace hanse::net {
namespace {

constexpr std::chrono::seconds kPatience{10};

struct Served {
  explicit Served(WebSocketHandler handler) {
    auto started =
        HttpServer::start(io, {}, [](const HttpRequest&, HttpReply reply) { reply({}); }, std::move(handler));
    EXPECT_TRUE(started);
    server = std::move(*started);
  }
  std::shared_ptr<const Endpoint> url() const {
    return Endpoint::open(fmt::format("ws://127.0.0.1:{}", server->port())).value();
  }
  IoPool io{1};
  std::unique_ptr<HttpServer> server;
};

const WebSocketHandler kEcho = [](const WebSocket&) {
  return
      [](const WebSocketMessage& message, WebSocketReply reply) { reply({"<" + message.bytes + ">", message.binary}); };
};

TEST(WebSocketClient, SendsAndReceivesWholeMessages) {
  const Served served(kEcho);
  auto client = WebSocketClient::connect(*served.url(), kPatience);
  ASSERT_TRUE(client) << client.error().text;
  for (const std::string& text : {std::string("a"), std::string(), std::string(1u << 20, 'x')}) {
    ASSERT_TRUE(client->send(text, kPatience));
    const auto answer = client->receive(kPatience);
    ASSERT_TRUE(answer && *answer);
    EXPECT_TRUE(**answer == "<" + text + ">");
  }
}

TEST(WebSocketClient, GoesOnWaitingAfterNothingCame) {
  const Served served(kEcho);
  auto client = WebSocketClient::connect(*served.url(), kPatience);
  ASSERT_TRUE(client);
  EXPECT_EQ(client->receive(std::chrono::milliseconds(1)).value(), std::nullopt);
  ASSERT_TRUE(client->send("late", kPatience));
  EXPECT_EQ(client->receive(kPatience).value(), "<late>");
}

TEST(WebSocketClient, SaysThatNobodyIsThereOrSpeaksSomethingElse) {
  auto served = std::make_unique<Served>([](const WebSocket& socket) {
    socket.close();
    return [](const WebSocketMessage&, const WebSocketReply&) {};
  });
  auto client = WebSocketClient::connect(*served->url(), kPatience);
  ASSERT_TRUE(client);
  EXPECT_EQ(client->receive(kPatience).error().code, Code::unreachable);
  const auto url = served->url();
  served.reset();
  EXPECT_EQ(WebSocketClient::connect(*url, kPatience).error().code, Code::unreachable);
  const Served only_http({});
  EXPECT_EQ(WebSocketClient::connect(*only_http.url(), kPatience).error().code, Code::refused);
}

}  // namespace
}  // namespace hanse::net
