// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/node_config.hpp"

#include <gtest/gtest.h>

#include <fstream>

#include "node/config/memory_budget.hpp"
#include "testing/source_dir.hpp"

namespace hanse::node {
namespace {

constexpr char kSmallest[] = R"(
[groups]
group0 = groups/group0
[p2p]
ca = conf/ca.crt
certificate = conf/tls.crt
key = conf/tls.key
)";

TEST(NodeConfig, HasDefaultsForAllButGroupsAndCertificates) {
  const auto config = parse_node_config(kSmallest, "/chain/node0");
  ASSERT_TRUE(config.has_value()) << config.error().text;
  EXPECT_EQ(config->groups.at(0).genesis_file, "/chain/node0/groups/group0/genesis");
  EXPECT_EQ(config->groups.at(0).data_folder, "/chain/node0/groups/group0/data");
  EXPECT_EQ(config->gateway.ca_file, "/chain/node0/conf/ca.crt");
  EXPECT_EQ(config->rpc.listen_host, "127.0.0.1");
  EXPECT_FALSE(config->rpc.web3_port.has_value());
  EXPECT_EQ(config->storage, StorageEngine::rocksdb);
  EXPECT_FALSE(config->memory_budget_mb);
}

TEST(NodeConfig, RejectsArchiveSettingsThatCannotWork) {
  const auto parse = [](std::string_view keys) {
    return parse_node_config(fmt::format("{}{}", kSmallest, keys), "/n");
  };
  EXPECT_FALSE(to_text(parse("").value()).contains("[archive]"));
  const NodeConfig config = parse("[archive]\nkeep_blocks = 5\ndirectory = old\n").value();
  EXPECT_TRUE(to_text(config).contains("[archive]\nkeep_blocks = 5\ndirectory = old\n\n"));
  const std::pair<const char*, const char*> cases[] = {
      {"[archive]\nkeep_blocks = 5\n", "requires directory"},
      {"[archive]\nkeep_blocks = 5\ndirectory = old\nbackfill = yes\n", "set only one"},
      {"[archive]\nbackfill = yes\n[storage]\nengine = memory\n", "requires [storage] engine = rocksdb"}};
  for (const auto& [keys, cause] : cases) EXPECT_TRUE(parse(keys).error().text.contains(cause)) << keys;
}

TEST(NodeConfig, AsksForAMemoryBudgetThatItsGroupsCanLiveWith) {
  std::string text = kSmallest;
  for (int i = 1; i < 10; ++i) text.insert(text.find("[p2p]"), fmt::format("group{} = groups/group{}\n", i, i));
  const auto by_itself = parse_node_config(text, "/n");
  ASSERT_TRUE(by_itself.has_value()) << by_itself.error().text;
  EXPECT_FALSE(by_itself->memory_budget_mb);
  EXPECT_GE(memory_budget_mb_default(10, 0), memory_budget_mb_min(10));
  const auto too_little = parse_node_config(text + "[limits]\nmemory_budget_mb = 384\n", "/n");
  ASSERT_FALSE(too_little.has_value());
  EXPECT_NE(too_little.error().text.find(fmt::format("10 group(s) need at least {}", memory_budget_mb_min(10))),
            std::string::npos)
      << too_little.error().text;
  EXPECT_TRUE(
      parse_node_config(text + fmt::format("[limits]\nmemory_budget_mb = {}\n", memory_budget_mb_min(10)), "/n"));
}

TEST(NodeConfig, TheNativePortShowsThePeersCertificateUnlessItHasItsOwn) {
  const auto config = parse_node_config(kSmallest, "/chain/node0");
  ASSERT_TRUE(config) << config.error().text;
  EXPECT_EQ(served_rpc(*config).cert_file, "/chain/node0/conf/tls.crt");
  EXPECT_EQ(config->rpc.plain, net::Plain::loopback);
  const auto own =
      parse_node_config(std::string(kSmallest) + "[rpc]\ncertificate = conf/ssl.crt\nplain = none\n", "/chain/node0");
  ASSERT_TRUE(own) << own.error().text;
  EXPECT_EQ(served_rpc(*own).ca_file, "/chain/node0/conf/ca.crt");
  EXPECT_EQ(served_rpc(*own).cert_file, "/chain/node0/conf/ssl.crt");
  EXPECT_EQ(own->rpc.plain, net::Plain::none);
  EXPECT_FALSE(parse_node_config(std::string(kSmallest) + "[rpc]\nplain = some\n", "/chain/node0"));
}

TEST(NodeConfig, ReadsBackWhatItWrote) {
  NodeConfig config = parse_node_config(kSmallest, "/chain/node0").value();
  config.name = "node7";
  config.chain_id = "chain7";
  config.groups.push_back({"group1", "/elsewhere/g/genesis", "/elsewhere/g/node.key", "/elsewhere/g/data"});
  config.gateway.listen_port = 30307;
  config.gateway.peers = {"10.0.0.1:30300", "10.0.0.2:30300"};
  config.gateway.deny = {std::string(128, 'a')};
  config.rpc.web3_port = 8552;
  config.rpc.native_port = 0;
  config.rpc.key_file = "/elsewhere/ssl.key";
  config.rpc.plain = net::Plain::all;
  config.storage = StorageEngine::memory;
  config.log.level = LogLevel::debug;
  config.log.file = "/chain/node0/log/node.log";
  config.limits.pool.count_max = 77;
  config.memory_budget_mb = 500;
  const auto read = parse_node_config(to_text(config), "/chain/node0");
  ASSERT_TRUE(read.has_value()) << read.error().text;
  EXPECT_EQ(to_text(*read), to_text(config));
  EXPECT_EQ(read->groups.at(1).key_file, "/elsewhere/g/node.key");
  EXPECT_EQ(read->gateway.peers, config.gateway.peers);
  EXPECT_EQ(read->rpc.native_port, 0);
  EXPECT_EQ(read->limits.pool.count_max, 77u);
  EXPECT_EQ(read->memory_budget_mb, 500u);
}

// Every line that the program of commit 44a8218 wrote or took means the same.
TEST(NodeConfig, TakesEveryKeyThatWasReleased) {
  const auto config = parse_node_config(R"(
[node]
name = n1
chain = c1
[groups]
g = groups/g
[p2p]
listen_host = 0.0.0.0
listen_port = 1
peers = a:1, b:2
ca = ca.crt
certificate = /tls.crt
key = tls.key
allow =
deny =
frame_bytes_max = 1048576
queue_bytes_max = 4294967296
peer_bytes_per_second_max = 9223372036854775807
[rpc]
listen_host = ::1
native_port = 0
web3_port = 2
console_port = 65535
ca = rpc/ca.crt
certificate = rpc/tls.crt
key = rpc/tls.key
plain = none
body_bytes_max = 1024
[storage]
engine = memory
history_blocks = all
[log]
level = trace
file =
[limits]
memory_budget_mb = 171
pool_count_max = 1
pool_bytes_max = 68719476736
view_timeout_ms = 60000
)",
                                        "/n");
  ASSERT_TRUE(config) << config.error().text;
  EXPECT_EQ(config->name, "n1");
  EXPECT_EQ(config->chain_id, "c1");
  EXPECT_EQ(config->groups.at(0).key_file, "/n/groups/g/node.key");
  EXPECT_EQ(config->gateway.listen_host, "0.0.0.0");
  EXPECT_EQ(config->gateway.listen_port, 1);
  EXPECT_EQ(config->gateway.peers, (std::vector<std::string>{"a:1", "b:2"}));
  EXPECT_EQ(config->gateway.ca_file, "/n/ca.crt");
  EXPECT_EQ(config->gateway.cert_file, "/tls.crt");
  EXPECT_EQ(config->gateway.key_file, "/n/tls.key");
  EXPECT_EQ(config->gateway.frame_bytes_max, 1u << 20);
  EXPECT_EQ(config->gateway.queue_bytes_max, 4ull << 30);
  EXPECT_EQ(config->gateway.peer_bytes_per_second_max, std::numeric_limits<std::int64_t>::max());
  EXPECT_EQ(config->rpc.listen_host, "::1");
  EXPECT_EQ(config->rpc.native_port, 0);
  EXPECT_EQ(config->rpc.web3_port, 2);
  EXPECT_EQ(config->rpc.console_port, 65535);
  EXPECT_EQ(config->rpc.ca_file, "/n/rpc/ca.crt");
  EXPECT_EQ(config->rpc.cert_file, "/n/rpc/tls.crt");
  EXPECT_EQ(config->rpc.key_file, "/n/rpc/tls.key");
  EXPECT_EQ(config->rpc.plain, net::Plain::none);
  EXPECT_EQ(config->rpc.body_bytes_max, 1024u);
  EXPECT_EQ(config->storage, StorageEngine::memory);
  EXPECT_EQ(config->history_blocks, std::numeric_limits<BlockNumber>::max());
  EXPECT_EQ(config->log.level, LogLevel::trace);
  EXPECT_EQ(config->log.file, "");
  EXPECT_EQ(config->memory_budget_mb, 171u);
  EXPECT_EQ(config->limits.pool.count_max, 1u);
  EXPECT_EQ(config->limits.pool.bytes_max, 64ull << 30);
  EXPECT_EQ(config->limits.view_timeout_ms, 60'000);
}

TEST(NodeConfig, TextAndPathsMayContainWhatBeginsAComment) {
  const auto config = parse_node_config(R"(
[node]
name = n1 # the first
[groups]
g = groups/a ; b
[p2p]
ca = the ca # 1/ca.crt
certificate = tls.crt
key = tls.key
[rpc]
listen_host = localhost # no port is open
[log]
file = log ; 1/node.log # all
)",
                                        "/n");
  ASSERT_TRUE(config) << config.error().text;
  EXPECT_EQ(config->name, "n1 # the first");
  EXPECT_EQ(config->groups.at(0).data_folder, "/n/groups/a ; b/data");
  EXPECT_EQ(config->gateway.ca_file, "/n/the ca # 1/ca.crt");
  EXPECT_EQ(config->log.file, "/n/log ; 1/node.log # all");
}

