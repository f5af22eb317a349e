// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/channels/provisioning.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "admin/channels/remote_network.hpp"
#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"

namespace hanse::fabric {
namespace {

TEST(GenesisSummaries, AcceptOnlyAnIntactFirstBlock) {
  const Block genesis = genesis_block(TestNetwork().plan);
  EXPECT_EQ(summarise_genesis(encode(genesis)).value().peer_msp_ids, (std::vector<std::string>{"A", "B", "C"}));
  Block later = genesis, damaged = genesis;
  later.header.number = 5;
  damaged.header.data_hash.assign(32, 'x');
  const std::vector<std::pair<std::string, std::string>> cases{
      {"\xff", "not a block"}, {encode(later), "not the genesis block"}, {encode(damaged), "DataHash"}};
  for (const auto& [bytes, cause] : cases) {
    const auto summary = summarise_genesis(bytes);
    ASSERT_FALSE(summary) << cause;
    EXPECT_PRED_FORMAT2(testing::IsSubstring, cause, summary.error().text);
  }
}

TEST(JoinedChannelList, IncludesLostDatabasesButNoPartlyRemovedOnes) {
  const TemporaryFolder folder("channels");
  for (const char* file : {"fabric/peer/trade/CURRENT", "fabric/peer/_removed/CURRENT", "fabric.joined/orderer/lost"}) {
    std::filesystem::create_directories((folder.path() / file).parent_path());
    std::ofstream(folder.path() / file).close();
  }
  const auto channels = joined_channels(folder.path());
  ASSERT_EQ(channels.size(), 2U);
  EXPECT_TRUE(channels.at("trade").peer);
  EXPECT_FALSE(channels.at("trade").orderer);
  EXPECT_TRUE(channels.at("lost").orderer);
}

TEST(RemoteNetworkFile, ReadsWhatWasWritten) {
  const RemoteNetwork network{
      "bank", "BankMSP", "BankOrdererMSP", {{"a", "a.example.com", 7051, 0, 30'000, {"audit", "trade"}}}};
  EXPECT_EQ(parse_remote_network(remote_network_text(network), "network.ini").value(), network);
}

TEST(RemoteNetworkFile, RejectsNodesThatCannotBeCalled) {
  ASSERT_TRUE(parse_remote_network("[node a]\nhost = a\npeer_port = 1\n", "network.ini"));
  for (const char* text : {"[organisation]\nname = bank\n", "[node a]\nhost = a\n", "[node a]\npeer_port = 1\n",
                           "[node a]\nhost = a\npeer_port = 65537\n", "[node a]\nhost = a\npeer_port = 1\nprot = 2\n"})
    EXPECT_FALSE(parse_remote_network(text, "network.ini")) << text;
}

}  // namespace
}  // namespace hanse::fabric
