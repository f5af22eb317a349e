// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/fisco2/fisco2_fixture.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/committee.hpp"
#include "protocol/settings.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr Address kSettings = built_in(0x1000);
constexpr Address kMembers = built_in(0x1003);
constexpr Address kCns = built_in(0x1004);
constexpr std::string_view kSetValue = "setValueByKey(string,string)";
constexpr std::string_view kRegister = "insert(string,string,string,string)";

struct Fisco2Rules : Fisco2Fixture {
  const std::string self = to_hex0x(sender);
  const std::string other = to_hex0x(vm::address(1));
  const std::string node = to_hex(NodeId{{2}});

  std::int64_t grant(std::string_view table, std::string_view account) {
    return code(kPermission, "insert(string,string)", {table, account});
  }
  std::int64_t revoke(std::string_view table, std::string_view account) {
    return code(kPermission, "remove(string,string)", {table, account});
  }
  GroupConfig planned() {
    journal->end_transaction(true);
    GroupConfig next = next_config(config, journal->diff().value()).value_or(config);
    journal->begin_transaction();
    return next;
  }
  void appoint(const Address& governor) {
    config.features.set(Feature::governance);
    Committee committee;
    committee.governors.push_back({governor});
    ASSERT_TRUE(journal->set_row(kCommitteeTable, {}, tars::encode(committee)));
  }
};
INSTANTIATE_TEST_SUITE_P(Suites, Fisco2Rules, testing::Values(Suite::standard, Suite::sm));

TEST_P(Fisco2Rules, PermissionKeepsListsOfWriters) {
  EXPECT_EQ(grant("t", self), 1);
  EXPECT_EQ(grant("t", self.substr(2)), -51000);
  EXPECT_EQ(grant("t", other), 1);
  EXPECT_EQ(grant("t", "0x12"), -50102);
  EXPECT_EQ(grant(std::string(49, 't'), self), -51002);
  EXPECT_EQ(revoke("t", self), 1);
  EXPECT_EQ(revoke("t", self), -51001);
  EXPECT_EQ(text(kPermission, "queryByName(string)", {"t"}),
            fmt::format(R"([{{"table_name":"u_t","address":"{}","enable_num":"101"}}])", other));
  EXPECT_EQ(text(kPermission, "queryByName(string)", {"_sys_cns_"}), "[]");
}

TEST_P(Fisco2Rules, EveryWayToWriteATableChecksItsWriters) {
  create();
  insert("x", "{}");
  grant("t", other);
  const Address table = object(kFactory, "openTable(string)", {"t"});
  const Address key_value_table = object(kKeyValueFactory, "openTable(string)", {"t"});
  const U256 entry = U256::from_be(object(table, "newEntry()"));
  const U256 condition = U256::from_be(object(table, "newCondition()"));
  EXPECT_EQ(insert("x", "{}"), -50000);
  EXPECT_EQ(update("x", R"({"a":"1"})", "{}"), -50000);
  EXPECT_EQ(remove("x", "{}"), -50000);
  EXPECT_EQ(code(table, "insert(string,address)", {"x", entry}), -50000);
  EXPECT_EQ(code(table, "update(string,address,address)", {"x", entry, condition}), -50000);
  EXPECT_EQ(code(table, "remove(string,address)", {"x", condition}), -50000);
  EXPECT_EQ(revert_code(key_value_table, "set(string,address)", {"x", entry}), -50000);
  EXPECT_EQ(select("x"), R"([{"k":"x","a":"","b":""}])");
  grant("t", self);
  EXPECT_EQ(insert("x", "{}"), 1);
  revoke("t", self);
  EXPECT_EQ(insert("x", "{}"), -50000);
  revoke("t", other);
  EXPECT_EQ(insert("x", "{}"), 1);
}

TEST_P(Fisco2Rules, TheListsOfSystemTablesAreEnforced) {
  const struct {
    std::string_view list;
    Address contract;
    std::string_view signature;
    std::vector<abi::Value> arguments;
    std::int64_t success;
  } cases[] = {
      {"_sys_tables_", kFactory, kCreateTable, {"t", "k", "v"}, 0},
      {"_sys_cns_", kCns, kRegister, {"name", "1", self, ""}, 1},
      {"_sys_config_", kSettings, kSetValue, {"tx_count_limit", "5"}, 1},
      {"_sys_consensus_", kMembers, "addObserver(string)", {node}, 1},
      {"_sys_consensus_", kMembers, "addSealer(string,uint256)", {node, U256(1)}, 1},
      {"_sys_consensus_", kMembers, "setWeight(string,uint256)", {node, U256(2)}, 1},
      {"_sys_consensus_", kMembers, "addSealer(string)", {node}, 1},
      {"_sys_consensus_", kMembers, "remove(string)", {node}, 1},
      {"_sys_table_access_", kPermission, "insert(string,string)", {"t", self}, 1},
  };
  for (const auto& each : cases) {
    SCOPED_TRACE(each.signature);
    Bytes input = selector(suite, each.signature);
    append(input, abi::encode(each.arguments));
    vm::Message call = message(each.contract, input);
    grant(each.list, self);
    call.from = vm::address(1);
    EXPECT_EQ(start(call).value().output, abi::encode({abi::signed_number(-50000)}));
    call.from = sender;
    EXPECT_EQ(start(call).value().output, abi::encode({abi::signed_number(each.success)}));
  }
}

