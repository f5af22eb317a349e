// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SystemConfig and Consensus, called as clients and contracts do, and what becomes of the group's configuration.
#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/precompiled/contract.hpp"
#include "computing/vm/assembler.hpp"
#include "protocol/status.hpp"

namespace hanse::executor {
namespace {

using namespace hanse::vm;

const Address kAlice = executor::address(1), kBob = executor::address(2), kContract = executor::address(9);
const Address kSystemConfig = built_in(0x1000), kConsensus = built_in(0x1003);
constexpr Op kCallDataCopy = Op{0x37};

std::string id(std::uint8_t number) { return to_hex(NodeId{{number}}); }

struct Configuration : testing::Test, Chain {
  Bytes input(std::string_view signature, std::initializer_list<abi::Value> arguments) const {
    Bytes call = to_bytes(BytesView(hash_of(config.suite, as_bytes(signature))).first(4));
    hanse::append(call, abi::encode(arguments));
    return call;
  }
  Transaction set(std::string_view key, std::string_view value, const Address& to = kSystemConfig) {
    return native(kAlice, to, input("setValueByKey(string,string)", {key, value}));
  }
  std::string get(std::string_view key) const {
    const auto result = call(context(), {.to = kSystemConfig, .input = input("getValueByKey(string)", {key})}, state);
    abi::Reader reader(result->output);
    const auto value = reader.text();
    return value ? fmt::format("{} from {}", *value, static_cast<std::int64_t>(reader.number()->limbs[0])) : result->message;
  }
  Transaction member(std::string_view signature, std::initializer_list<abi::Value> arguments) {
    return native(kAlice, kConsensus, input(signature, arguments));
  }
  // The number in the result of the block's only transaction, or why it failed.
  std::string answer(Transaction tx) {
    const Receipt receipt = append({std::move(tx)}).receipts.at(0);
    return receipt.status ? receipt.message : std::to_string(static_cast<std::int64_t>(U256::from_be(receipt.output).limbs[0]));
  }
  std::string members() const {
    std::string text;
    for (const Sealer& each : config.sealers) text += fmt::format("{}:{}:{} ", each.node.bytes[0], each.weight, each.term_weight);
    for (const NodeId& each : config.observers) text += fmt::format("({}) ", each.bytes[0]);
    return text;
  }
  // A contract that hands its input on and answers whether that went well.
  void put_proxy(Op how) {
    Assembly code = Assembly().op({CALLDATASIZE}).push(0).push(0).op({kCallDataCopy});
    code.push(0).push(0).op({CALLDATASIZE}).push(0);
    if (how == CALL) code.push(0);
    code.push(BytesView(kSystemConfig)).op({GAS, how}).return_top();
    state.put_code(config.suite, kContract, code.bytes);
  }
};

TEST_F(Configuration, AValueHoldsFromTheNextBlockOn) {
  const auto block = append({set("tx_count_limit", "7"), native(kBob, kAlice)});
  EXPECT_EQ(block.receipts[0].status, 0) << block.receipts[0].message;
  EXPECT_EQ(block.receipts[0].output, to_bytes(U256().to_be()));
  ASSERT_TRUE(block.next_config);
  EXPECT_EQ(block.next_config->tx_count_limit, 7u);
  EXPECT_EQ(block.next_config->epoch, 1u);
  EXPECT_EQ(tars::decode<HeaderExtra>(block.header.extra_data)->next_config, config_hash(*block.next_config));
  EXPECT_EQ(get("TX_Count_Limit"), "7 from 2");
  EXPECT_EQ(get("tx_gas_limit"), "300000000 from 0");
  EXPECT_EQ(get("no such key"), " from -1");
  EXPECT_FALSE(append({native(kBob, kAlice)}).next_config);
  EXPECT_EQ(config.epoch, 1u);
}

TEST_F(Configuration, ChangesOfOneBlockAddUp) {
  const auto block = append({set("tx_count_limit", "7"), set("tx_count_limit", "0"), set("consensus_leader_period", "3"),
                             set("tx_count_limit", "8"), member("addObserver(string)", {id(9)})});
  EXPECT_EQ(block.receipts[1].status, number_of(TransactionStatus::precompiled_error));
  EXPECT_EQ(config.epoch, 1u);
  EXPECT_EQ(config.tx_count_limit, 8u);
  EXPECT_EQ(config.leader_period, 3u);
  EXPECT_EQ(members(), "1:1:0 2:3:0 (9) ");
}

TEST_F(Configuration, WhatTheGasLimitLeavesOutChangesNothing) {
  config.tx_gas_limit = config.block_gas_limit = 100'000;
  const auto block = append({set("tx_count_limit", "7"), set("tx_count_limit", "8"), set("tx_count_limit", "9"), set("tx_count_limit", "10")});
  ASSERT_LT(block.run.size(), 4u);
  EXPECT_EQ(config.tx_count_limit, 6 + block.run.size());
}

TEST_F(Configuration, AContractMayChangeItWhereItMayChangeAnything) {
  put_proxy(CALL);
  EXPECT_EQ(answer(set("tx_count_limit", "7", kContract)), "1");
  EXPECT_EQ(config.tx_count_limit, 7u);
  for (const Op how : {STATICCALL, DELEGATECALL}) {
    put_proxy(how);
    EXPECT_EQ(answer(set("tx_count_limit", "8", kContract)), "0") << "op " << how;
    EXPECT_EQ(config.tx_count_limit, 7u);
  }
}

// A development node marks its group by one that no table lists; every setting was refused there, and calls gave no
// reason.
TEST_F(Configuration, AFeatureThatTheGroupHasAlreadyHoldsNoSettingUp) {
  config.features.bits |= 1ull << 63;
  EXPECT_EQ(answer(set("tx_count_limit", "7")), "0");
  EXPECT_EQ(config.tx_count_limit, 7u);
}

TEST_F(Configuration, ACallSaysWhyAValueIsRefused) {
  const Bytes asked = input("setValueByKey(string,string)", {"tx_count_limit", "0"});
  const auto refused = call(context(), {.to = kSystemConfig, .input = asked}, state).value();
  EXPECT_EQ(refused.status, number_of(TransactionStatus::precompiled_error));
  EXPECT_NE(refused.message.find("the value for tx_count_limit must be no less than 1"), std::string::npos)
      << refused.message;
}

TEST_F(Configuration, AConstructorMayAndARevertingFrameTakesItBack) {
  const Bytes change = input("setValueByKey(string,string)", {"tx_count_limit", "7"});
  const auto constructor = [&](const Assembly& ending) {
    Assembly code;
    for (std::size_t at = 0; at < change.size(); at += 32) {
      Bytes word = to_bytes(BytesView(change).subspan(at, std::min<std::size_t>(32, change.size() - at)));
      word.resize(32);
      code.push(BytesView(word)).push(at).op({MSTORE});
    }
    return native(kAlice, std::nullopt, code.call(kSystemConfig, 0, change.size()).raw(ending.bytes).bytes);
  };
  EXPECT_EQ(append({constructor(Assembly().revert())}).receipts[0].status, number_of(TransactionStatus::revert_instruction));
  EXPECT_EQ(config.tx_count_limit, 1000u);
  EXPECT_EQ(config.epoch, 0u);
  EXPECT_EQ(append({constructor(Assembly().op({STOP}))}).receipts[0].status, 0);
  EXPECT_EQ(config.tx_count_limit, 7u);
}

TEST_F(Configuration, NodesComeInAsObserversAndLeave) {
  EXPECT_EQ(answer(member("addSealer(string,uint256)", {id(9), U256(1)})), "-51104");
  EXPECT_EQ(answer(member("addObserver(string)", {id(9)})), "0");
  EXPECT_EQ(members(), "1:1:0 2:3:0 (9) ");
  EXPECT_EQ(answer(member("addSealer(string,uint256,uint256)", {id(9), U256(5), U256(6)})), "0");
  EXPECT_EQ(members(), "1:1:0 2:3:0 9:5:6 ");
  EXPECT_EQ(answer(member("addObserver(string)", {id(1)})), "0");
  EXPECT_EQ(answer(member("remove(string)", {id(2)})), "0");
  EXPECT_EQ(members(), "9:5:6 (1) ");
  EXPECT_EQ(answer(member("remove(string)", {id(9)})), "-51101");
  EXPECT_EQ(answer(member("addObserver(string)", {id(9)})), "-51101");
  EXPECT_EQ(answer(member("remove(string)", {id(1)})), "0");
  EXPECT_EQ(answer(member("remove(string)", {id(1)})), "-51103");
  EXPECT_EQ(members(), "9:5:6 ");
}

TEST_F(Configuration, WeightsHaveBounds) {
  EXPECT_EQ(answer(member("setWeight(string,uint256)", {id(1), U256(kSealerWeightMax)})), "0");
  EXPECT_EQ(answer(member("setTermWeight(string,uint256)", {id(2), U256(4)})), "0");
  EXPECT_EQ(members(), "1:1048576:0 2:3:4 ");
  for (const U256& bad : {U256(0), U256(kSealerWeightMax + 1), U256::from_be(Bytes(32, 0xff))}) {
    EXPECT_EQ(answer(member("setWeight(string,uint256)", {id(1), bad})), "-51102");
    EXPECT_EQ(answer(member("addSealer(string,uint256)", {id(1), bad})), "-51102");
  }
  EXPECT_EQ(answer(member("setWeight(string,uint256)", {id(7), U256(1)})), "-51103");
  EXPECT_EQ(answer(member("addObserver(string)", {id(9)})), "0");
  EXPECT_EQ(answer(member("setWeight(string,uint256)", {id(9), U256(1)})), "reverted: Cannot set weight to observer.");
}

TEST_F(Configuration, ANodeIdIs128Digits) {
  const std::string good = id(1), letters = std::string(128, 'z');
  for (const std::string& bad : {std::string(), good.substr(1), good + "0", "0x" + good, letters, "0x" + good.substr(2)}) {
    EXPECT_EQ(answer(member("addObserver(string)", {bad})), "-51100") << bad;
    EXPECT_EQ(answer(member("remove(string)", {bad})), "-51100") << bad;
  }
  EXPECT_EQ(config.epoch, 0u);
}

TEST_F(Configuration, WhatChangesNothingEndsNoEpoch) {
  EXPECT_EQ(answer(member("addSealer(string,uint256)", {id(1), U256(1)})), "0");
  EXPECT_EQ(config.epoch, 0u);
}

TEST_F(Configuration, APriceMustBeOneThatTheCallerCanPay) {
  EXPECT_EQ(answer(set("tx_gas_price", "0x1")),
            "reverted: at a gas price of 1 wei, the caller could not pay for another transaction; fund it first");
  state.put(kAlice, {.balance = U256(10'000'000'000)});
  EXPECT_EQ(answer(set("tx_gas_price", "0x1")), "0");
  EXPECT_EQ(config.gas_price, U256(1));
  EXPECT_EQ(answer(set("tx_gas_price", "0x0")), "0");
}

// The largest group, and the least that a transaction may be allowed: whatever was set can be set again.
TEST_F(Configuration, EveryChangeFitsTheLeastGasLimit) {
  for (std::size_t i = 0; config.sealers.size() < kSealerCountMax; ++i) config.sealers.push_back({NodeId{{7, std::uint8_t(i >> 8), std::uint8_t(i)}}});
  for (std::size_t i = 0; config.observers.size() < kObserverCountMax; ++i) config.observers.push_back(NodeId{{8, std::uint8_t(i >> 8), std::uint8_t(i)}});
  EXPECT_EQ(answer(set("tx_gas_limit", "100000")), "0");
  EXPECT_EQ(answer(set("compatibility_version", "3.255.255")), "0");
  EXPECT_EQ(answer(member("addSealer(string,uint256,uint256)", {to_hex(config.sealers[3].node), U256(5), U256(6)})), "0");
  EXPECT_EQ(answer(member("addObserver(string)", {to_hex(config.sealers[3].node)})),
            "reverted: too many observers: 1025 (limit 1024)");
  EXPECT_EQ(answer(set("tx_gas_limit", "300000000")), "0");
}

TEST_F(Configuration, PartsOfABlockGiveWhatOrderGives) {
  std::vector<Transaction> transactions;
  for (std::uint32_t i = 0; i < 64; ++i) {
    transactions.push_back(native(executor::address(100 + i), executor::address(300 + i)));
    if (i % 16 == 3) transactions.push_back(set("tx_count_limit", std::to_string(i)));
    if (i % 16 == 3) transactions.back().sender = executor::address(500 + i);
  }
  put_proxy(CALL);
  for (const Address& through : {kSystemConfig, kContract}) {
    for (Transaction& tx : transactions)
      if (!tx.input.empty()) tx.to = through;
    ParallelExecution parallel{.threads = 4, .few_transactions = 1};
    parallel.for_each = [](std::size_t count, const auto& each) {
      for (std::size_t i = count; i-- > 0;) each(i);
    };
    const auto in_order = execute(transactions), in_parts = execute(transactions, &parallel);
    EXPECT_EQ(in_order->next_config->tx_count_limit, 51u);
    EXPECT_EQ(in_parts->header_hash, in_order->header_hash);
    EXPECT_EQ(in_parts->next_config, in_order->next_config);
    EXPECT_EQ(in_parts->parts == 4, through == kSystemConfig) << "calls of the contract itself are known to conflict";
  }
}

TEST_F(Configuration, AGroupWithoutTheFeatureHasNoSuchContracts) {
  config.features = Features{};
  EXPECT_EQ(append({set("tx_count_limit", "7")}).receipts[0].output, Bytes());
  EXPECT_EQ(config.tx_count_limit, 1000u);
}

}  // namespace
}  // namespace hanse::executor
