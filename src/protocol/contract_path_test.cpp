// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/contract_path.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse {
namespace {

TEST(ContractPath, HasOneCanonicalForm) {
  const std::pair<std::string, std::string> cases[] = {
      {"token", "/apps/token"},         {"/token", "/apps/token"},
      {"/apps//token/", "/apps/token"}, {"/usr/bin/a-1", "/apps/usr/bin/a-1"},
      {"/tables/t", "/tables/t"},       {"tables/t", "/apps/tables/t"},
      {"/sys/bfs", "/sys/bfs"},         {"/sys/account", "/sys/account_manager"},
      {"a/b/c/d/e", "/apps/a/b/c/d/e"},
  };
  for (const auto& [text, canonical] : cases) {
    EXPECT_EQ(canonical_contract_path(text), canonical);
    EXPECT_EQ(canonical_contract_path(canonical), canonical);
  }
}

TEST(ContractPath, ExcludesAddressesAndWhatBfsForbids) {
  const std::string cases[] = {
      "", "/", "0x12", "/a b", "/a/../b", "a/b/c/d/e/f", std::string(40, 'a'), std::string(123, 'z')};
  for (const std::string& text : cases) EXPECT_EQ(canonical_contract_path(text), std::nullopt) << text;
  EXPECT_TRUE(canonical_contract_path(std::string(122, 'z')));
}

TEST(ContractPath, DeterminesTheAddress) {
  EXPECT_EQ(to_hex(contract_address_of_path(Suite::sm, "/apps/token")), "43766b05b056704c92236341ba7c49be65ac8228");
  EXPECT_EQ(contract_address_of_path(Suite::standard, "/sys/bfs"), built_in(0x100e));
}

TEST(LiquidDeployment, IsExactlyAModuleAndItsArguments) {
  const Bytes input = from_hex("100061736d080102").value();
  const LiquidDeployment deployment = decode_liquid_deployment(input).value_or(LiquidDeployment());
  EXPECT_EQ(to_hex(deployment.arguments), "0102");
  EXPECT_EQ(encode_liquid_deployment(deployment), input);
  for (const char* hex : {"", "100061736d", "100061736d0801", "100061736d0000", "100061736e00", "11000061736d00"})
    EXPECT_FALSE(decode_liquid_deployment(from_hex(hex).value())) << hex;
}

}  // namespace
}  // namespace hanse
