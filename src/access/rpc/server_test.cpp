// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/server.hpp"

#include <gtest/gtest.h>

#include "access/rpc/ask_test_node.hpp"
#include "access/rpc/fisco/wire_message.hpp"
#include "net/http/http_client.hpp"
#include "net/raw_client.hpp"

namespace hanse::rpc {
namespace {

constexpr std::string_view kAskNumber = R"({"jsonrpc":"2.0","id":1,"method":"eth_blockNumber","params":[]})";

// A server of the test node on free ports, and clients of its three.
struct Served {
  explicit Served(Suite suite = Suite::standard) : asked(suite) {
    RpcConfig config{.web3_port = 0, .native_port = 0, .console_port = 0, .body_bytes_max = 64u << 10};
    config.allowed.origins = config.allowed.hosts = std::vector<std::string>{"*"};
    if (suite == Suite::sm) config.web3_port.reset();
    auto started = Server::start(config, {asked.group()}, asked.amop, asked.metrics, {});
    CHECK(started);
    server = std::move(*started);
  }
  net::HttpResponse post(std::uint16_t port, std::string_view body) {
    net::HttpClient client(io, {.host = "127.0.0.1", .port = port, .connection_count = 1});
    auto response = client.post_and_wait("/", body);
    return response ? *response : net::HttpResponse{.status = 0, .body = response.error().text};
  }
  net::HttpResponse get(std::uint16_t port, std::string_view target) {
    net::HttpClient client(io, {.host = "127.0.0.1", .port = port, .connection_count = 1});
    auto response = client.get_and_wait(target);
    return response ? *response : net::HttpResponse{.status = 0, .body = response.error().text};
  }

