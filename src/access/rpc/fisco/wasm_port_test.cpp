// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco/wasm_port.hpp"

#include <gtest/gtest.h>

#include "access/rpc/fisco/native_client.hpp"
#include "protocol/contract_path.hpp"

namespace hanse::rpc::fisco {
namespace {

struct WasmPort : testing::Test, Asked {
  WasmPort() {
    node.config().features.set(Feature::wasm);
    node.paths[test_address(1)] = "/apps/token";
  }
  Json wasm(const std::string& method, const Json& params) {
    client.say(WireType::rpc_request, {{"jsonrpc", "2.0"}, {"id", 1}, {"method", method}, {"params", params}});
    return client.next().second["result"];
  }

  NativeFacade facade = native_facade(config, {group()}, amop, metrics, {}, {}, true);
  NativeClient client{facade};
  const Address token = contract_address_of_path(Suite::standard, "/apps/token");
};

TEST_F(WasmPort, ReportsWasmForGroupsWithTheFeature) {
  const auto is_wasm = [](const Json& info) -> bool {
    return Json::parse(info["iniConfig"].get<std::string>())["isWasm"];
  };
  const Json params = Json::array({"group0", ""});
  EXPECT_TRUE(is_wasm(wasm("getGroupNodeInfo", params)));
  EXPECT_FALSE(is_wasm(native("getGroupNodeInfo", params)["result"]));
  node.config().features = {};
  EXPECT_FALSE(is_wasm(wasm("getGroupNodeInfo", params)));
}

TEST_F(WasmPort, ShowsPathsInReceiptsAndKeepsTheirHashes) {
  const Json params{"group0", "", to_hex0x(node.transaction(1).hash), true};
  Json expected = native("getTransactionReceipt", params)["result"];
  EXPECT_EQ(expected["logEntries"][0]["address"], to_hex(test_address(1)));
  expected["logEntries"][0]["address"] = "/token";
  EXPECT_EQ(wasm("getTransactionReceipt", params), expected);
}

TEST_F(WasmPort, CallsBuiltInContractsInScaleUnlikeTheNativePort) {
  wasm("call", {"group0", "", "/sys/bfs", "0x"});
  EXPECT_EQ(node.called.path, "/sys/bfs");
  native("call", {"group0", "", "/sys/bfs", "0x"});
  EXPECT_EQ(node.called.path, "");
  native("call", {"group0", "", "/token", "0x"});
  EXPECT_EQ(node.called.path, "/token");
}

TEST_F(WasmPort, FindsAccountsByPath) {
  EXPECT_EQ(wasm("getABI", {"group0", "", "token"}), "[]");
  EXPECT_EQ(node.account_path, "token");
}

TEST_F(WasmPort, FiltersLogsByPath) {
  const Json params = Json::array({"group0", {{"address", "token"}}});
  EXPECT_EQ(wasm("getLogs", params)[0]["address"], "/token");
  EXPECT_EQ(node.logs_asked.addresses, std::vector{token});
  EXPECT_TRUE(native("getLogs", params).contains("error"));
}

TEST_F(WasmPort, SubscribesToEventsByPath) {
  node.head_number = 2;  // the last query is then the search of block 2, which has no logs
  const auto subscribe = [&](const Json& params) {
    client.say(WireType::event_subscribe, {{"id", "e"}, {"group", "group0"}, {"params", params}});
    EXPECT_EQ(client.next().second["status"], 0);
  };
  subscribe({{"fromBlock", 2}, {"addresses", {"/token"}}});
  EXPECT_EQ(node.logs_asked.addresses, std::vector{token});
  subscribe({{"fromBlock", 1}});
  EXPECT_EQ(client.next().second["result"][0]["address"], "/token");
}

}  // namespace
}  // namespace hanse::rpc::fisco
