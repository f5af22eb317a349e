// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/settings.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

struct Settings : testing::Test {
  Settings() { config.sealers = {{NodeId{{1}}}}; }

  std::string change(std::string_view key, std::string_view value) {
    GroupConfig next = config;
    const auto changed = change_setting(next, key, value, 8);
    if (!changed) return changed.error().text;
    config = next;
    return "";
  }
  std::string value(std::string_view key) const {
    const auto setting = setting_of(config, key);
    return setting ? fmt::format("{} from {}", setting->value, setting->enabled_at) : "none";
  }

  GroupConfig config;
};

TEST_F(Settings, ReadAsTheGenesisHasThemUntilTheyAreSet) {
  EXPECT_EQ(value("tx_count_limit"), "1000 from 0");
  EXPECT_EQ(value("tx_gas_limit"), "300000000 from 0");
  EXPECT_EQ(value("tx_gas_price"), "0x0 from 0");
  EXPECT_EQ(value("consensus_leader_period"), "1 from 0");
  EXPECT_EQ(value("web3_chain_id"), "20200 from 0");
  EXPECT_EQ(value("compatibility_version"), "3.16.4 from 0");
  EXPECT_EQ(value("bugfix_revert"), "1 from 0");
  EXPECT_EQ(value("feature_balance"), "none");
  EXPECT_EQ(value("tx_count"), "none");
}