  Asked asked;
  net::IoPool io{1};
  std::unique_ptr<Server> server;
};

std::string field(const net::HttpResponse& response, std::string_view name) {
  const auto found = std::ranges::find_if(
      response.fields, [&](const net::HttpField& one) { return net::equal_ignoring_case(one.name, name); });
  return found == response.fields.end() ? "" : found->value;
}

TEST(RpcServer, AnswersOnEachPort) {
  Served served;
  const auto web3 = served.post(served.server->web3_port(), kAskNumber);
  EXPECT_EQ(web3.status, 200);
  EXPECT_EQ(web3.body, R"({"jsonrpc":"2.0","id":1,"result":"0x1"})");
  EXPECT_EQ(field(web3, "Access-Control-Allow-Origin"), "*");
  const auto native = served.post(served.server->native_port(), R"({"jsonrpc":"2.0","id":1,"method":"getBlockNumber","params":["group0",""]})");
  EXPECT_EQ(native.body, R"({"jsonrpc":"2.0","id":1,"result":1})");
  EXPECT_EQ(served.get(served.server->console_port(), "/healthz").body, "ok\n");
  EXPECT_NE(served.get(served.server->console_port(), "/metrics").body.find("hanse_rpc_requests_total"), std::string::npos);
  EXPECT_EQ(served.get(served.server->console_port(), "/other").status, 404);
  EXPECT_EQ(served.get(served.server->web3_port(), "/").status, 405);
}

TEST(RpcServer, IsReadyUnlessSomethingKeepsTransactionsFromBeingDecided) {
  Served served;
  const auto page = [&](std::string_view target) { return served.get(served.server->console_port(), target); };
  EXPECT_EQ(page("/readyz").body, "ready\n");
  served.asked.node.problems = {
      {port::ProblemKind::certificate, port::Severity::warning, "it expires in 9 days", "renew it"}};
  EXPECT_EQ(page("/readyz").body, "ready\n");
  EXPECT_EQ(page("/healthz").status, 200);
  EXPECT_EQ(page("/healthz").body,
            "ok for this process, but there are other problems:\ngroup0: it expires in 9 days\n");
  served.asked.node.problems.push_back(
      {port::ProblemKind::no_quorum, port::Severity::not_ready, "1 of 4 sealers vote", "start them"});
  EXPECT_EQ(page("/readyz").status, 503);
  EXPECT_EQ(page("/readyz").body, "group0: 1 of 4 sealers vote\n");
  EXPECT_EQ(page("/healthz").status, 200) << "a restart of this process would not help";
  const Json all = Json::parse(page("/problems").body);
  EXPECT_EQ(all["groups"][0]["problems"][1], (Json{{"problem", "no_quorum"},
                                                   {"severity", "not_ready"},
                                                   {"text", "1 of 4 sealers vote"},
                                                   {"fix", "start them"}}));
}

TEST(RpcServer, IsUnhealthyWithTheReasonInOneLineWhenAGroupCannotGoOn) {
  Served served;
  served.asked.node.problems = {
      {port::ProblemKind::halted, port::Severity::stopped, "halted: 000012.sst is damaged:\na checksum does not hold",
       ""},
      {port::ProblemKind::disk_room, port::Severity::warning, "the disk has 12 MiB left", ""}};
  for (const char* page : {"/healthz", "/readyz"}) {
    const auto halted = served.get(served.server->console_port(), page);
    EXPECT_EQ(halted.status, 503);
    EXPECT_EQ(halted.body, "group0: halted: 000012.sst is damaged: a checksum does not hold\n");
  }
}

// A page's request has fields of its own where it is traced or authorized; a browser asks for them first.
TEST(RpcServer, ABrowserMaySendTheFieldsThatItAsksFor) {
  Served served;
  const auto ask = [&](const std::string& fields) {
    net::RawClient client(served.server->web3_port());
    client.say(
        "OPTIONS / HTTP/1.1\r\nHost: node\r\nOrigin: https://dapp.example\r\nAccess-Control-Request-Method: POST\r\n" +
        fields + "\r\n");
    return client.hear("\r\n\r\n");
  };
  EXPECT_NE(ask("Access-Control-Request-Headers: authorization,content-type,traceparent\r\n")
                .find("Access-Control-Allow-Headers: authorization,content-type,traceparent\r\n"),
            std::string::npos);
  EXPECT_NE(ask("").find("Access-Control-Allow-Headers: Content-Type\r\n"), std::string::npos);
}

TEST(RpcServer, APageIsToldWhatWasWrong) {
  Served served;
  EXPECT_EQ(field(served.get(served.server->web3_port(), "/"), "Access-Control-Allow-Origin"), "*");
  net::RawClient client(served.server->web3_port());
  client.say("POST / HTTP/1.1\r\nHost: node\r\nContent-Length: 1000000\r\n\r\n");
  const std::string refused = client.hear("\r\n\r\n");
  EXPECT_TRUE(refused.starts_with("HTTP/1.1 413 ")) << refused;
  EXPECT_NE(refused.find("Access-Control-Allow-Origin: *\r\n"), std::string::npos) << refused;
}

TEST(RpcServer, RefusesABodyBeyondItsLimit) {
  Served served;
  EXPECT_NE(served.post(served.server->web3_port(), std::string(1u << 20, ' ')).status, 200);
  EXPECT_EQ(served.post(served.server->web3_port(), kAskNumber).status, 200);
}

// The SDK of FISCO BCOS has no connection for ten seconds when a session ends.
TEST(RpcServer, ASessionOfTheNativePortAnswersARequestThatIsTooLong) {
  Served served;
  EXPECT_EQ(served.post(served.server->native_port(), std::string(1u << 20, ' ')).status, 413);
  net::RawClient client(served.server->native_port());
  client.say(
      "GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
      "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
  client.hear("\r\n\r\n");
  const auto say = [&](std::string_view payload) {  // in one frame, masked with zeros
    const std::string message =
        fisco::encode({.type = fisco::WireType::rpc_request, .sequence = "5eed", .payload = payload});
    const bool is_short = message.size() < 126;
    std::string frame{'\x82', static_cast<char>(0x80 | (is_short ? message.size() : 127))};
    for (int i = is_short ? 0 : 8; i-- > 0;) frame += static_cast<char>(message.size() >> 8 * i);
    client.say(frame + std::string(4, '\0') + message);
  };
  say(std::string(20u << 20, 'f'));
  EXPECT_NE(client.hear("(limit 65536)\"}}").find("5eed"), std::string::npos);
  say(R"({"jsonrpc":"2.0","id":1,"method":"getBlockNumber","params":["group0",""]})");
  EXPECT_NE(client.hear("\"result\":1}").find("5eed"), std::string::npos) << "the session goes on";
}

TEST(RpcServer, AnSmGroupHasNoWeb3Port) {
  Served served(Suite::sm);
  EXPECT_EQ(served.server->web3_port(), 0);
  const auto refused =
      Server::start({.web3_port = 0}, {served.asked.group()}, served.asked.amop, served.asked.metrics, {});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Code::bad_config);
}

TEST(RpcServer, NamesAPortThatIsTaken) {
  Served served;
  const auto second = Server::start({.web3_port = served.server->web3_port()}, {served.asked.group()},
                                    served.asked.amop, served.asked.metrics, {});
  ASSERT_FALSE(second);
  EXPECT_NE(second.error().text.find(std::to_string(served.server->web3_port())), std::string::npos);
}

}  // namespace
}  // namespace hanse::rpc
