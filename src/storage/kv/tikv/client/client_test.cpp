// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The client against a mock cluster with three PD members and three stores. The tests count requests instead of timing.
#include "storage/kv/tikv/client/retry.hpp"
#include "storage/kv/tikv/test_journal.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::kv::tikv {
namespace {

Bytes numbered_key(std::uint16_t number) {
  Bytes key{'k'};
  append_be(key, number);
  return key;
}

std::vector<RawRow> numbered_rows(std::uint16_t count, std::uint16_t step = 1) {
  std::vector<RawRow> rows;
  rows.reserve(count);
  for (std::uint16_t i = 0; i < count; ++i) rows.push_back({numbered_key(static_cast<std::uint16_t>(i * step)), {1}});
  return rows;
}

std::string failure_text(const auto& result) { return result ? "no failure" : result.error().text; }

class Routing : public testing::Test {
 protected:
  // Gives each of the first `count` numbered keys its own region.
  void split(std::uint16_t count) {
    std::string line = "split";
    for (std::uint16_t i = 0; i < count; ++i) line += " " + to_hex(as_bytes("p/")) + to_hex(numbered_key(i));
    cluster_.command(line);
  }
  std::size_t scanned_count(std::uint32_t limit = kPageRowsMax) const {
    const RawRange all{{'k'}, {'l'}};
    const auto rows = client_.scan({&all, 1}, limit, Fetch::keys);
    EXPECT_TRUE(rows) << failure_text(rows);
    return rows ? rows->size() : 0;
  }
  Client client_with_timeout(std::chrono::milliseconds timeout) const {
    TikvCluster address = cluster_.address();
    address.timeout = timeout;
    return Client::make(address, "p/").value();
  }

