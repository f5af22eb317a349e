// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/dev/dev_options.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "admin/layout/chain_config.hpp"
#include "base/temporary_folder.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {
namespace {

std::string refusal(const DevOptions& options) {
  const auto plan = chain_of(options, *accounts_of(options));
  return plan ? "" : plan.error().text;
}

TEST(DevOptions, WhatOneNodeAloneCanDoIsRefusedElsewhere) {
  DevOptions options{.timestamp_s = 1'700'000'000};
  options.plan.node_count = 1;
  EXPECT_EQ(refusal(options), "");
  options.plan.node_count = 4;
  EXPECT_NE(refusal(options).find("--timestamp requires a single node and cannot be used with --data"),
            std::string::npos);
  options = {.folder = "kept", .state_file = "state.json"};
  options.plan.node_count = 1;
  EXPECT_NE(refusal(options).find("--state requires"), std::string::npos);
}

TEST(DevOptions, ReportsAStateFileThatCannotBeRead) {
  const TemporaryFolder folder("state");
  std::filesystem::create_directory(folder.path() / "state.json");
  const auto state = read_state(folder.path());
  ASSERT_FALSE(state);
  EXPECT_EQ(state.error().code, Code::io);
}

// Ape sends every transaction with the gas of a whole block.
TEST(DevOptions, ATransactionMayTakeAWholeBlock) {
  DevOptions options;
  const Founders founders{.nodes = {KeyPair::generate(Suite::standard).public_key}};
  for (const std::optional<std::uint64_t> limit : {std::optional<std::uint64_t>(), {5'000'000'000}}) {
    options.gas_limit = limit;
    const GroupConfig config = planned_genesis(*chain_of(options, {}), 0, founders, 0).value().config;
    EXPECT_EQ(config.block_gas_limit, limit.value_or(1'000'000'000));
    EXPECT_EQ(config.tx_gas_limit, config.block_gas_limit);
  }
}

TEST(DevOptions, AKeptChainIsNotAnother) {
  DevOptions options{.folder = "kept", .account_count = 2, .balance = 5};
  const auto accounts = accounts_of(options).value();
  Genesis kept{.balances = chain_of(options, accounts)->balances};
  EXPECT_TRUE(check_kept(options, accounts, kept));
  EXPECT_EQ(kept.balances.size(), 2u);
  options.chain_id = 31'337;
  const auto other = check_kept(options, accounts, kept);
  ASSERT_FALSE(other);
  EXPECT_NE(other.error().text.find("omit --chain-id"), std::string::npos) << other.error().text;
  options.chain_id.reset();
  options.balance = 6;
  EXPECT_FALSE(check_kept(options, accounts, kept));
}

}  // namespace
}  // namespace hanse::admin
