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
  const net::HttpHandler handler = monitoring_handler(no_groups, metrics, login);
  handler({.method = "GET", .target = kProcessStatusPath}, [&](net::HttpResponse sent) { response = std::move(sent); });
  EXPECT_EQ(response.status, 200);
  return tars::decode<ProcessStatus>(as_bytes(response.body)).value();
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
