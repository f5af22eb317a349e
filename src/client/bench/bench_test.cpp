// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The load generator against nodes that commit at once.
#include <gtest/gtest.h>
#include <unistd.h>

#include <nlohmann/json.hpp>

#include "access/rpc/fisco/wire_message.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "base/uint256.hpp"
#include "client/bench/bench_erc20.hpp"
#include "client/bench/bench_load.hpp"
#include "net/http/http_server.hpp"

namespace hanse::bench {
namespace {

using Json = nlohmann::json;

// A node that puts what was sent into a block as soon as it is asked for the next one. A "transaction" is its own hash.
class InstantNode {
 public:
  InstantNode() {
    const auto take = [this](net::HttpRequest request, net::HttpReply reply) {
      const bool is_limited = request.body.contains("eth_sendRaw") && limited_requests.fetch_sub(1) > 0;
      if (is_limited) reply({.status = 429, .fields = {{"Retry-After", "1"}}});
      else reply({.body = answer_all(request.body)});
    };
    auto server = net::HttpServer::start(io_, {}, take, [this](const net::WebSocket&) {
      return [this](const net::WebSocketMessage& message, net::WebSocketReply reply) {
        ++messages;
        if (!message.binary) return reply({answer_all(message.bytes), false});
        const auto wrapped = rpc::fisco::decode_wire(message.bytes);
        CHECK(wrapped);
        reply({rpc::fisco::encode_answer(*wrapped, rpc::fisco::WireType::rpc_answer, answer_all(wrapped->payload)),
               true});
      };
    });
    CHECK(server);
    server_ = std::move(*server);
  }
  net::ServerUrl url() const { return fmt::format("http://127.0.0.1:{}", server_->port()); }
  std::atomic<int> refusals = 0;  // transactions that are refused before one is taken
  std::atomic<int> limited_requests = 0;  // requests with transactions that get status 429
  std::string refusal = "txpool is full";
  std::atomic<int> messages = 0;  // of WebSockets

 private:
  std::string answer_all(std::string_view text) {
    const std::lock_guard lock(mutex_);
    const Json calls = Json::parse(text);
    if (!calls.is_array()) return answer_one(calls).dump();
    Json answers = Json::array();
    for (const Json& call : calls) answers.push_back(answer_one(call));
    return answers.dump();
  }
  Json answer_one(const Json& call) {
    const bool refused = call["method"] == "eth_sendRawTransaction" && refusals.fetch_sub(1) > 0;
    const Json outcome =
        refused ? Json{{"code", -32000}, {"message", refusal}} : answer(call["method"], call["params"]);
    return {{"jsonrpc", "2.0"}, {"id", call["id"]}, {refused ? "error" : "result", outcome}};
  }
  Json answer(const std::string& method, const Json& params) {
    if (method == "eth_blockNumber") return fmt::format("{:#x}", number_);
    if (method == "eth_sendRawTransactionSync") return {{"status", "0x1"}};
    if (method == "eth_sendRawTransaction") {
      waiting_.push_back(params[0]);
      return params[0];
    }
    if (params[0] != fmt::format("{:#x}", number_ + 1) || waiting_.empty()) return nullptr;
    ++number_;
    return {{"transactions", std::exchange(waiting_, Json::array())}};
  }

  std::mutex mutex_;
  int number_ = 4;
  Json waiting_ = Json::array();
  net::IoPool io_{1};
  std::unique_ptr<net::HttpServer> server_;
};

SignedTransaction transaction(std::uint64_t number) {
  const Hash hash = U256(number + 1).to_be();
  return {R"({"jsonrpc":"2.0","id":1,"method":"eth_sendRawTransaction","params":[")" + to_hex0x(hash) + "\"]}", hash};
}

LoadPlan plan_for(std::vector<net::ServerUrl> urls, std::size_t count) {
  LoadPlan plan{.urls = std::move(urls)};
  for (std::size_t i = 0; i < count; ++i) plan.transactions.push_back(transaction(i));
  return plan;
}

TEST(Bench, CountsEveryTransactionOnceAtItsEntryNode) {
  InstantNode first, second;
  LoadPlan plan = plan_for({first.url(), second.url()}, 501);
  plan.pids = {getpid()};
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 501u);
  EXPECT_GT(report->seconds, 0);
  EXPECT_GT(report->latency_ms_p50, 0);
  EXPECT_GE(report->latency_ms_p99, report->latency_ms_p50);
  EXPECT_GE(report->latency_ms_max, report->latency_ms_p99);
  EXPECT_TRUE(report->cpu_us_per_tx);
  EXPECT_NEAR(report->generator_cpu_us_per_tx, *report->cpu_us_per_tx, 2 * 10'000.0 / 501);   // the same process; the kernel counts 10 ms
}

TEST(Bench, CountsReceiptsOfTransactionsWithoutAHash) {
  InstantNode node;
  LoadPlan plan{.urls = {node.url()}, .answers_are_receipts = true, .raw_method = "eth_sendRawTransactionSync"};
  plan.transactions.resize(20);
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 20u);
}

