// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/settings.hpp"

#include <gtest/gtest.h>

#include "fabric/service/port_limits.hpp"

namespace hanse::fabric {
namespace {

std::string role_section(const std::string& name, const std::string& more = "") {
  return "[" + name + "]\nmsp_id = Org1MSP\nmsp = ../my msp\ntls_cert = /tls/a.crt\ntls_key = a.key\n" + more;
}

std::string problem_in(const std::string& text) {
  const auto settings = parse_settings(text, "/chain/node");
  return settings ? "" : settings.error().text;
}

TEST(FabricSettings, HasFabricsPortsAndStaysOnThisMachineUnlessTold) {
  const Settings settings = parse_settings(role_section("peer") + role_section("orderer"), "/chain/node").value();
  EXPECT_EQ((std::vector{settings.orderer->port, settings.peer->port, settings.chaincode_port, settings.admin_port}),
            (std::vector<std::uint16_t>{7050, 7051, 7052, 7053}));
  EXPECT_EQ(settings.listen_host + " " + settings.peer_address, "127.0.0.1 localhost:7051");
  EXPECT_EQ(settings.peer->tls_cert_file + " " + settings.peer->tls_key_file, "/tls/a.crt /chain/node/a.key");
  EXPECT_FALSE(settings.builds_chaincode || settings.is_development);
}

TEST(FabricSettings, AreReadAsPeopleSaveThem) {
  const std::string text = role_section("peer", "bootstrap = a:1 , b:2\n; a comment\n[chaincode]\n build\t= TRUE ");
  std::string windows, little_endian = "\xff\xfe", big_endian = "\xfe\xff";
  for (const char c : text) windows += c == '\n' ? "\r\n" : std::string(1, c);
  for (const char c : windows) {
    little_endian += {c, '\0'};
    big_endian += {'\0', c};
  }
  for (const std::string& saved : {text, windows, "\xef\xbb\xbf" + windows, little_endian, big_endian}) {
    const Settings settings = parse_settings(saved, "/chain/node").value();
    EXPECT_EQ(settings.peer->msp_id + " " + settings.peer->msp_folder, "Org1MSP /chain/my msp");
    EXPECT_EQ(settings.bootstrap, (std::vector<std::string>{"a:1", "b:2"}));
    EXPECT_TRUE(settings.builds_chaincode);
  }
}

TEST(FabricSettings, TakeAnEmptyValueOrItemAsNone) {
  EXPECT_EQ(parse_settings(role_section("orderer", "admin_ca =\n"), "/n").value().admin_ca_file, "");
  EXPECT_EQ(parse_settings(role_section("peer", "bootstrap = a:1,\n"), "/n").value().bootstrap.size(), 1u);
}

TEST(FabricSettings, SetTheLimitsOfThePorts) {
  const net::GrpcLimits defaults = parse_settings(role_section("peer"), "/n").value().limits;
  EXPECT_EQ(defaults.connections_max, 4096);
  EXPECT_EQ(defaults.idle_timeout, std::chrono::seconds(900));
  const std::string keys =
      "[fabric]\nconnections_max = 9\nconnections_per_address_max = 3\nhandshake_timeout_s = 2\nidle_timeout_s = 60\n";
  const net::GrpcLimits limits = parse_settings(role_section("peer", keys), "/n").value().limits;
  EXPECT_EQ(limits.handshake_timeout, std::chrono::seconds(2));

  Registry metrics;
  const net::GrpcMethods methods = {{"/hanse.Peer/Meet", {}}, {"/gateway.Gateway/Submit", {}}};
  const auto peer = limited_grpc_config(GrpcPort::peer, limits, methods, metrics);
  EXPECT_EQ(peer.limits.connections_per_address_max, 3);
  EXPECT_EQ(peer.link_methods, decltype(peer.link_methods){"/hanse.Peer/Meet"});
  peer.on_rejected(net::GrpcRejection::address_limit);
  EXPECT_TRUE(metrics.render().contains(R"({port="peer",reason="address_limit"} 1)")) << metrics.render();
  EXPECT_EQ(limited_grpc_config(GrpcPort::chaincode, limits, {}, metrics).limits.connections_per_address_max, 9);
  EXPECT_EQ(limited_admin_config({}, limits).connection_count_max, 9);
  EXPECT_EQ(limited_admin_config({}, limits).idle_ms_max, 60'000);
  EXPECT_EQ(limited_admin_config({}, defaults).idle_ms_max, 75'000);
}

TEST(FabricSettings, NameTheLineAndKeyOfAMistake) {
  const std::pair<std::string, std::string> mistakes[] = {
      {"", "neither [peer] nor [orderer]"},
      {role_section("Peer"), "fabric.ini:2: [Peer] msp_id is an unknown key"},
      {role_section("peer", "Port = 1\n"), "fabric.ini:6: [peer] Port is an unknown key"},
      {role_section("peer", "port = 70510\n"), "fabric.ini:6: [peer] port"},
      {role_section("peer", "address = nowhere\n"), "fabric.ini:6: [peer] address"},
      {"[orderer]\nport = 1\n", "[orderer] msp_id"},
      {role_section("orderer", "[chaincode]\nbuild = false\n"), "[chaincode] build requires a [peer] section"},
      {role_section("orderer", "[variables]\nhost = a\n"), "[variables] host requires a [peer] section"},
      {role_section("peer", "client_ca = ca.crt\n"), "[peer] client_ca has no effect without client_auth"},
      {role_section("peer", "[chaincode]\ntimeout_ms = 3600001\n"), "[chaincode] timeout_ms"},
      {role_section("peer", "[fabric]\nconnections_max = 0\n"), "[fabric] connections_max"},
      {role_section("peer", "[fabric]\nidle_timeout_s = 5m\n"), "[fabric] idle_timeout_s"},
      {role_section("peer", "port = 65535\n"), "[chaincode] port"},
      {role_section("orderer", "port = 65534\n"), "[orderer] admin_port"}};
  for (const auto& [text, words] : mistakes) EXPECT_TRUE(problem_in(text).contains(words)) << words << problem_in(text);
}

TEST(ChannelMemory, StaysWithinItsBudgetAndLeavesRoomForNewChannels) {
  for (const std::size_t budget_mb : {0, 31, 128, 1000, 5461})
    for (const std::size_t count : {0, 1, 2, 10, 200}) {
      const auto [database, pool, count_max] = ChannelMemory::divide(budget_mb << 20, count);
      EXPECT_LE(count_max * (2 * (database.cache_bytes + database.write_buffer_bytes) + pool), budget_mb << 20);
      EXPECT_GE(count_max, std::min(count + 3, budget_mb / 32));
      EXPECT_GE(pool, 16U << 20) << "the largest envelope";
    }
}

}  // namespace
}  // namespace hanse::fabric