TEST_P(Fisco2Rules, OnlyListedAccountsDeploy) {
  const Bytes deployment = vm::deployment_of(Bytes{0});
  grant("_sys_tables_", other);
  EXPECT_EQ(start(message(std::nullopt, deployment)).value().refusal, number_of(TransactionStatus::permission_denied));
  EXPECT_EQ(revert_code(kKeyValueFactory, kCreateTable, {"t", "k", "v"}), -50000);
  grant("_sys_tables_", self);
  EXPECT_EQ(start(message(std::nullopt, deployment)).value().ending, vm::Ending::success);
}

TEST_P(Fisco2Rules, ACommitteeKeepsItsPowersAndItsGovernorsKeepTheLists) {
  appoint(vm::address(1));
  EXPECT_EQ(grant("t", self), -50000);
  appoint(sender);
  EXPECT_EQ(grant("t", self), 1);
  EXPECT_EQ(grant("_sys_cns_", self), 1);
  for (const std::string_view list : {"_sys_tables_", "_sys_table_access_", "_sys_consensus_", "_sys_config_"})
    EXPECT_EQ(grant(list, self), -51004) << list;
  EXPECT_EQ(code(kSettings, kSetValue, {"tx_count_limit", "5"}), -50000);
  EXPECT_EQ(code(kMembers, "addSealer(string)", {node}), -50000);
  EXPECT_EQ(code(kMembers, "addObserver(string)", {node}), -50000);
  EXPECT_EQ(planned(), config);
}

TEST_P(Fisco2Rules, ACommitteesRuleForDeploymentsCoversTables) {
  appoint(vm::address(1));
  ASSERT_TRUE(journal->set_row(kDeployRightTable, {}, Bytes{std::to_underlying(AccessRule::allow_list)}));
  EXPECT_EQ(code(kFactory, kCreateTable, {"t", "k", "a"}), -50000);
  EXPECT_EQ(revert_code(kKeyValueFactory, kCreateTable, {"t", "k", "a"}), -50000);
  ASSERT_TRUE(journal->set_row(kDeployRightTable, deploy_right_key(AccessRule::allow_list, sender), Bytes{1}));
  EXPECT_EQ(code(kFactory, kCreateTable, {"t", "k", "a"}), 0);
}

TEST_P(Fisco2Rules, SealersAndSettingsChangeAsOn2x) {
  const std::string first = to_hex(config.sealers[0].node);
  EXPECT_EQ(code(kMembers, "remove(string)", {first}), -51101);
  EXPECT_EQ(code(kMembers, "addSealer(string)", {"12"}), -51100);
  EXPECT_EQ(code(kMembers, "addSealer(string)", {first}), 1);
  EXPECT_EQ(code(kMembers, "addSealer(string)", {node}), 1);
  EXPECT_EQ(code(kSettings, kSetValue, {"tx_count_limit", "0"}), -51300);
  EXPECT_EQ(code(kSettings, kSetValue, {"consensus_timeout", "5"}), -51300);
  EXPECT_EQ(code(kSettings, kSetValue, {"TX_count_limit", "77"}), 1);
  EXPECT_EQ(code(kSettings, kSetValue, {"rpbft_epoch_block_num", "9"}), 1);
  EXPECT_EQ(text(kSettings, "getValueByKey(string)", {"feature_rpbft_epoch_block_num"}), "9");
  const GroupConfig next = planned();
  EXPECT_EQ(next.sealers, (std::vector<Sealer>{{NodeId{{1}}, 3}, {NodeId{{2}}, 1}}));
  EXPECT_TRUE(next.observers.empty());
  EXPECT_EQ(next.tx_count_limit, 77U);
}

