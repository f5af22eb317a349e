// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/token_limits.hpp"

#include <gtest/gtest.h>

#include <random>

#include "client/requests/abi_text.hpp"
#include "services/signer/signer_config.hpp"

namespace hanse::signer {
namespace {

const std::string kAnn = "0x" + std::string(40, '1'), kBob = "0x" + std::string(40, '2');

Caller clerk_with(const std::string& limits) {
  const std::string text = fmt::format(
      "[caller.clerk]\ntoken_sha256 = {:064}\naccounts = {}\ntoken = 0x{:040}\nsymbol = EUR\ndecimals = 2\n{}", 0, kAnn,
      7, limits);
  return parse_signer_config(text, "/s").value().callers.at(0);
}

Transaction token_call(const std::string& function, const std::vector<std::string>& arguments) {
  return {.sender = client::parse_address(kAnn).value(),
          .to = clerk_with("").token.value_or(TokenLimits()).token,
          .input = client::encode_call(Suite::standard, client::parse_signature(function).value(), arguments).value()};
}

TEST(TokenLimits, ApplyToEveryWayOfSpending) {
  const Caller clerk = clerk_with("amount_max = 10.00 EUR\napproval_above = 9.99\npayees = " + kBob);
  for (const auto& [payee, amount] : {std::pair(kBob, 999), {kBob, 1000}, {kBob, 1001}, {kAnn, 2}}) {
    const std::string all = std::to_string(amount);
    for (const Transaction& tx :
         {token_call("transfer(address,uint256)", {payee, all}), token_call("approve(address,uint256)", {payee, all}),
          token_call("transferOnce(address,uint256,string)", {payee, all, "x"}),
          token_call("transferWithReference(address,uint256,string)", {payee, all, "x"}),
          token_call("transferOnceBatch((address,uint256,string)[])",
                     {fmt::format("[({}, 1, a), ({}, {}, b)]", kBob, payee, amount - 1)})}) {
      EXPECT_EQ(check_rights(clerk, tx).has_value(), payee == kBob && amount <= 1000) << amount;
      EXPECT_EQ(needs_approval(clerk, tx), payee != kBob || amount > 999) << amount;
    }
  }
}

TEST(TokenLimits, RejectWhatTheyCannotMeasure) {
  const Caller clerk = clerk_with("amount_max = 10.00 EUR");
  EXPECT_FALSE(check_rights(clerk, token_call("increaseAllowance(address,uint256)", {kBob, "1"})));
  EXPECT_FALSE(check_rights(clerk, token_call("transferFrom(address,address,uint256)", {kBob, kBob, "1"})));
  EXPECT_FALSE(
      check_rights(clerk, token_call("transferOnceBatch((address,uint256,string)[])",
                                     {fmt::format("[({0}, 2, a), ({0}, 0x{1}, b)]", kBob, std::string(64, 'f'))})));
  Transaction tx = token_call("transfer(address,uint256)", {kBob, "1"});
  ASSERT_TRUE(check_rights(clerk, tx));
  Transaction elsewhere = tx, truncated = tx;
  elsewhere.to = tx.sender;
  truncated.input.pop_back();
  tx.input[4] = 1;
  for (const Transaction& one : {elsewhere, truncated, tx}) EXPECT_FALSE(check_rights(clerk, one));
}

TEST(TokenLimits, AreWrittenAsTheyAreRead) {
  const Caller clerk = clerk_with("daily_max = 2000 eur\nfunctions = \"transfer(address to, uint256 amount)\"");
  const std::string section = section_of(clerk);
  EXPECT_TRUE(section.contains("daily_max = 2000 EUR"));
  EXPECT_EQ(section_of(parse_signer_config(section, "/s").value().callers.at(0)), section);
  EXPECT_TRUE(check_rights(clerk, token_call("transfer(address,uint256)", {kBob, "1"})));
  EXPECT_FALSE(check_rights(clerk, token_call("approve(address,uint256)", {kBob, "1"})));
  for (const char* wrong : {"amount_max = 2.000", "amount_max =", "amount_max = 1 USD"})
    EXPECT_FALSE(parse_signer_config(section + wrong, "/s")) << wrong;
}

// Signers that do not know each other sign any nonces, from views of any age. Any one of a nonce's signatures runs.
TEST(DailyLimit, HoldsForAnyNumberOfSigners) {
  constexpr std::uint64_t kDailyMax = 1'000, kAmountMax = 150;
  const TokenLimits limits{.amount_max = kAmountMax, .daily_max = kDailyMax};
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random(seed);
    std::vector<std::uint64_t> spent_before{0};      // by nonce
    std::map<std::uint64_t, std::uint64_t> largest;  // by nonce
    for (int step = 0; step < 2'000; ++step) {
      const std::uint64_t next = spent_before.size() - 1, seen = next - std::min<std::uint64_t>(next, random() % 3);
      const std::uint64_t nonce = seen + random() % 9, amount = 1 + random() % kAmountMax;
      if (check_daily_limit(limits, {spent_before[seen], seen}, nonce, amount))
        largest[nonce] = std::max(largest[nonce], amount);
      if (random() % 40 == 0 && largest.contains(next)) spent_before.push_back(spent_before.back() + largest[next]);
    }
    ASSERT_LE(spent_before.back(), kDailyMax) << seed;
    ASSERT_GT(spent_before.back(), kDailyMax - kAmountMax) << seed;
  }
}

}  // namespace
}  // namespace hanse::signer