TEST_F(Settings, ChangeTheMembersOfTheConfiguration) {
  EXPECT_EQ(change("tx_count_limit", "7"), "");
  EXPECT_EQ(change("tx_gas_limit", "100000"), "");
  EXPECT_EQ(change("block_gas_limit", "40000000000"), "");
  EXPECT_EQ(change("tx_gas_price", "0x0a"), "");
  EXPECT_EQ(change("consensus_leader_period", "3"), "");
  EXPECT_EQ(change("web3_chain_id", "4294967295"), "");
  EXPECT_EQ(config.tx_count_limit, 7u);
  EXPECT_EQ(config.tx_gas_limit, 100'000u);
  EXPECT_EQ(config.block_gas_limit, 40'000'000'000u);
  EXPECT_EQ(config.gas_price, U256(10));
  EXPECT_EQ(config.leader_period, 3u);
  EXPECT_EQ(config.web3_chain_id, 4294967295u);
  EXPECT_EQ(value("tx_gas_price"), "0x0a from 8") << "as it was written";
  EXPECT_EQ(value("tx_count_limit"), "7 from 8");
}

TEST_F(Settings, RefusalsHaveTheOriginalsWords) {
  EXPECT_EQ(change("tx_count", "1"), "unsupported key tx_count");
  EXPECT_EQ(change("tx_count_limit", ""), "The value for tx_count_limit must be non-empty.");
  EXPECT_EQ(change("tx_count_limit", "1e3"), "The value for tx_count_limit must be a valid number.");
  EXPECT_EQ(change("tx_count_limit", "99999999999999999999"), "The value for tx_count_limit must be a valid number.");
  EXPECT_EQ(change("tx_count_limit", "0"), "Invalid value 0 ,the value for tx_count_limit must be no less than 1");
  EXPECT_EQ(change("tx_gas_limit", "99999"), "Invalid value 99999 ,the value for tx_gas_limit must be no less than 100000");
  EXPECT_EQ(change("consensus_leader_period", "-1"),
            "Invalid value -1 ,the value for consensus_leader_period must be no less than 1");
  EXPECT_EQ(change("tx_gas_price", "10"), "Invalid value 10 ,the value for tx_gas_price must be a hex number like 0xa.");
  EXPECT_EQ(change("feature_balance", "0"), "The value for feature_balance must be 1.");
  EXPECT_EQ(change("feature_balance_precompiled", "1"), "must set feature_balance first");
}

TEST_F(Settings, NoLimitMayLockTheOthersOut) {
  EXPECT_NE(change("tx_gas_limit", "1000000001"), "") << "above that of a block";
  EXPECT_NE(change("block_gas_limit", "299999999"), "") << "below that of a transaction";
  EXPECT_NE(change("tx_count_limit", "100001"), "");
  EXPECT_NE(change("tx_gas_price", "0x100000000000000000000000000000000"), "");
  EXPECT_NE(change("web3_chain_id", "4294967296"), "");
  EXPECT_EQ(config.settings, std::vector<Setting>());
}

// Members of an older build refuse what they do not know: who runs it would disagree with them.
TEST_F(Settings, AGroupKnowsTheKeysThatAllOfItsMembersKnow) {
  EXPECT_EQ(change("empty_blocks", "5"), "unsupported key empty_blocks");
  EXPECT_EQ(value("empty_block_period_ms"), "none");
  config.features = Features::newest();
  EXPECT_EQ(change("empty_blocks", "5"), "");
  EXPECT_EQ(config.empty_blocks, 5u);
  EXPECT_EQ(value("empty_block_period_ms"), "0 from 0");
  EXPECT_NE(change("empty_blocks", "101"), "");
}

TEST_F(Settings, TheVersionOnlyRises) {
  EXPECT_EQ(change("compatibility_version", "3.16.4"), "");
  EXPECT_EQ(change("compatibility_version", "3.17"), "");
  EXPECT_EQ(value("compatibility_version"), "3.17 from 8");
  EXPECT_EQ(change("compatibility_version", "3.16.9"), "Set compatibility version should not lower than version nowadays.");
  for (const char* no_version : {"3", "4.0.0", "3.1.2.3", "3..1", "3.256.0", "3.17.", "v3.17", "3.-1.0"})
    EXPECT_NE(change("compatibility_version", no_version), "") << no_version;
}

TEST_F(Settings, FlagsSayWhatThisLedgerDoes) {
  EXPECT_EQ(change("feature_balance", "1"), "");
  EXPECT_EQ(change("feature_balance_precompiled", "1"), "");
  EXPECT_EQ(value("feature_balance_precompiled"), "1 from 8");
  EXPECT_EQ(change("feature_evm_cancun", "1"), "");
  EXPECT_EQ(change("feature_rpbft", "1"), "feature_rpbft is not available in this group");
  config.features.set(Feature::membership);
  EXPECT_EQ(change("allow_rpbft", "0"), "unsupported key allow_rpbft");
  EXPECT_EQ(change("allow_rpbft", "1"), "");
  config.features.set(Feature::privacy_contracts);
  for (const std::string_view flag : flags_to_set()) EXPECT_EQ(change(flag, "1"), "") << flag;
  EXPECT_EQ(change("auth_check_status", "0"), "");
  EXPECT_NE(change("auth_check_status", "1"), "") << "nobody would be checked";
}

TEST_F(Settings, AGroupIsGovernedFromItsFirstBlockOnOrNever) {
  EXPECT_EQ(value("auth_check_status"), "0 from 0");
  config.features.set(Feature::governance);
  EXPECT_EQ(value("auth_check_status"), "1 from 0");
  EXPECT_EQ(change("auth_check_status", "1"), "");
  EXPECT_NE(change("auth_check_status", "0"), "");
}

// As on FISCO BCOS, where a block has no limit of its own.
TEST_F(Settings, TheLimitOfATransactionTakesThatOfABlockAlong) {
  config.features.set(Feature::native_limits);
  EXPECT_EQ(change("tx_gas_limit", "3000000000"), "");
  EXPECT_EQ(config.tx_gas_limit, 3'000'000'000u);
  EXPECT_EQ(config.block_gas_limit, 3'000'000'000u);
  EXPECT_EQ(value("block_gas_limit"), "3000000000 from 8");
  EXPECT_EQ(change("tx_gas_limit", "1000000"), "");
  EXPECT_EQ(value("block_gas_limit"), "3000000000 from 8");
  EXPECT_NE(change("tx_gas_limit", "1152921504606846977"), "");
}

TEST_F(Settings, NativeGroupsReadMillisecondsUntilTheySetTheFlag) {
  EXPECT_EQ(value("feature_evm_timestamp"), "1 from 0");
  EXPECT_FALSE(contracts_read_ms(config));
  config.features.set(Feature::native_rules);
  EXPECT_EQ(value("feature_evm_timestamp"), "none");
  EXPECT_TRUE(contracts_read_ms(config));
  EXPECT_EQ(change("feature_evm_timestamp", "1"), "");
  EXPECT_EQ(value("feature_evm_timestamp"), "1 from 8");
  EXPECT_FALSE(contracts_read_ms(config));
}

TEST_F(Settings, PaillierIsOnWhereTheGroupHasThePrivacyContracts) {
  EXPECT_EQ(change("feature_paillier", "1"), "feature_paillier is not available in this group");
  EXPECT_FALSE(setting_of(config, "feature_paillier_add_raw"));
  EXPECT_FALSE(setting_of(config, "feature_privacy_contracts"));
  EXPECT_EQ(change("feature_privacy_contracts", "0"), "unsupported key feature_privacy_contracts");
  EXPECT_FALSE(config.features.has(Feature::privacy_contracts));
  EXPECT_EQ(change("feature_privacy_contracts", "1"), "");
  EXPECT_TRUE(config.features.has(Feature::privacy_contracts));
  EXPECT_EQ(value("feature_privacy_contracts"), "1 from 8");
  EXPECT_EQ(value("feature_paillier_add_raw"), "1 from 0");
  EXPECT_EQ(change("feature_paillier", "1"), "");
}

TEST_F(Settings, ShardingIsOnWhereTheGroupKeepsItsNames) {
  EXPECT_EQ(change("feature_sharding", "1"), "feature_sharding is not available in this group");
  config.features.set(Feature::sharding);
  EXPECT_EQ(value("feature_sharding"), "1 from 0");
  EXPECT_EQ(change("feature_sharding", "1"), "");
}

}  // namespace
}  // namespace hanse
