// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/client_traffic.hpp"

#include <gtest/gtest.h>

#include "access/rpc/fisco/native_client.hpp"

namespace hanse::rpc {
namespace {

TEST(ClientTraffic, CountsWeb3Subscriptions) {
  Asked asked;
  const GroupEndpoint group = asked.group();
  std::size_t told = 0;
  const JsonRpc session = web3_facade(asked.config, group, asked.metrics)
                              .session({[&](const std::string& text, auto) { told += text.size(); }, [] {}});
  const std::string request = R"({"jsonrpc":"2.0","id":1,"method":"eth_subscribe","params":["newHeads"]})";
  session.handle(request, [&](const std::string& answer) { told += Json::parse(answer)["result"].dump().size(); });
  asked.node.write(3);
  EXPECT_GT(told, 1'000u);
  EXPECT_EQ(group.traffic->bytes_in.value(), request.size());
  EXPECT_EQ(group.traffic->bytes_out.value(), told);
}

TEST(ClientTraffic, CountsNativeEventsAndBlockNotifications) {
  Asked asked;
  const GroupEndpoint group = asked.group();
  fisco::NativeClient client(native_facade(asked.config, {group}, asked.amop, asked.metrics));
  client.shake_hands();
  asked.node.write(1);
  ASSERT_EQ(client.count(), 1u);
  const std::size_t block = client.take().size();
  EXPECT_EQ(group.traffic->bytes_out.value(), block);
  asked.node.event_in_each_block = true;
  client.say(fisco::WireType::event_subscribe,
             {{"id", "e1"}, {"group", "group0"}, {"params", {{"fromBlock", 1}, {"toBlock", 1}}}});
  client.next();
  EXPECT_EQ(group.traffic->bytes_out.value(), block + client.next().second.dump().size());
}

}  // namespace
}  // namespace hanse::rpc
