// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/limits.hpp"

#include <gtest/gtest.h>

#include "protocol/fees.hpp"
#include "protocol/genesis.hpp"
#include "protocol/settings.hpp"

namespace hanse {
namespace {

constexpr std::uint64_t kDeclared = 1ull << 53;

GroupConfig plain_config() { return {.sealers = {{NodeId{{1}}}}, .features = Features::newest()}; }

GroupConfig raised_config() {
  GroupConfig config = plain_config();
  change_setting(config, "feature_adjustable_limits", "1", 0).value();
  change_setting(config, kCodeSizeLimitKey, "40000", 0).value();
  change_setting(config, kDeclaredGasLimitKey, std::to_string(kDeclared), 0).value();
  return config;
}

Transaction deployment(std::size_t size, std::uint64_t gas_limit) {
  return {.kind = TransactionKind::web3, .gas_limit = gas_limit, .input = Bytes(size)};
}

TEST(Limits, AreUnknownKeysWithoutTheFeature) {
  GroupConfig config = plain_config();
  EXPECT_EQ(change_setting(config, kCodeSizeLimitKey, "40000", 1).error().text, "unsupported key code_size_limit");
  EXPECT_FALSE(setting_of(config, kDeclaredGasLimitKey).has_value());
  EXPECT_EQ(check_transaction(config, deployment(49'153, 1'000'000)).error().code, Code::init_code_too_long);
  EXPECT_EQ(check_transaction(config, deployment(1, config.tx_gas_limit + 1)).error().code, Code::gas_limit_too_high);
}

TEST(Limits, AdmitLargerCodeAndHigherGasLimits) {
  GroupConfig config = raised_config();
  EXPECT_TRUE(check_transaction(config, deployment(80'000, kDeclared)));
  EXPECT_EQ(check_transaction(config, deployment(80'001, kDeclared)).error().code, Code::init_code_too_long);
  EXPECT_EQ(check_transaction(config, deployment(1, kDeclared + 1)).error().code, Code::gas_limit_too_high);
  EXPECT_EQ(code_size_limit(config, TransactionKind::native), kLongCodeSizeMax);
  EXPECT_FALSE(change_setting(config, kCodeSizeLimitKey, std::to_string(kCodeSizeLimitMax + 1), 1));
}

TEST(Limits, ADeclaredLimitRunsAndIsPaidAsTheGroupsLimit) {
  GroupConfig config = raised_config();
  config.gas_price = 1;
  EXPECT_EQ(usable_gas_limit(config, deployment(1, 60'000)), 60'000u);
  EXPECT_EQ(usable_gas_limit(config, deployment(1, kDeclared)), config.tx_gas_limit);
  EXPECT_EQ(usable_gas_limit(config, deployment(1, kDeclared + 1)), kDeclared + 1);
  EXPECT_TRUE(can_pay(config, deployment(1, kDeclared), config.tx_gas_limit));
  EXPECT_FALSE(can_pay(config, deployment(1, kDeclared), config.tx_gas_limit - 1));
}

TEST(Limits, AppearInAGenesisOnlyTogetherWithTheFeature) {
  EXPECT_FALSE(Genesis{plain_config()}.to_text().contains("adjustable_limits"));
  std::string text = Genesis{raised_config()}.to_text();
  const Genesis parsed = Genesis::parse(text).value();
  EXPECT_EQ(parsed.to_text(), text);
  EXPECT_EQ(code_size_limit(parsed.config, TransactionKind::web3), 40'000u);
  EXPECT_EQ(declared_gas_limit(parsed.config), kDeclared);
  text.insert(text.find("adjustable_limits"), "# ");
  EXPECT_TRUE(Genesis::parse(text).error().text.contains("requires adjustable_limits"));
}

}  // namespace
}  // namespace hanse
