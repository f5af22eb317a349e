// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// These tests only write files: no node runs, and nothing connects.
#include "admin/channels/channels.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"
#include "crypto/x509/x509_server.hpp"
#include "os/files.hpp"

namespace hanse::fabric {
namespace {

NewChannelOptions channel_in(const TemporaryFolder& folder, std::size_t node_count) {
  NewChannelOptions options;
  options.folder = folder.path() / "chain";
  options.chain.node_count = node_count;
  options.channel.id = "trade";
  return options;
}

TEST(NewChannel, DefaultsToPbftFromFourNodes) {
  for (const auto& [count, consensus] : {std::pair(3u, ConsensusKind::raft), {4u, ConsensusKind::pbft}}) {
    const TemporaryFolder folder("channels");
    const JoinedChannel channel = new_channel(channel_in(folder, count)).value();
    EXPECT_EQ(channel.config->consensus, consensus);
    EXPECT_EQ(channel.config->consenters.size(), count);
    EXPECT_EQ(channel.config->peers.size(), count);
  }
}

TEST(NewChannel, RejectsAnInvalidNameBeforeWritingFiles) {
  const TemporaryFolder folder("channels");
  NewChannelOptions options = channel_in(folder, 1);
  for (const char* name : {"", "Trade", "1trade", "a/b"}) {
    options.channel.id = name;
    const auto channel = new_channel(options);
    ASSERT_FALSE(channel) << name;
    EXPECT_EQ(channel.error().code, Code::bad_request);
  }
  EXPECT_FALSE(std::filesystem::exists(options.folder));
}

TEST(NewChannel, RejectsAnExistingChannel) {
  const TemporaryFolder folder("channels");
  ASSERT_TRUE(new_channel(channel_in(folder, 1)));
  const auto again = new_channel(channel_in(folder, 1));
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, Code::in_use);
}

TEST(NewChannel, RejectsPortsAbove65535) {
  const TemporaryFolder folder("channels");
  NewChannelOptions options = channel_in(folder, 2);
  options.network.first_port = 64'000;
  const auto channel = new_channel(options);
  ASSERT_FALSE(channel);
  EXPECT_EQ(channel.error().code, Code::bad_config);
}

TEST(JoinChannel, LeavesTheBlockForAStoppedNode) {
  const TemporaryFolder folder("channels");
  NewChannelOptions options = channel_in(folder, 1);
  options.does_not_join = true;
  const JoinedChannel created = new_channel(options).value();
  EXPECT_TRUE(created.outcomes.empty());

  const JoinedChannel joined = join_channel(created.block_file, options.folder).value();
  EXPECT_EQ(joined.outcomes, std::vector<std::string>{"will join at its next start"});
  EXPECT_FALSE(std::filesystem::is_empty(joined.nodes.front().settings.files.join_folder()));
}

TEST(ChaincodeUpgrade, ChangesOnlyWhatThePlanSets) {
  const TemporaryFolder folder("channels");
  const std::string file = folder.path() / "collections.json";
  write_small_file(file, R"json([{"name":"new","policy":"OR('A.member')"}])json", kPublicMode, false).value();
  const CollectionConfigs collections{{{StaticCollection{"old"}}}};
  const DefinitionArgs committed{4, "assets", "1.0", "signer", "validator", "policy", collections, true};
  for (unsigned set = 0; set < 16; ++set) {
    SCOPED_TRACE(set);
    ChaincodePlan plan{.name = "assets"};
    if ((set & 1) != 0) plan.policy = "OR('A.peer')";
    if ((set & 2) != 0) plan.collections_file = file;
    if ((set & 4) != 0) plan.init_required = false;
    if ((set & 8) != 0) plan.version = "1.1";
    const DefinitionArgs next = next_definition(plan, committed).value();
    EXPECT_EQ(next.validation_parameter == "policy", plan.policy.empty());
    EXPECT_EQ(next.collections == collections, plan.collections_file.empty());
    EXPECT_EQ(next.init_required, !plan.init_required.has_value());
    EXPECT_EQ(next.endorsement_plugin, "signer");
    EXPECT_EQ(next.validation_plugin, "validator");
    EXPECT_EQ(next.sequence, set == 0 ? 4 : 5);
    EXPECT_EQ(next.version, set == 0 ? "1.0" : set < 8 ? "5" : "1.1");
    EXPECT_EQ(encode(next_definition(plan, next).value()), encode(next)) << "repeating the command changes nothing";
  }
}

TEST(ChaincodeUpgrade, ReturnsToTheChannelsPolicyByItsPath) {
  const DefinitionArgs first = next_definition({.name = "assets"}, std::nullopt).value();
  EXPECT_EQ(first.sequence, 1);
  const DefinitionArgs second = next_definition({.name = "assets", .policy = "OR('A.peer')"}, first).value();
  const DefinitionArgs third = next_definition({.policy = "/Channel/Application/Endorsement"}, second).value();
  EXPECT_EQ(third.sequence, 3);
  EXPECT_EQ(third.validation_parameter, first.validation_parameter);
}

TEST(LocalNetwork, SignsAsAnAdministratorAnywhereOnDisk) {
  const TemporaryFolder folder("channels");
  const NewChannelOptions options = channel_in(folder, 1);
  ASSERT_TRUE(new_channel(options));
  const std::string moved = folder.path() / "admin";
  std::filesystem::rename(
      options.folder + "/organizations/peerOrganizations/org1.example.com/users/Admin@org1.example.com/msp", moved);
  const auto administrator = [&](const std::string& signer) {
    return administrator_of(*LocalNetwork::open(options.folder, {signer}).value()->nodes().front().settings.peer);
  };
  EXPECT_TRUE(administrator("Org1MSP=" + moved));
  EXPECT_FALSE(administrator("Org2MSP=" + moved));
  EXPECT_FALSE(LocalNetwork::open(options.folder, {moved}));
}

TEST(LocalNetwork, FindsAHostThatTheNodesCertificateCovers) {
  const auto ca = x509::create_authority("ca", x509::Validity::days(1)).value();
  const std::map<std::string, std::string> cases{
      {"a.example.com", "a.example.com"}, {"*.example.com", "this-node.example.com"}, {"192.0.2.1", "192.0.2.1"}};
  for (const auto& [name, host] : cases) {
    const auto server = x509::issue_server(ca, "node", std::span(&name, 1), x509::Validity::days(1)).value();
    EXPECT_EQ(verifiable_host(server.certificate), host);
  }
}

}  // namespace
}  // namespace hanse::fabric
