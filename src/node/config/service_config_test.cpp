// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/service_config.hpp"

#include <gtest/gtest.h>

#include "node/config/node_config.hpp"

namespace hanse::node {
namespace {

std::string service_text(std::string_view role, std::string_view nodes, std::string_view rest) {
  return fmt::format("[service]\nrole = {}\n[site]\nnodes = {}\nca = a\ncertificate = b\nkey = c\n{}", role, nodes,
                     rest);
}

TEST(ServiceConfig, IsReadBackAsItWasWritten) {
  const auto read =
      parse_service_config(service_text("rpc", "a:1, b:2", "[groups]\ngroup1 = sm\n[rpc]\nnative_port = 7"), "/rpc0");
  ASSERT_TRUE(read) << read.error().text;
  const auto moved = parse_service_config(to_text(*read), "/elsewhere");
  ASSERT_TRUE(moved) << moved.error().text;
  EXPECT_EQ(moved->nodes, (std::vector<std::string>{"a:1", "b:2"}));
  EXPECT_EQ(moved->groups.at(0).second, Suite::sm);
  EXPECT_EQ(moved->rpc.native_port, 7);
  EXPECT_EQ(moved->link.key_file, "/elsewhere/c");
}

TEST(ServiceConfig, NamesWhatIsWrong) {
  const std::pair<std::string, std::string_view> cases[] = {
      {service_text("rpc", "a:1", ""), "no group is listed"},
      {service_text("rpc", "a:1", "[groups]\ng = groups/g"), "must be standard, sm"},
      {service_text("rpc", "a:1", "[groups]\ng = sm\n[rpc]\nca = a"), "is missing"},
      {service_text("rpc", "", ""), "lists 0 nodes"},
      {service_text("rpc", "a:1, a:1", ""), "twice"},
      {service_text("gateway", "a:1, b:1", "[p2p]\nlisten_port = 1"), "each node needs its own"},
      {service_text("gateway", "a:1", "[p2p]\nlisten_port = 1\n[rpc]\nweb3_port = 2"), "web3_port"},
      {service_text("node", "a:1", ""), "must be rpc, gateway"},
      {"[groups]\ng = g", "is this a service directory"}};
  for (const auto& [text, words] : cases) {
    const auto read = parse_service_config(text, "/rpc0");
    ASSERT_FALSE(read) << text;
    EXPECT_TRUE(read.error().text.contains(words)) << read.error().text;
  }
  EXPECT_TRUE(parse_node_config(cases[0].first, "/rpc0").error().text.contains("`hanse rpc run`"));
}

}  // namespace
}  // namespace hanse::node