// The page is written from the table of keys. To update it, run the test with HANSE_UPDATE_DOCS=1.
TEST(NodeConfig, ThePageForPeopleIsThatOfTheTable) {
  std::ifstream file(std::string(kSourceDir) + "/docs/reference/config.md");
  const std::string page((std::istreambuf_iterator<char>(file)), {});
  if (std::getenv("HANSE_UPDATE_DOCS") != nullptr)
    std::ofstream(std::string(kSourceDir) + "/docs/reference/config.md") << config_page();
  EXPECT_TRUE(page == config_page()) << "docs/reference/config.md is out of date; run ./dev docs";
}

TEST(NodeConfig, NamesTheKeyThatIsWrong) {
  const std::pair<std::string, const char*> wrong[] = {
      {"[p2p]\nca = a\ncertificate = b\nkey = c\n", "no group"},
      {"[groups]\ng = g\n[p2p]\ncertificate = b\nkey = c\n", "ca"},
      {std::string(kSmallest) + "listen_port = 65536\n", "listen_port"},
      {std::string(kSmallest) + "deny = 12\n", "deny"},
      {std::string(kSmallest) + "lisen_port = 1\n", "lisen_port"},
      {std::string(kSmallest) + "[storage]\nengine = paper\n", "engine"},
      {std::string(kSmallest) + "[log]\nlevel = loud\n", "level"},
      {std::string(kSmallest) + "[rpc]\nweb3_port = x\n", "web3_port"},
      {std::string(kSmallest) + "[limits]\nview_timeout_ms = 1\n", "view_timeout_ms"},
      {std::string(kSmallest) + "[limits]\nmemory_budget_mb = 100\n", "memory_budget_mb = 100"},
  };
  for (const auto& [text, name] : wrong) {
    const auto config = parse_node_config(text, "/n");
    ASSERT_FALSE(config.has_value()) << text;
    EXPECT_EQ(config.error().code, Code::bad_config);
    EXPECT_NE(config.error().text.find(name), std::string::npos) << config.error().text;
  }
}