TEST(Bench, KeepsToItsRate) {
  InstantNode node;
  LoadPlan plan = plan_for({node.url()}, 50);
  plan.rate = 500;
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_GE(report->seconds, 49.0 / 500);
  EXPECT_FALSE(report->cpu_us_per_tx);
}

TEST(Bench, PassesOnWhatANodeRefused) {
  InstantNode good, bad;
  LoadPlan plan = plan_for({good.url(), bad.url()}, 20);
  plan.rate = 1'000;
  bad.refusals = 1'000'000, bad.refusal = "nonce too low";
  const auto report = run_load(plan);
  ASSERT_FALSE(report);
  EXPECT_EQ(report.error().text, "nonce too low");
}

TEST(Bench, AsksABusyNodeAgain) {
  InstantNode good, busy;
  busy.refusals = 5;
  const auto report = run_load(plan_for({good.url(), busy.url()}, 20));
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 20u);
}

TEST(Bench, WaitsForARateLimitAndReportsIt) {
  InstantNode node;
  node.limited_requests = 5;
  const auto report = run_load(plan_for({node.url()}, 20));
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 20u);
  EXPECT_EQ(report->rate_limited, 5u);
  EXPECT_GE(report->seconds, 1);
}

TEST(Bench, ReportsTheLongestPause) {
  InstantNode node;
  node.refusals = 1;  // The transaction is sent again after 200 ms.
  const auto report = run_load(plan_for({node.url()}, 1));
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_GE(report->longest_pause_ms, 200);
  EXPECT_EQ(report->longest_pause_ms, report->latency_ms_max);
}

TEST(Bench, SendsOpenBatchesAndStopsAtItsTimeLimit) {
  InstantNode first, second;
  LoadPlan plan = plan_for({first.url(), second.url()}, 1'000);
  plan.rate = 100;
  plan.batch = 20;
  plan.seconds_max = 0.05;
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_GE(report->committed, 2u);
  EXPECT_LT(report->committed, 1'000u);
}

TEST(Bench, SendsManyInOneRequest) {
  InstantNode first, second;
  first.refusals = 5;
  LoadPlan plan = plan_for({first.url(), second.url()}, 501);
  plan.batch = 20;
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 501u);
}

TEST(Bench, SendsOverWebSockets) {
  for (const Way way : {Way::web_socket, Way::wire_messages}) {
    InstantNode node;
    LoadPlan plan = plan_for({node.url()}, 700);
    plan.way = way;
    const auto report = run_load(plan);
    ASSERT_TRUE(report) << report.error().text;
    EXPECT_EQ(report->committed, 700u);
    EXPECT_EQ(node.messages, 700);
  }
}

TEST(Bench, CountsWhatABusyNodeRefusesWhereItMay) {
  InstantNode good, busy;
  LoadPlan plan = plan_for({good.url(), busy.url()}, 20);
  plan.rate = 1'000;
  plan.may_refuse = true;
  busy.refusals = 1'000'000;
  const auto report = run_load(plan);
  ASSERT_TRUE(report) << report.error().text;
  EXPECT_EQ(report->committed, 10u);
  EXPECT_EQ(report->refused, 10u);
}

TEST(Bench, ReadsTheCpuTimeOfAProcess) {
  const auto before = process_cpu_us(getpid());
  ASSERT_TRUE(before);
  EXPECT_GE(*process_cpu_us(getpid()), *before);
  EXPECT_EQ(process_cpu_us(1 << 30).error().code, Code::not_found);
}

TEST(Bench, CarriesTheTokensCode) { EXPECT_TRUE(from_hex(kBenchTokenCode)); }

}  // namespace
}  // namespace hanse::bench
