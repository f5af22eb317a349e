// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/sdk/transport.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "access/sdk/client.hpp"
#include "base/temporary_folder.hpp"
#include "net/http/http_server.hpp"

namespace hanse::sdk {
namespace {

const net::HttpResponse kServed{.body = R"({"result":1})"};
const net::HttpResponse kUnknownKey{.status = 401, .body = R"({"error":{"code":4100,"message":"unknown key"}})"};

net::HttpResponse limited_for(const char* seconds) { return {.status = 429, .fields = {{"Retry-After", seconds}}}; }

// Responds to requests and to WebSocket handshakes as `respond` decides.
class GuardedNode {
 public:
  explicit GuardedNode(const std::function<net::HttpResponse(const net::HttpRequest&, int count)>& respond) {
    net::HttpServerConfig config;
    config.upgrade_check = [this, respond](const net::HttpRequest& request, net::UpgradeReply reply) {
      reply(std::unexpected(respond(request, ++count)));
    };
    server_ =
        net::HttpServer::start(io_, config, [this, respond](const net::HttpRequest& request, net::HttpReply reply) {
          reply(respond(request, ++count));
        }).value();
  }
  explicit GuardedNode(const net::HttpResponse& response)
      : GuardedNode([response](const net::HttpRequest&, int) { return response; }) {}

  std::string url() const { return fmt::format("http://127.0.0.1:{}", server_->port()); }

  std::atomic<int> count = 0;

 private:
  net::IoPool io_{1};
  std::unique_ptr<net::HttpServer> server_;
};

TEST(Transport, Status401GivesTheReasonAndTheOption) {
  const GuardedNode node(kUnknownKey);
  const Error error = JsonRpcClient(node.url()).call("m", "[]").error();
  EXPECT_TRUE(is_access_error(error));
  EXPECT_EQ(error.text, node.url() +
                            ": HTTP status 401 (unknown key); give an API key or token with "
                            "--rpc-token-file or HANSE_RPC_TOKEN; the node's user can pass the file rpc.token from "
                            "the directory of the node or RPC service");
  EXPECT_EQ(node.count, 1);
}

TEST(Transport, ARejectionNeverQuotesTheKey) {
  const GuardedNode node([](const net::HttpRequest& request, int) {
    return net::HttpResponse{.status = 403, .content_type = "text/plain", .body = "no access to " + request.target};
  });
  const std::string text = JsonRpcClient(node.url() + "/key/hk_secret").call("m", "[]").error().text;
  EXPECT_TRUE(text.contains("no access to /key/***")) << text;
  EXPECT_FALSE(text.contains("secret")) << text;
}

TEST(Transport, WaitsForRetryAfter) {
  const GuardedNode node([](const net::HttpRequest&, int count) { return count == 1 ? limited_for("1") : kServed; });
  const auto start = std::chrono::steady_clock::now();
  EXPECT_EQ(JsonRpcClient(node.url()).call("m", "[]").value(), "1");
  EXPECT_GE(std::chrono::steady_clock::now() - start, std::chrono::seconds(1));
}

TEST(Transport, GivesUpWhenTheDelayExceedsTheTimeout) {
  const GuardedNode node(limited_for("900"));
  const Error error = JsonRpcClient(node.url()).call("m", "[]").error();
  EXPECT_EQ(error.code, Code::rate_limited);
  EXPECT_TRUE(error.text.ends_with("try again in 900 s")) << error.text;
  EXPECT_EQ(node.count, 1);
}

TEST(Transport, BoundsRetryAfter) {
  EXPECT_EQ(retry_after(limited_for("0")).count(), 1);
  EXPECT_EQ(retry_after(limited_for("Wed, 21 Oct 2015 07:28:00 GMT")).count(), 1);
  EXPECT_EQ(retry_after(limited_for("18446744073709551615")).count(), 3'600);
  EXPECT_EQ(retry_after(Error{.text = "too many; retry in 7 s", .rpc_code = -32005}), std::chrono::seconds(7));
  EXPECT_EQ(retry_after(Error{.text = "limit exceeded", .rpc_code = -32005}), std::nullopt);
}

TEST(Transport, RepeatsARejectedRequestWithTheRotatedToken) {
  const GuardedNode node([](const net::HttpRequest& request, int count) {
    return request.bearer_token() == (count == 1 ? "old" : "new") ? kServed : kUnknownKey;
  });
  const TemporaryFolder folder("token");
  const std::string path = folder.path() / "token";
  std::ofstream(path) << "old";
  JsonRpcClient client({node.url(), {.token_file = path}});
  ASSERT_TRUE(client.call("m", "[]"));
  std::ofstream(path) << "new";
  EXPECT_TRUE(client.call("m", "[]"));
}

TEST(Transport, AWebSocketHandshakeSendsTheTokenAndExplainsItsRejection) {
  const GuardedNode node([](const net::HttpRequest& request, int) {
    return request.bearer_token() == "hk_1" ? kUnknownKey : limited_for("900");
  });
  const auto connect = [&](net::ClientCredentials credentials) {
    const auto endpoint = net::Endpoint::open({node.url(), std::move(credentials)}).value();
    return connect_web_socket(*endpoint, std::chrono::seconds(10)).error().text;
  };
  EXPECT_EQ(connect({.token = "hk_1"}), node.url() + ": the key or token was rejected: HTTP status 401 (unknown key)");
  EXPECT_TRUE(connect({}).ends_with("try again in 900 s"));
}

}  // namespace
}  // namespace hanse::sdk
