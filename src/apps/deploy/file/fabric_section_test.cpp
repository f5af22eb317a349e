// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/file/fabric_section.hpp"

#include <gtest/gtest.h>

#include "admin/channels/remote_network.hpp"
#include "apps/deploy/file/deployment_file.hpp"
#include "apps/deploy/file/fabric_layout.hpp"

namespace hanse::deploy {
namespace {

// The first line that is added to the node's section is line 7.
Result<Deployment> parse_with_node(const std::string& lines, const std::string& address = "10.0.0.1") {
  return parse_deployment("[deployment]\nrelease = hanse.tar.gz\n[host alpha]\naddress = " + address +
                              "\n[node node0]\nhost = alpha\n" + lines,
                          "org/deploy.ini", "bank-a",
                          [](const std::string&) -> Result<std::string> { return fail(Code::not_found, "absent"); });
}

std::string fabric_ini_of(const std::string& lines) {
  return parse_with_node(lines).value().processes.at(0).files.at(kFabricFile);
}

TEST(FabricSection, AddsNothingToANodeWithoutRoles) {
  const Deployment deployment = parse_with_node("[settings]\nfabric.chaincode.build = true\n").value();
  EXPECT_FALSE(deployment.processes.at(0).files.contains(kFabricFile));
  EXPECT_TRUE(operator_files(deployment).files.empty());
}

TEST(FabricSection, AdvertisesThePortThatThePeerListensOn) {
  EXPECT_TRUE(fabric_ini_of("fabric = peer\nport_offset = 10\n").contains("address = 10.0.0.1:7061\n"));
  EXPECT_TRUE(fabric_ini_of("fabric = Peer\nfabric.peer.port = 9051\n").contains("address = 10.0.0.1:9051\n"));
}

TEST(FabricSection, ListensOnIpv6ForAnIpv6Address) {
  const Process node = parse_with_node("fabric = peer\n", "FD00::1").value().processes.at(0);
  EXPECT_EQ(node.fabric_settings.listen_host, "::");
  EXPECT_EQ(node.certificates.back().hosts.front(), "fd00::1");
}

TEST(FabricSection, DerivesMspIdsFromTheOrganisation) {
  const std::string text = fabric_ini_of("fabric = peer, orderer\n[fabric]\npeer_msp_id = Org1MSP\n");
  EXPECT_TRUE(text.contains("msp_id = Org1MSP\n")) << text;
  EXPECT_TRUE(text.contains("msp_id = BankAOrdererMSP\n")) << text;
}

TEST(FabricSection, AppliesASharedSettingOnlyToTheRoleThatItConcerns) {
  const std::string text = fabric_ini_of(
      "fabric = orderer\nfabric.addresses.a.example:7050 = 10.0.0.9:7050\n[settings]\nfabric.chaincode.build = true\n"
      "fabric.time_window_s = 60\n");
  EXPECT_FALSE(text.contains("build")) << text;
  EXPECT_TRUE(text.contains("time_window_s = 60\n")) << text;
  EXPECT_TRUE(text.contains("[addresses]\na.example:7050 = 10.0.0.9:7050\n")) << text;
}

TEST(FabricSection, ListsTheNodesForTheChaincodeCommands) {
  const Deployment deployment = parse_with_node("fabric = peer, orderer\n[channel a.b]\n[channel c]\n").value();
  const auto network = fabric::parse_remote_network(operator_files(deployment).files.at("fabric/network.ini"), "");
  EXPECT_EQ(network.value(),
            (fabric::RemoteNetwork{
                "bank-a", "BankAMSP", "BankAOrdererMSP", {{"node0", "10.0.0.1", 7051, 7050, 30'000, {"a.b", "c"}}}}));
  EXPECT_EQ(deployment.processes.at(0).ready_paths.back(), "/readyz?channel=c");
}

TEST(FabricSection, NamesTheLineAndTheFixOfEachMistake) {
  const std::string both = "fabric = peer, orderer\n";
  const std::vector<std::tuple<std::string, int, std::string>> cases{
      {"fabric = per\n", 7, "expected peer, orderer or both"},
      {"fabric.peer.client_auth = true\n", 7, "needs `fabric = peer`"},
      {both + "fabric.peer.msp = elsewhere\n", 8, "managed by hanse deploy"},
      {both + "fabric.chaincode.timeout_ms = 1\n", 8, "timeout_ms"},
      {both + "fabric.peer.colour = red\n", 8, "is invalid: [peer] colour is an unknown key"},
      {both + "fabric.orderer.port = 7051\n", 5, "needs port 7051"},
      {both + "[fabric]\npeer_msp_id = a_b\n", 9, "letters, digits, dots and dashes"},
      {both + "[fabric]\norderer_msp_id = BankAMSP\n", 9, "must differ"},
      {both + "[channel Trade]\n", 8, "lower-case"},
      {both + "[channel trade]\nnodes = node9\n", 9, "lists node9"},
      {both + "[channel trade]\nconsensus = solo\n", 9, "pbft, raft"},
      {both + "[channel trade]\nblock = a.block\nblock_size = 5\n", 10, "cannot be combined with `block`"},
      {"fabric = peer\n[channel trade]\n", 8, "needs a peer and an orderer"},
      {"[channel trade]\nblock = a.block\n", 7, "needs a peer or an orderer"}};
  for (const auto& [lines, line, expected] : cases) {
    const auto deployment = parse_with_node(lines);
    ASSERT_FALSE(deployment) << lines;
    EXPECT_TRUE(deployment.error().text.starts_with(fmt::format("org/deploy.ini:{}:", line)))
        << deployment.error().text;
    EXPECT_TRUE(deployment.error().text.contains(expected)) << deployment.error().text;
  }
}

}  // namespace
}  // namespace hanse::deploy