  TestCluster cluster_{{"-region-rows", "1000000"}, 3};
  Client client_ = Client::make(cluster_.address(), "p/").value();
};

TEST_F(Routing, AnyOnePdMemberMayHangBeforeTheFirstCall) {
  for (const int member : {1, 2, 0}) {
    cluster_.command(fmt::format("pd {} hang", member));
    const auto checked = check_tikv(cluster_.address());
    EXPECT_TRUE(checked) << failure_text(checked);
    cluster_.command(fmt::format("pd {} up", member));
  }
}

TEST_F(Routing, FindsANewPdLeaderThatIsNotAmongItsEndpoints) {
  TikvCluster address = cluster_.address();
  address.endpoints.resize(1);
  client_ = Client::make(address, "p/").value();
  ASSERT_TRUE(client_.put(numbered_rows(1)));
  cluster_.command("pd 0 down");
  const auto stores = client_.stores();
  ASSERT_TRUE(stores) << failure_text(stores);
  EXPECT_EQ(stores->size(), 3u);
}

TEST_F(Routing, UsesThePdUrlWithItsOwnScheme) {
  cluster_.start({"-other-url"});
  const auto checked = check_tikv(cluster_.address());
  EXPECT_TRUE(checked) << failure_text(checked);
}

TEST_F(Routing, ReadsCompressedResponses) {
  for (const char* encoding : {"gzip", "deflate"}) {
    cluster_.start({"-compression", encoding});
    client_ = Client::make(cluster_.address(), "p/").value();
    const std::vector<RawRow> rows{{numbered_key(1), Bytes(200'000, 7)}};
    ASSERT_TRUE(client_.put(rows));
    const RawRange all{{'k'}, {'l'}};
    const auto read = client_.scan({&all, 1}, 1, Fetch::rows);
    ASSERT_TRUE(read) << failure_text(read);
    ASSERT_EQ(read->size(), 1u);
    EXPECT_EQ(read->front().value, rows.front().value);
  }
}

TEST_F(Routing, KnownRegionsNeedNoPd) {
  split(10);
  ASSERT_TRUE(client_.put(numbered_rows(10)));
  ASSERT_EQ(scanned_count(), 10u);
  for (const char* line : {"pd 0 down", "pd 1 down", "pd 2 down", "move-leaders"}) cluster_.command(line);
  EXPECT_EQ(scanned_count(), 10u);
}

TEST_F(Routing, WakesTheOtherReplicasOfALostStore) {
  split(9);
  ASSERT_TRUE(client_.put(numbered_rows(9)));
  for (const char* fault : {"store 0 down", "store 1 hang"}) {
    cluster_.command(fault);
    const auto written = client_.put(numbered_rows(9));
    EXPECT_TRUE(written) << failure_text(written);
    EXPECT_EQ(scanned_count(), 9u);
    cluster_.command("store 0 up");
  }
}

TEST_F(Routing, NamesTheStoresOfARegionWithoutAMajority) {
  const Client client = client_with_timeout(std::chrono::seconds(2));
  ASSERT_TRUE(eventually([&] { return client.put(numbered_rows(1)).has_value(); }));
  cluster_.command("store 0 down");
  cluster_.command("store 1 down");
  const std::string text = failure_text(client.put(numbered_rows(1)));
  EXPECT_TRUE(text.contains("has no reachable leader; store 127.0.0.1:")) << text;
  EXPECT_TRUE(text.contains("Connection refused")) << text;
}

TEST_F(Routing, FollowsSplitsMergesAndNewLeaders) {
  ASSERT_TRUE(client_.put(numbered_rows(100)));
  split(100);
  EXPECT_EQ(scanned_count(), 100u);
  for (std::uint16_t i = 0; i < 99; i += 3)
    cluster_.command("merge " + to_hex(as_bytes("p/")) + to_hex(numbered_key(i)));
  cluster_.command("move-leaders");
  EXPECT_EQ(scanned_count(), 100u);
  ASSERT_TRUE(client_.erase_range({numbered_key(10), numbered_key(90)}));
  EXPECT_EQ(scanned_count(), 20u);
}

TEST_F(Routing, TheCostOfACallDoesNotGrowWithFiveThousandRegions) {
  split(5'000);
  ASSERT_TRUE(client_.put(numbered_rows(2'500, 2)));
  EXPECT_LE(cluster_.count("pd"), 12u);
  EXPECT_EQ(cluster_.count("put"), 2'500u);
  const std::uint64_t lookups = cluster_.count("pd");
  const RawRange from_middle{numbered_key(2'000), {'l'}};
  EXPECT_EQ(client_.scan({&from_middle, 1}, 3, Fetch::rows).value().size(), 3u);
  EXPECT_EQ(cluster_.count("scan"), 5u);
  EXPECT_EQ(cluster_.count("pd"), lookups);
}

TEST_F(Routing, KeepsItsRegionsAndConnectionsAndBacksOffWhileAStoreIsBusy) {
  const Client client = client_with_timeout(std::chrono::seconds(2));
  ASSERT_TRUE(eventually([&] { return client.put(numbered_rows(1)).has_value(); }));
  const std::uint64_t lookups = cluster_.count("pd"), puts = cluster_.count("put");
  const std::uint64_t connections = cluster_.count("connections");
  cluster_.command("store 0 busy");
  const std::string text = failure_text(client.put(numbered_rows(1)));
  EXPECT_TRUE(text.contains("is overloaded")) << text;
  EXPECT_LE(cluster_.count("put") - puts, 5u);
  cluster_.command("store 0 ok");
  EXPECT_TRUE(eventually([&] { return client.put(numbered_rows(1)).has_value(); }));
  EXPECT_EQ(cluster_.count("pd"), lookups);
  EXPECT_LE(cluster_.count("connections"), connections + 2);  // Those to the other PD members may still be arriving.
}

TEST_F(Routing, SendsSmallerRequestsAfterATimeout) {
  const Client client = client_with_timeout(std::chrono::seconds(3));
  cluster_.command("slow-above 300");
  ASSERT_TRUE(eventually([&] { return client.put(numbered_rows(500)).has_value(); }));
  EXPECT_EQ(scanned_count(), 500u);
}

TEST_F(Routing, ReportsAFullStoreAndItsFreeSpace) {
  cluster_.command("store 0 full");
  cluster_.command("store 1 available 15");
  const auto written = client_with_timeout(std::chrono::seconds(2)).put(numbered_rows(1));
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().code, Code::refused);
  EXPECT_TRUE(written.error().text.contains("has a full disk")) << written.error().text;
  EXPECT_EQ(std::ranges::count_if(client_.stores().value(), &TikvStoreInfo::is_low_on_space), 2);
}

TEST_F(Routing, ReadsManyKeysOfAnUnboundedRegionInOneRequest) {
  ASSERT_TRUE(client_.put(numbered_rows(500)));
  std::vector<RawRange> ranges;
  for (const RawRow& row : numbered_rows(500)) ranges.push_back({row.key, successor(row.key)});
  EXPECT_EQ(client_.scan(ranges, 1, Fetch::rows).value().size(), 500u);
  EXPECT_EQ(cluster_.count("scan"), 1u);
}

TEST_F(Routing, ClosingEndsACallThatIsWaiting) {
  ASSERT_TRUE(client_.put(numbered_rows(1)));
  cluster_.command("store 0 busy");
  std::jthread closer([&] {
    eventually([&] { return cluster_.count("put") > 1; });
    client_.close();
  });
  EXPECT_TRUE(failure_text(client_.put(numbered_rows(1))).contains("is closing"));
}

TEST(ApiVersion, KeyspacesAreSeparateAcrossRegions) {
  const TestCluster cluster({"-api-version", "2", "-keyspaces", "one,two"});
  const auto client_of = [&](const std::string& keyspace) {
    TikvCluster address = cluster.address();
    address.keyspace = keyspace;
    return Client::make(address, "p/").value();
  };
  const Client one = client_of("one");
  for (std::uint16_t count = 100; count <= 1'000; count += 100) ASSERT_TRUE(one.put(numbered_rows(count)));
  ASSERT_GT(cluster.count("regions"), 3u);
  const RawRange all{{}, end_of_keys()};
  EXPECT_EQ(client_of("one").scan({&all, 1}, kPageRowsMax, Fetch::keys).value().size(), 1'000u);
  EXPECT_TRUE(client_of("two").scan({&all, 1}, kPageRowsMax, Fetch::keys).value().empty());
  EXPECT_TRUE(failure_text(client_of("three").put(numbered_rows(1))).contains("keyspace three does not exist"));
}

// Linux connects 0.0.0.0 to this machine.
TEST(ServerTls, IsRequiredForAnyAddressButLoopback) {
  const TestCluster cluster;
  TikvCluster remote = cluster.address();
  remote.endpoints = {"0.0.0.0" + remote.endpoints.front().substr(remote.endpoints.front().find(':'))};
  remote.timeout = std::chrono::seconds(2);
  EXPECT_TRUE(failure_text(check_tikv(remote)).contains("needs TLS"));
  remote.ca_file = "none";
  EXPECT_TRUE(check_tikv(remote));
}

TEST(ApiVersion, AMismatchNamesTheSetting) {
  const TestCluster v1, v2({"-api-version", "2"});
  TikvCluster with_keyspace = v1.address();
  with_keyspace.keyspace = "DEFAULT";
  for (const auto& [address, fix] :
       {std::pair(v2.address(), "set [tikv] keyspace"), std::pair(with_keyspace, "remove [tikv] keyspace")})
    for (const auto& result : {check_tikv(address), Client::make(address, "p/")->put(numbered_rows(1))}) {
      ASSERT_FALSE(result);
      EXPECT_EQ(result.error().code, Code::bad_config);
      EXPECT_TRUE(result.error().text.contains(fix)) << result.error().text;
    }
}

TEST(KeyCodec, EncodesAsTikvDoes) {
  EXPECT_EQ(to_hex(as_bytes(to_memcomparable(""))), "0000000000000000f7");
  EXPECT_EQ(to_hex(as_bytes(to_memcomparable("\1\2\3"))), "0102030000000000fa");
  EXPECT_EQ(to_hex(as_bytes(to_memcomparable("\1\2\3\4\5\6\7\10"))), "0102030405060708ff0000000000000000f7");
  EXPECT_EQ(to_hex(as_bytes(KeyCodec("p", 0x010203).request_key(Bytes{9}))), "720102037009");
}

TEST(KeyCodec, ClampsRegionsToItsPrefix) {
  const KeyCodec codec("p/", std::nullopt);
  EXPECT_EQ(codec.keys_in_region("", "").value(), (RawRange{{}, end_of_keys()}));
  EXPECT_EQ(codec.keys_in_region("a", "p/k").value(), (RawRange{{}, {'k'}}));
  EXPECT_EQ(codec.keys_in_region("p/k", "q").value(), (RawRange{{'k'}, end_of_keys()}));
  EXPECT_EQ(codec.keys_in_region("a", "b").value(), RawRange());
}

// Returns how long a call keeps retrying after this error.
std::chrono::milliseconds retry_time(Code code) {
  const Retry::Time start;
  Retry::Time now = start;
  Retry retry(std::chrono::seconds(30), now);
  while (const auto pause = retry.on_failure({code}, {}, now)) now += *pause;
  return std::chrono::duration_cast<std::chrono::milliseconds>(now - start);
}

TEST(Retry, WaitsOnlyAsLongAsRecoveryIsLikely) {
  EXPECT_EQ(retry_time(Code::bad_config).count(), 0);
  EXPECT_NEAR(retry_time(Code::unreachable).count(), 3'000, 250);
  EXPECT_NEAR(retry_time(Code::io).count(), 30'000, 250);
}

}  // namespace
}  // namespace hanse::kv::tikv
