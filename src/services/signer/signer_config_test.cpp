// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/signer_config.hpp"

#include <gtest/gtest.h>

namespace hanse::signer {
namespace {

const Address kAccount{{1}}, kToken{{2}};
const Caller kPayments{"payments", Hash{{9}}, {kAccount}, {kToken}, 100};

TEST(SignerConfig, ReadsWhatItWroteAlsoAsWindowsSavesIt) {
  std::string saved = "\xef\xbb\xbf[signer]\r\nport = 1\r\n";
  for (const char c : section_of(kPayments)) saved += c == '\n' ? "\r\n" : std::string{c};
  const SignerConfig config = parse_signer_config(saved, "/s").value();
  EXPECT_EQ(config.port, 1);
  EXPECT_EQ(section_of(config.callers.at(0)), section_of(kPayments));
}

TEST(SignerConfig, AMisspeltLimitIsNoMissingOne) {
  EXPECT_TRUE(parse_signer_config(section_of(kPayments) + "too = 0x00\n", "/s").error().text.contains("too"));
}

TEST(SignerConfig, ACallerHasOnlyItsRights) {
  EXPECT_TRUE(check_rights(kPayments, {.sender = kAccount, .to = kToken, .value = 100}));
  EXPECT_FALSE(check_rights(kPayments, {.sender = kAccount, .to = kToken, .value = 101}));
  EXPECT_FALSE(check_rights(kPayments, {.sender = kToken, .to = kToken}));
  EXPECT_FALSE(check_rights(kPayments, {.sender = kAccount, .to = kAccount}));
  EXPECT_FALSE(check_rights(kPayments, {.sender = kAccount})) << "a deployment could call anybody";
  EXPECT_FALSE(check_rights(kPayments, {.sender = kAccount, .to = kToken, .gas_limit = 21'000, .gas_price = 1}));
  EXPECT_FALSE(check_rights(kPayments, {.kind = TransactionKind::native, .sender = kAccount, .to = kToken}));
  EXPECT_TRUE(check_rights({.accounts = {kAccount}, .is_unlimited = true},
                           {.kind = TransactionKind::native, .sender = kAccount, .value = 7}));
  EXPECT_FALSE(check_rights({.is_unlimited = true}, {.sender = kAccount}));
  EXPECT_TRUE(check_rights({.accounts = {kAccount}}, {.sender = kAccount}));
}

}  // namespace
}  // namespace hanse::signer