TEST(NodeConfig, SaysWhatANodesFolderIs) {
  const auto config = load_node_config("/nowhere");
  ASSERT_FALSE(config.has_value());
  EXPECT_EQ(config.error().code, Code::io);
}

TEST(NodeConfig, AFlippedBitIsAnotherSettingOrRefusedByNameInOneLine) {
  NodeConfig config{.folder = "/node0", .chain_id = "chain0"};
  config.groups.push_back({.id = "group0", .genesis_file = "/node0/groups/group0/genesis"});
  config.gateway.ca_file = config.gateway.cert_file = config.gateway.key_file = "/node0/conf/file";
  std::string text = to_text(config);
  ASSERT_TRUE(parse_node_config(text, "/node0"));
  int refused = 0;
  for (std::size_t bit = 0; bit < 8 * text.size(); ++bit) {
    text[bit / 8] = static_cast<char>(text[bit / 8] ^ (1 << bit % 8));
    const auto read = parse_node_config(text, "/node0");
    if (!read) {
      ++refused;
      EXPECT_NE(read.error().text.find("/node0/config.ini"), std::string::npos) << read.error().text;
      EXPECT_EQ(read.error().text.find('\n'), std::string::npos) << read.error().text;
    }
    text[bit / 8] = static_cast<char>(text[bit / 8] ^ (1 << bit % 8));
  }
  EXPECT_GT(refused, 1'000);
}

TEST(NodeConfig, APairSharesEveryKeyThatAdmitsAndNoPort) {
  const SharedKeys shared = shared_config_keys({});
  ASSERT_FALSE(config_keys().empty());
  for (const ConfigKey& one : config_keys()) {
    EXPECT_FALSE(one.has(kAdmits) && one.has(kPerProcess)) << one.name();
    const bool is_address = one.key.ends_with("port") || one.key == "listen_host";
    EXPECT_FALSE(is_address && shared.contains(one.name())) << one.name();
  }
  EXPECT_TRUE(shared.contains("[rpc] remote_clients"));
  EXPECT_TRUE(has_trait("[rpc] remote_clients", kAdmits));
  EXPECT_FALSE(has_trait("[rpc] unknown", kAdmits));
}

}  // namespace
}  // namespace hanse::node
