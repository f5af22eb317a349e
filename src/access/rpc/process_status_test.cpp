// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/process_status.hpp"

#include <gtest/gtest.h>

#include "access/gateway/gateway_metrics.hpp"
#include "access/rpc/monitoring.hpp"
#include "codec/tars.hpp"

namespace hanse::rpc {
namespace {

// The handler has other pages, as on a node whose console requires a login.
ProcessStatus served_status(Registry& metrics) {
  const auto no_groups = [] { return std::vector<GroupEndpoint>(); };
  const auto login = [](const net::HttpRequest&, net::HttpReply reply) { reply({.status = 401}); };
  net::HttpResponse response;
  const net::HttpHandler handler = monitoring_handler({}, no_groups, metrics, login);
  handler({.method = "GET", .target = kProcessStatusPath, .is_from_loopback = true},
          [&](net::HttpResponse sent) { response = std::move(sent); });
  EXPECT_EQ(response.status, 200);
  return tars::decode<ProcessStatus>(as_bytes(response.body)).value();
}

int status_for(const RpcConfig& config, net::HttpRequest request) {
  Registry metrics;
  const auto no_groups = [] { return std::vector<GroupEndpoint>(); };
  const auto console = [](const net::HttpRequest&, net::HttpReply reply) { reply({.status = 200}); };
  int status = 0;
  request.method = "GET";
  monitoring_handler(config, no_groups, metrics, console)(std::move(request),
                                                          [&](const net::HttpResponse& sent) { status = sent.status; });
  return status;
}

TEST(MonitoringClients, OnlyListedMachinesAndThisOneReadMetricsAndProblems) {
  const RpcConfig config{.listen_host = "10.0.0.1", .monitoring_clients = {{"10.1.0.0/16", "FD00::5"}}};
  for (const std::string target : {"/metrics", "/process-status", "/problems"}) {
    SCOPED_TRACE(target);
    EXPECT_EQ(status_for({}, {.target = target, .peer = "10.2.0.1:4711"}), 403);
    EXPECT_EQ(status_for(config, {.target = target, .peer = "10.2.0.1:4711"}), 403);
    for (const char* peer : {"10.1.7.7:4711", "[::ffff:10.1.7.7]:4711", "[fd00::5]:4711", "10.0.0.1:4711"})
      EXPECT_EQ(status_for(config, {.target = target, .peer = peer}), 200) << peer;
  }
  EXPECT_EQ(status_for(config, {.target = "/api/v1", .peer = "10.2.0.1:4711"}), 200);
}

TEST(MonitoringClients, OthersGetOnlyTheStatusOfAHealthCheck) {
  Registry metrics;
  const net::HttpHandler handler = monitoring_handler({}, [] { return std::vector<GroupEndpoint>(); }, metrics);
  for (const auto& [target, status] : {std::pair("/healthz", 200), {"/readyz", 200}, {"/readyz?group=secret", 503}}) {
    net::HttpResponse response;
    handler({.method = "GET", .target = target, .peer = "10.2.0.1:4711"},
            [&](net::HttpResponse sent) { response = std::move(sent); });
    EXPECT_EQ(response.status, status) << target;
    EXPECT_TRUE(response.body.starts_with("only the status is shown")) << response.body;
  }
}

TEST(MonitoringClients, AWebPageOnThisMachineReadsNothing) {
  for (const char* target : {"/metrics", "/process-status", "/problems"}) {
    const net::HttpRequest request{
        .target = target, .fields = {{"Host", "node.example:8600"}}, .peer = "127.0.0.1:1", .is_from_loopback = true};
    EXPECT_EQ(status_for({}, request), 403) << target;
    EXPECT_EQ(status_for({.allowed = {.hosts = {{"node.example"}}}}, request), 200) << target;
  }
}

TEST(MonitoringClients, AProxyOnThisMachineMustBeListed) {
  net::HttpRequest request{.target = "/metrics", .peer = "127.0.0.1:4711", .is_from_loopback = true};
  const RpcConfig none{.monitoring_clients = std::vector<std::string>()};
  EXPECT_EQ(status_for(none, request), 200);
  request.fields.push_back({"X-Forwarded-For", "127.0.0.1"});
  EXPECT_EQ(status_for(none, request), 403);
  EXPECT_EQ(status_for({.monitoring_clients = std::vector<std::string>{"127.0.0.1"}}, request), 200);
}

TEST(ProcessStatusPage, PairsTheSamplesOfEachGroupAndChannel) {
  Registry metrics;
  metrics.gauge("hanse_block_number", "", {{"group", "g1"}}).set(7);
  metrics.gauge("hanse_block_number", "", {{"group", "g"}}).set(1'000'000);
  metrics.gauge("hanse_peers", "", {{"group", "g1"}}).set(3);
  metrics.gauge("hanse_channel_quorum_margin", "", {{"channel", "trade"}}).set(-1);
  metrics.gauge("hanse_channel_unavailable_consenters", "", {{"channel", "trade"}}).set(2);
  const ProcessStatus status = served_status(metrics);
  ASSERT_EQ(status.groups.size(), 2U);
  EXPECT_EQ(status.groups[0].id, "g");
  EXPECT_EQ(status.groups[0].block_number, 1'000'000);
  EXPECT_EQ(status.groups[0].peer_count, 0);
  EXPECT_EQ(status.groups[1].peer_count, 3);
  ASSERT_EQ(status.channels.size(), 1U);
  EXPECT_EQ(status.channels[0].quorum_margin, -1);
  EXPECT_EQ(status.channels[0].unavailable_consenters, 2);
}

TEST(ProcessStatusPage, TellsAStandbyFromANodeWithoutAPair) {
  Registry metrics;
  EXPECT_EQ(served_status(metrics).is_primary, std::nullopt);
  metrics.gauge("hanse_failover_primary", "").set(0);
  EXPECT_EQ(served_status(metrics).is_primary, false);
}

TEST(ProcessStatusPage, KeepsEveryBitOfAFingerprint) {
  Registry metrics;
  metrics.gauge("hanse_access_policy_hash", "").set(0xffff'ffff'ffff);
  EXPECT_EQ(served_status(metrics).policy_fingerprint, 0xffff'ffff'ffffU);
}

TEST(ProcessStatusPage, ListsOnlyTheCertificatesInUse) {
  Registry metrics;
  gateway::GatewayMetrics gateway(metrics);
  net::TlsPeer peer;
  peer.issuer = R"(Bank "A",serial="\1)";
  for (const bool is_in_use : {false, true}) {
    peer.serial = is_in_use ? "02" : "01";
    gateway.set_certificate("g", NodeId(), peer, is_in_use);
  }
  const ProcessStatus status = served_status(metrics);
  ASSERT_EQ(status.certificates.size(), 1U);
  EXPECT_EQ(status.certificates[0].issuer, peer.issuer);
  EXPECT_EQ(status.certificates[0].serial, "02");
}

}  // namespace
}  // namespace hanse::rpc
