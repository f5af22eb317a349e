// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/websocket/web_socket.hpp"

#include <gtest/gtest.h>

#include <future>
#include <mutex>
#include <optional>
#include <thread>

#include "net/http/http_server.hpp"
#include "net/raw_client.hpp"

namespace hanse::net {
namespace {

constexpr std::string_view kHandshake =
    "GET / HTTP/1.1\r\nHost: x\r\nOrigin: http://page\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
    "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";  // the key of RFC 6455, 1.3

enum : std::uint8_t { kMore = 0, kText = 1, kBinary = 2, kClose = 8, kPing = 9, kPong = 10, kFinal = 0x80 };

// A client's frame, masked with zeros.
std::string frame(int head, std::string_view payload) {
  std::string out{static_cast<char>(head)};
  const int length_bytes = payload.size() < 126 ? 0 : payload.size() < 65'536 ? 2 : 8;
  out += static_cast<char>(0x80 | (length_bytes == 0 ? payload.size() : length_bytes == 2 ? 126 : 127));
  for (int i = length_bytes; i-- > 0;) out += static_cast<char>(payload.size() >> 8 * i);
  return out + std::string(4, '\0') + std::string(payload);
}
std::string text(std::string_view payload) { return frame(kFinal | kText, payload); }

const WebSocketHandler kEcho = [](WebSocket) {
  return [](WebSocketMessage message, WebSocketReply reply) { reply({"<" + message.bytes + ">", message.binary}); };
};

struct Served {
  explicit Served(WebSocketHandler handler = kEcho, HttpServerConfig config = {}) : io(2) {
    auto started = HttpServer::start(
        io, config, [](HttpRequest, HttpReply reply) { reply({.body = "<http>"}); }, std::move(handler));
    EXPECT_TRUE(started) << started.error().text;
    server = std::move(*started);
  }
  void wait_until_nobody_is_there() {
    while (server->connection_count() != 0) std::this_thread::yield();
  }
  IoPool io;
  std::unique_ptr<HttpServer> server;
};

struct Client : RawClient {
  explicit Client(Served& served) : RawClient(served.server->port()) {
    say(kHandshake);
    greeting = hear("\r\n\r\n");
  }
  std::string greeting;
};

TEST(WebSocket, GetsTheAnswersThatAreDueBeforeAServerStops) {
  std::promise<WebSocketReply> owed;
  Served served(
      [&](const WebSocket&) {
        return [&](const WebSocketMessage&, WebSocketReply reply) { owed.set_value(std::move(reply)); };
      },
      {.drain_ms_max = 60'000});
  Client waiting(served), idle(served);
  // The client can read the handshake's response before the server has opened the session. A pong shows that it has.
  idle.say(frame(kFinal | kPing, "?"));
  ASSERT_EQ(idle.hear("?"), "\x8a\x01?");
  waiting.say(text("a"));
  WebSocketReply reply = owed.get_future().get();
  const std::jthread stopping([&] { served.server->stop(); });
  const std::string going_away = "\x88\x02\x03\xe9";
  EXPECT_EQ(idle.hear(going_away), going_away);
  reply({"late"});
  EXPECT_EQ(waiting.hear(going_away), "\x81\x04late" + going_away);
  for (Client* client : {&waiting, &idle}) client->say(frame(kFinal | kClose, ""));
}

TEST(WebSocket, TakesOverAConnectionOfTheHttpServer) {
  Served served;
  RawClient first(served.server->port());
  first.say("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
  EXPECT_TRUE(first.hear("<http>").starts_with("HTTP/1.1 200 "));
  first.say(kHandshake);
  const std::string greeting = first.hear("\r\n\r\n");
  EXPECT_TRUE(greeting.starts_with("HTTP/1.1 101 ")) << greeting;
  EXPECT_NE(greeting.find("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n"), std::string::npos) << greeting;
  first.say(text("a"));
  EXPECT_EQ(first.hear(">"), "\x81\x03<a>");
}

TEST(WebSocket, AnswersTextAndBinaryWholeAndInParts) {
  Served served;
  Client client(served);
  client.say(frame(kFinal | kBinary, "b"));
  EXPECT_EQ(client.hear(">"), "\x82\x03<b>");
  client.say(frame(kText, "in ") + frame(kFinal | kPing, "?") + frame(kMore, "three ") +
             frame(kFinal | kMore, "parts"));
  EXPECT_EQ(client.hear(">"), "\x8a\x01?\x81\x10<in three parts>");
  const std::string large(1u << 20, 'x');
  client.say(text(large));
  EXPECT_TRUE(client.hear(">").ends_with("<" + large + ">"));
}

TEST(WebSocket, SaysWhyItCloses) {
  Served served(kEcho, {.limits = {.body_bytes_max = 1'000}});
  const std::pair<std::string, std::uint16_t> wrong[] = {
      {frame(kFinal | kClose, "\x03\xe8"), 1000},
      {text("\xff\xfe"), 1007},
      {frame(kFinal | 3, ""), 1002},
      {frame(kFinal | kMore, ""), 1002},
      {"\x81\x01x", 1002},
      {text(std::string(1'001, 'x')), 1009},
      {frame(kText, std::string(900, 'x')) + frame(kMore, std::string(900, 'x')), 1009}};
  for (const auto& [bytes, code] : wrong) {
    Client client(served);
    client.say(bytes);
    client.finish();
    const std::string heard = client.hear_all();
    ASSERT_GE(heard.size(), 4u) << code;
    EXPECT_EQ(static_cast<std::uint8_t>(heard[0]), kFinal | kClose) << code;
    EXPECT_EQ(static_cast<std::uint8_t>(heard[2]) << 8 | static_cast<std::uint8_t>(heard[3]), code);
  }
  served.wait_until_nobody_is_there();
}

TEST(WebSocket, RefusesWhatIsNoHandshake) {
  Served served;
  const std::string start = "GET / HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\n";
  for (const std::string& head :
       {start + "\r\n", start + "Connection: Upgrade\r\n\r\n",
        start + "Connection: Upgrade\r\nSec-WebSocket-Key: x\r\n\r\n", std::string(kHandshake) + text("too early")}) {
    RawClient client(served.server->port());
    client.say(head);
    client.finish();
    EXPECT_TRUE(client.hear_all().starts_with("HTTP/1.1 4")) << head;
  }
}

TEST(WebSocket, WaitsWithFurtherMessagesWhileManyAreUnderWay) {
  std::mutex mutex;
  std::vector<WebSocketReply> held;
  const auto held_count = [&] {
    const std::lock_guard lock(mutex);
    return held.size();
  };
  Served served(
      [&](WebSocket) {
        return [&](WebSocketMessage, WebSocketReply reply) {
          const std::lock_guard lock(mutex);
          held.push_back(std::move(reply));
        };
      },
      {.pipeline_count_max = 4});
  Client client(served);
  std::string many;
  for (int i = 0; i < 100; ++i) many += text("x");
  client.say(many);
  for (int answered = 0; answered < 100; answered += 4) {
    while (held_count() < 4) std::this_thread::yield();
    std::vector<WebSocketReply> replies;
    {
      const std::lock_guard lock(mutex);
      EXPECT_EQ(held.size(), 4u);
      replies.swap(held);
    }
    replies.pop_back();  // one is dropped: it has no answer, and keeps no place
    for (WebSocketReply& reply : replies) reply({"!"});
  }
  client.hear("!", 75);
}

// It could not be told otherwise, however often it came again.
TEST(WebSocket, TellsOneMessageOfAnyLength) {
  const std::string large(100'000, 'x');
  Served served(
      [&](WebSocket socket) {
        socket.send({large + "!"});
        return [](WebSocketMessage, WebSocketReply) {};
      },
      {.unasked_bytes_max = 10'000});
  Client client(served);
  EXPECT_TRUE(client.hear("!").ends_with(large + "!"));
}

TEST(WebSocket, MessagesThatGoApartKeepTheirPlace) {
  Served served([](WebSocket socket) {
    for (const char letter : std::string("abcdef"))
      socket.send({std::string{letter}, false, letter == 'c' || letter == 'f'});
    return [](WebSocketMessage, WebSocketReply) {};
  });
  Client client(served);
  EXPECT_EQ(client.hear("f"),
            "\x81\x01"
            "a\x81\x01"
            "b\x81\x01"
            "c\x81\x01"
            "d\x81\x01"
            "e\x81\x01"
            "f");
}

TEST(WebSocket, ClosesAClientThatDoesNotReadWhatItIsTold) {
  std::atomic<bool> ready = false, gone = false;
  std::optional<WebSocket> told;
  Served served(
      [&](WebSocket socket) {
        told = socket, ready = true;
        return [until_the_end = std::shared_ptr<void>(nullptr, [&](void*) { gone = true; })](WebSocketMessage,
                                                                                             WebSocketReply) {};
      },
      {.unasked_bytes_max = 1u << 20});
  Client silent(served);
  while (!ready) std::this_thread::yield();
  while (!gone) told->send({std::string(10'000, 'x')});
  served.wait_until_nobody_is_there();
  EXPECT_EQ(served.server->answer_bytes(), 0u);
  told->send({"nobody hears it"});
}

TEST(WebSocket, ClosesAClientThatNeitherSpeaksNorAnswersPings) {
  Served served(kEcho, {.idle_ms_max = 200});
  Client client(served);
  EXPECT_EQ(client.hear_all(), std::string("\x89\x00", 2));
  served.wait_until_nobody_is_there();
}

TEST(WebSocket, WaitsForAClientThatReadsLongerThanItMayBeIdle) {
  Served served(kEcho, {.idle_ms_max = 200});
  RawClient client(served.server->port(), "127.0.0.1", 4096);
  client.say(kHandshake);
  client.hear("\r\n\r\n");
  client.say(text(std::string(4u << 20, 'x')));
  const auto begin = std::chrono::steady_clock::now();
  std::size_t heard = 0;
  while (heard < 4u << 20) {
    const std::string more = client.hear_some();
    ASSERT_FALSE(more.empty()) << "cut off after " << heard << " bytes";
    heard += more.size();
    // Four times as long as it may be idle, whatever the kernel hands out at once.
    const auto due = begin + std::chrono::microseconds(heard / 5);
    std::this_thread::sleep_until(due);
  }
  EXPECT_TRUE(client.say(text("and still there")));
  EXPECT_NE(client.hear("there>").find("and still there"), std::string::npos);
}

TEST(WebSocket, ClosesAClientThatDripsAMessage) {
  Served served(kEcho, {.request_ms_max = 200});
  Client client(served);
  client.say(frame(kText, "x"));
  const auto begin = std::chrono::steady_clock::now();
  while (client.say(frame(kMore, "x")) && std::chrono::steady_clock::now() - begin < std::chrono::seconds(5))
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(5));
}

TEST(WebSocket, MessagesThatComeInPartDoNotTakeAllMemory) {
  Served served(kEcho, {.limits = {.body_bytes_max = 100u << 20}});
  Client first(served), second(served);
  for (Client* client : {&first, &second}) client->say(frame(kText, std::string(90u << 20, 'x')));
  while (served.server->connection_count() == 2) std::this_thread::yield();
  Client modest(served);
  modest.say(text("a"));
  EXPECT_EQ(modest.hear(">"), "\x81\x03<a>");
}

TEST(WebSocket, SaysThatTheServerGoesAway) {
  Served served;
  Client client(served);
  client.say(text("a"));
  client.hear(">");
  std::thread stopping([&] { served.server->stop(); });
  EXPECT_EQ(client.hear("\x03\xe9"), "\x88\x02\x03\xe9");  // 1001
  client.say(frame(kFinal | kClose, "\x03\xe9"));
  client.finish();
  EXPECT_EQ(client.hear_all(), "");
  stopping.join();
}

}  // namespace
}  // namespace hanse::net
