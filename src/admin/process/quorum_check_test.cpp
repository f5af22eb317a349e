// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The guards query a mock console port on the loopback interface.
#include "admin/process/quorum_check.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "admin/process/node_problems.hpp"
#include "base/temporary_folder.hpp"
#include "codec/tars.hpp"
#include "net/http/http_server.hpp"

namespace hanse::admin {
namespace {

using MockPages = std::map<std::string, net::HttpResponse>;

// A running node that orders the channel "trade". Its console port responds with 404 to paths that are not in `pages`.
struct MockOrderer {
  explicit MockOrderer(MockPages pages) {
    auto serve = [pages = std::move(pages)](const net::HttpRequest& request, net::HttpReply reply) {
      reply(pages.contains(request.target) ? pages.at(request.target) : net::HttpResponse{.status = 404});
    };
    server = net::HttpServer::start(io, {}, std::move(serve)).value();
    node.name = "node0";
    node.folder = folder.path();
    node.pid = 1;
    node.config.folder = node.folder;
    node.config.rpc.listen_host = "127.0.0.1";
    node.config.rpc.console_port = server->port();
    for (const char* file : {"fabric.ini", "fabric/orderer/trade/CURRENT", "fabric/orderer/_removed/CURRENT",
                             "fabric/peer/other/CURRENT"}) {
      std::filesystem::create_directories((folder.path() / file).parent_path());
      std::ofstream(folder.path() / file) << '\n';
    }
  }

  const TemporaryFolder folder{"quorum-check"};
  net::IoPool io{1};
  std::unique_ptr<net::HttpServer> server;
  LocalNode node;
};

MockPages::value_type status_page(std::vector<rpc::ProcessStatus::Channel> channels) {
  const Bytes status = tars::encode(rpc::ProcessStatus{.build = "test", .channels = std::move(channels)});
  return {rpc::kProcessStatusPath, {.body = std::string(as_text(status))}};
}

MockPages::value_type metrics_page(int margin, int http_status = 200) {
  return {
      "/metrics",
      {.status = http_status, .body = fmt::format("hanse_channel_quorum_margin{{channel=\"trade\"}} {}\n", margin)}};
}

TEST(ChannelQuorumCheck, AllowsAStopThatCostsNoQuorum) {
  const std::map<std::string, MockPages> cases{
      {"a spare consenter", {status_page({{"trade", 1}}), metrics_page(0)}},
      {"an inactive orderer", {status_page({{"trade", -1}})}},
      {"a process with only metrics", {metrics_page(1)}},
      {"a console that requires a login", {{rpc::kProcessStatusPath, {.status = 401}}, metrics_page(1)}},
      {"a page that is not a status", {{rpc::kProcessStatusPath, {.body = "<html>"}}, metrics_page(1)}}};
  for (const auto& [name, pages] : cases)
    EXPECT_TRUE(check_channel_quorums_after_stop(MockOrderer(pages).node)) << name;
}

TEST(ChannelQuorumCheck, RejectsAStopUnlessTheQuorumIsKnownToSurvive) {
  const std::vector<std::pair<MockPages, std::string>> cases{
      {{status_page({{"trade", 0}})}, "channel trade would lose its quorum"},
      {{metrics_page(0)}, "channel trade would lose its quorum"},
      {{metrics_page(1, 503)}, "HTTP status 503"},
      {MockPages(), "HTTP status 404"},
      {{{"/metrics", {.body = "ok\n"}}}, "cannot check the quorum of channel trade"},
      {{status_page({{"other", 1}})}, "cannot check the quorum of channel trade"}};
  for (const auto& [pages, cause] : cases) {
    const auto checked = check_channel_quorums_after_stop(MockOrderer(pages).node);
    ASSERT_FALSE(checked) << cause;
    EXPECT_EQ(checked.error().code, Code::refused);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, cause, checked.error().text);
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "--accept outage", checked.error().text);
  }
}

TEST(ChannelQuorumCheck, NeedsNoMarginFromANodeThatOrdersNothing) {
  const MockOrderer mock({status_page({})});
  std::filesystem::remove_all(mock.folder.path() / "fabric/orderer");
  EXPECT_TRUE(check_channel_quorums_after_stop(mock.node));
}

TEST(GroupQuorumCheck, CountsMembersWithUnknownCertificatesAsLost) {
  RunningGroup group{.id = "group0"};
  std::array<NodeId, 4> ids{};
  for (std::size_t i = 0; i < ids.size(); ++i) {
    ids[i].bytes[0] = static_cast<std::uint8_t>(i);
    group.members.sealers.push_back({.node = ids[i], .weight = 1});
    group.members.answering.insert(ids[i]);
  }
  const auto risk = [&](const LostMembers& change) { return risk_to_quorum(group, change).value_or("none"); };
  const std::set<NodeId> first_three{ids[0], ids[1], ids[2]};
  EXPECT_EQ(risk({.lost = {ids[0]}}), "none");
  EXPECT_EQ(risk({.lost = {}, .identified = first_three}), "none");
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "would lose its quorum", risk({.lost = {ids[0], ids[1]}}));
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "certificates of 1 connected member(s) are unknown",
                      risk({.lost = {ids[0]}, .identified = first_three}));
}

TEST(SessionQuery, IsIncompleteIfGatewaysMayRunElsewhere) {
  MockOrderer mock({status_page({})});
  EXPECT_TRUE(query_session_certificates(mock.node).is_complete);
  mock.node.config.site.gateway_port = 1;
  EXPECT_FALSE(query_session_certificates(mock.node).is_complete);
}

TEST(SessionQuery, ReportsARunningNodeThatCannotBeQueried) {
  EXPECT_TRUE(query_session_certificates(MockOrderer({status_page({})}).node).errors.empty());
  MockOrderer failing({metrics_page(1, 503)});
  EXPECT_EQ(query_session_certificates(failing.node).errors.size(), 1U);
  failing.node.pid = 0;
  EXPECT_TRUE(query_session_certificates(failing.node).errors.empty());
}

TEST(PolicyFingerprintQuery, DoesNotTakeAnHttpErrorForAnAbsentPolicy) {
  EXPECT_FALSE(query_policy_fingerprint(MockOrderer({metrics_page(1, 503)}).node.config.rpc));
}

// The client rejects a response with the status 99, so the request for /readyz fails.
TEST(ProblemQuery, DoesNotTakeAFailedReadinessQueryForReady) {
  const MockPages pages{{"/readyz", {.status = 99}}};
  EXPECT_FALSE(ask_problems(MockOrderer(pages).node.config.rpc));
}

}  // namespace
}  // namespace hanse::admin
