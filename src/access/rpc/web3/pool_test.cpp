// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What waits in the pool, and what is simulated, in geth's shapes.
#include <gtest/gtest.h>

#include "access/rpc/ask_test_node.hpp"

namespace hanse::rpc {
namespace {

TEST(Web3Pool, ShowsWhatWaitsBySenderAndNonce) {
  Asked ask;
  const Json none = Json::array();
  EXPECT_EQ(ask.web3("txpool_status", none)["result"], (Json{{"pending", "0x3"}, {"queued", "0x1"}}));
  const Json pending = ask.web3("txpool_content", none)["result"]["pending"];
  const std::string sender = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";
  ASSERT_EQ(pending.size(), 1u);  // the native one has no such nonce
  EXPECT_EQ(pending[sender]["5"]["hash"], to_hex0x(ask.node.transaction(0).hash));
  EXPECT_EQ(pending[sender]["5"]["blockHash"], nullptr);
  const std::string line = ask.web3("txpool_inspect", none)["result"]["pending"][sender]["5"];
  EXPECT_TRUE(line.ends_with(": 1000 wei + 50000 gas × 9 wei")) << line;
  EXPECT_EQ(ask.web3("txpool_contentFrom", Json::array({sender}))["result"]["pending"]["5"]["nonce"], "0x5");
  EXPECT_EQ(ask.web3("txpool_contentFrom", Json::array({"0x" + std::string(40, '1')}))["result"],
            (Json{{"pending", Json::object()}, {"queued", Json::object()}}));
}

TEST(Web3Pool, AnswersInBesusShapes) {
  Asked ask;
  const std::string hash = to_hex0x(ask.node.transaction(0).hash);
  EXPECT_EQ(ask.web3("txpool_besuStatistics", Json::array())["result"]["remoteCount"], 4);
  EXPECT_EQ(ask.web3("txpool_besuTransactions", Json::array())["result"][0]["hash"], hash);
  EXPECT_EQ(ask.web3("txpool_besuPendingTransactions", Json::array({5}))["result"][0]["hash"], hash);
  EXPECT_EQ(ask.web3("txpool_besuPendingTransactions", Json::array({0}))["result"], Json::array());
  const Json filter = {{"from", {{"eq", "0x" + std::string(40, '1')}}}};
  EXPECT_EQ(ask.web3("txpool_besuPendingTransactions", Json::array({5, filter}))["error"]["code"], -32602);
}

const Json kCall = {{"to", "0x" + std::string(40, '2')}, {"nonce", "0x4"}};

TEST(Web3Simulate, AnswersABlockWithItsCalls) {
  Asked ask;
  const Json blocks =
      Json::array({Json{{"blockOverrides", {{"time", "0x9"}}}, {"calls", Json::array({kCall, kCall})}}});
  const Json simulation = {{"blockStateCalls", blocks}, {"traceTransfers", true}, {"returnFullTransactions", true}};
  const Json block = ask.web3("eth_simulateV1", {simulation, "latest"})["result"][0];
  EXPECT_EQ(ask.node.simulated.blocks[0].calls[1].nonce, 4u);
  EXPECT_EQ(ask.node.simulated.blocks[0].block.timestamp_s, 9u);
  EXPECT_TRUE(ask.node.simulated.with_transfers && !ask.node.simulated.validates);
  EXPECT_EQ(block["baseFeePerGas"], "0x7");
  EXPECT_EQ(block["transactions"][0]["nonce"], "0x5");
  EXPECT_EQ(block["calls"][0]["status"], "0x1");
  EXPECT_EQ(block["calls"][0]["logs"].size(), 1u);
  EXPECT_EQ(block["calls"][1]["error"]["code"], 3);
  EXPECT_EQ(block["calls"][1]["error"]["data"], "0x08");
  EXPECT_EQ(block["calls"][1]["returnData"], "0x");
}

TEST(Web3Simulate, RefusesWithTheCodesOfTheSpecification) {
  Asked ask;
  const auto code = [&](const Json& blocks) {
    return ask.web3("eth_simulateV1", Json::array({Json{{"blockStateCalls", blocks}}}))["error"]["code"];
  };
  EXPECT_EQ(code(Json::array()), kInvalidParams);
  EXPECT_EQ(code(Json(257, Json::object())), -38026);
  ask.node.simulation_refused = true;
  EXPECT_EQ(code(Json::array({Json{{"calls", Json::array({kCall})}}})), -38010);
}

}  // namespace
}  // namespace hanse::rpc