TEST_P(Fisco2Rules, CnsKeepsEveryVersion) {
  EXPECT_EQ(code(kCns, kRegister, {"Shop", "2.0", self, R"([{"a":1}])"}), 1);
  EXPECT_EQ(code(kCns, kRegister, {"Shop", "1.0", other, ""}), 1);
  EXPECT_EQ(code(kCns, kRegister, {"Shop", " 1.0 ", self, ""}), -51200);
  EXPECT_EQ(code(kCns, kRegister, {"Shop", std::string(129, '1'), self, ""}), -51201);
  EXPECT_EQ(code(kCns, kRegister, {"Shop", "3.0", "0x1", ""}), -50102);
  const auto first = fmt::format(R"({{"name":"Shop","version":"2.0","address":"{}","abi":"[{{\"a\":1}}]"}})", self);
  const auto second = fmt::format(R"({{"name":"Shop","version":"1.0","address":"{}","abi":""}})", other);
  EXPECT_EQ(text(kCns, "selectByName(string)", {"Shop"}), fmt::format("[{},{}]", first, second));
  EXPECT_EQ(text(kCns, "selectByNameAndVersion(string,string)", {"Shop", "1.0"}), fmt::format("[{}]", second));
  EXPECT_EQ(text(kCns, "selectByNameAndVersion(string,string)", {"Shop", "3.0"}), "[]");
  EXPECT_EQ(object(kCns, "getContractAddress(string,string)", {"Shop", "2.0"}), sender);
  EXPECT_EQ(object(kCns, "getContractAddress(string,string)", {"Shop", "3.0"}), Address());
}

TEST_P(Fisco2Rules, WhatIsLeftOutRevertsWithACodeAndNamesItsReplacement) {
  const std::tuple<std::uint32_t, std::string_view, std::string_view> cases[] = {
      {0x1002, "createKVTable(string,string,string)", "0x1010"},
      {0x1005, "grantWrite(address,address)", "setMethodAuthType"},
      {0x1007, "freeze(address)", "feature_fisco2_rules_v2"},
      {0x1008, "grantOperator(address)", "feature_fisco2_rules_v2"},
      {0x1009, "charge(address,uint256)", "tx_gas_price"},
      {0x1011, "rotateWorkingSealer(string,string,string)", "rpbft"},
      {0x5002, "userAdd(string,uint256)", "0x100c"},
      {0x5006, "curve25519VRFVerify(string,string,string)", "(bytes,bytes,bytes)"},
  };
  for (const auto& [contract, signature, replacement] : cases) {
    const vm::Outcome outcome = ask(built_in(contract), signature, {});
    EXPECT_EQ(revert_code_of(outcome), -50190) << signature;
    EXPECT_TRUE(outcome.text.contains(replacement)) << outcome.text;
  }
  EXPECT_EQ(revert_code(kCns, "unknown()", {}), -50101);
  EXPECT_EQ(revert_code_of(start(message(kCns)).value()), -50101);
  const Bytes input = call_of(suite, "desc(string)", {"t"});
  EXPECT_EQ(revert_code_of(start(message(kCrud, input, 1)).value()), -50193);
}

TEST_P(Fisco2Rules, HansesContractsAtSharedAddressesStillAnswer) {
  const Bytes act_count = call_of(suite, "actCount()", {});
  vm::Message query = message(kPermission, act_count);
  query.is_question = true;
  EXPECT_EQ(start(query).value().output, Bytes(32));
  EXPECT_EQ(code(kPermission, "hasDeployAuth(address)", {U256(1)}), 1);
  EXPECT_EQ(code(built_in(0x1010), "makeShard(string)", {"s"}), 0);
  ASSERT_TRUE(change_setting(config, "feature_balance", "1", 1));
  ASSERT_TRUE(change_setting(config, "feature_balance_precompiled", "1", 1));
  EXPECT_EQ(code(built_in(0x1011), "getBalance(address)", {U256::from_be(sender)}), 1'000'000);
}

TEST_P(Fisco2Rules, ToolsHaveTheAddressesAndResultsOf2x) {
  EXPECT_EQ(output(built_in(0x5006), "sm3(bytes)", {"abc"}), to_bytes(sm3(as_bytes("abc"))));
  EXPECT_EQ(output(built_in(0x5006), "keccak256Hash(bytes)", {"abc"}), to_bytes(keccak256(as_bytes("abc"))));
  EXPECT_EQ(output(built_in(0x5004), "groupSigVerify(string,string,string,string)", {"a", "b", "c", "d"}), Bytes(32));
  EXPECT_TRUE(refusal(built_in(0x5005), "ringSigVerify(string,string,string)", {"a", "b", "c"}).contains("disabled"));
  config.features.bits &= ~(1ULL << std::to_underlying(Feature::no_ring_signatures));
  EXPECT_EQ(output(built_in(0x5005), "ringSigVerify(string,string,string)", {"a", "b", "c"}), Bytes(32));
  EXPECT_EQ(
      code(built_in(0x1006), "registerParallelFunctionInternal(address,string,uint256)", {U256(1), "f()", U256(1)}), 0);
}

}  // namespace
}  // namespace hanse::precompiled::fisco2
