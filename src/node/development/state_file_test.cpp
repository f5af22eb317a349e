// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/development/state_file.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::node {
namespace {

Result<SavedState> parsed(std::string_view text) { return parse_state(as_bytes(text)); }

// With the members that versions of anvil write, and those that one may leave out.
TEST(StateFile, TakesWhatAnvilSaves) {
  const auto state = parsed(R"({"block":{"number":"0x5","timestamp":"0x6553f100","gas_limit":"0x1c9c380"},"accounts":{
    "0x5fbdb2315678afecb367f032d93f642f64180aa3":{"nonce":1,"balance":"0x10","code":"0x6001","storage":{
      "0x0000000000000000000000000000000000000000000000000000000000000001":"0x000000000000000000000000000000000000000000000000000000000000002a",
      "0x2":"0x7"}},
    "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266":{"nonce":0,"balance":"0x21e19e0c9bab2400000","code":"0x","storage":{}}},
    "best_block_number":"0x5","blocks":[],"transactions":[]})");
  ASSERT_TRUE(state) << state.error().text;
  EXPECT_EQ(state->timestamp_s, 1'700'000'000u);
  ASSERT_EQ(state->accounts.size(), 2u);
  const port::AccountOverride& contract = state->accounts[0];
  EXPECT_EQ(contract.nonce, 1u);
  EXPECT_EQ(contract.balance, U256(16));
  EXPECT_EQ(contract.code, (Bytes{0x60, 0x01}));
  EXPECT_EQ(contract.slots, (std::vector<std::pair<Hash, Hash>>{{U256(1).to_be(), U256(42).to_be()},
                                                                {U256(2).to_be(), U256(7).to_be()}}));
  EXPECT_FALSE(state->accounts[1].code);
  EXPECT_EQ(state->accounts[1].balance->to_decimal(), "10000000000000000000000");
}

TEST(StateFile, NamesWhatIsWrong) {
  const std::pair<const char*, const char*> wrong[] = {
      {"", "the state is not valid JSON"},
      {R"({"accounts":{},"table_rows":[]})", "expected an object"},
      {R"({"accounts":{},"table_rows":{"0x7403616269":1}})", "expected hex keys"},
      {R"({"accounts":{},"table_rows":{"0x7404616269":"0x01"}})", "not a contract data key"},
      {"[1]", "the state has no accounts"},
      {R"({"accounts":{"0x12":{"balance":"0x1"}}})", "accounts: 0x12: invalid address"},
      {R"({"accounts":{"0x5fbdb2315678afecb367f032d93f642f64180aa3":{}}})", "balance: expected a number"},
      {R"({"accounts":{"0x5fbdb2315678afecb367f032d93f642f64180aa3":{"balance":1,"code":"zz"}}})",
       "code: expected hex"},
      {R"({"accounts":{"0x5fbdb2315678afecb367f032d93f642f64180aa3":{"balance":1,"storage":{"0x1":"x"}}}})",
       "expected hex slots"},
      {"\x1f\x8bnonsense", "truncated gzip data"},
  };
  for (const auto& [text, why] : wrong) {
    const auto state = parsed(text);
    ASSERT_FALSE(state) << text;
    EXPECT_NE(state.error().text.find(why), std::string::npos) << state.error().text;
  }
}

TEST(StateFile, AZippedStateIsWholeOrRefused) {
  Bytes zipped = gzipped(as_bytes(R"({"accounts":{}})"));
  EXPECT_TRUE(parse_state(zipped));
  zipped.resize(zipped.size() - 9);
  EXPECT_FALSE(parse_state(zipped));
}

}  // namespace
}  // namespace hanse::node
