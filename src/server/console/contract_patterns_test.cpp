// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/contract_patterns.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::console {
namespace {

std::string clone_target_of(const std::string& code) {
  const auto target = clone_target_in(from_hex(code).value());
  return target ? to_hex(*target) : "";
}

Bytes abi_words(std::initializer_list<std::uint64_t> numbers) {
  Bytes words;
  for (const std::uint64_t number : numbers) append(words, U256(number).to_be());
  return words;
}

TEST(ContractPatterns, FindsTheTargetOfEachKindOfClone) {
  const std::string target(40, 'b'), erc1167 = "363d3d373d3d3d363d73" + target + "5af43d82803e903d91602b57fd5bf3";
  EXPECT_EQ(clone_target_of(erc1167), target);
  EXPECT_EQ(clone_target_of(erc1167 + "1234"), target);
  EXPECT_EQ(clone_target_of("3d3d3d3d363d3d37363d73" + target + "5af43d3d93803e602a57fd5bf3"), target);
  EXPECT_EQ(clone_target_of("365f5f375f5f365f73" + target + "5af43d5f5f3e5f3d91602a57fd5bf3"), target);
  EXPECT_EQ(clone_target_of("363d3d373d3d3d363d6f" + target.substr(8) + "5af4"), "00000000" + target.substr(8));
}

TEST(ContractPatterns, OtherCodeIsNoClone) {
  const std::string start = "363d3d373d3d3d363d73" + std::string(40, 'b');
  for (const std::string& code : {std::string(), start, start + "5a", start + "5af1", "00" + start + "5af4"})
    EXPECT_EQ(clone_target_of(code), "") << code;
}

TEST(ContractPatterns, CountsTheFailuresThatAReceiptReportsInEitherSuite) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const auto hash = [&](std::string_view signature) { return hash_of(suite, as_bytes(signature)); };
    const Hash operation = hash("UserOperationEvent(bytes32,address,address,uint256,bool,uint256,uint256)");
    Receipt receipt;
    receipt.logs = {{Address(), {operation}, abi_words({0, 1, 5, 5})},
                    {Address(), {operation}, abi_words({1, 0, 5, 5})},
                    {Address(), {hash("ExecutionSuccess(bytes32,uint256)")}, {}},
                    {Address(), {hash("ExecutionFailure(bytes32,uint256)")}, {}}};
    receipt.output = abi_words({32, 2, 64, 160, 1, 64, 0, 0, 64, 0});
    EXPECT_EQ(count_reported_failures(suite, {}, receipt), 2u);
    EXPECT_EQ(count_reported_failures(suite, hash("aggregate3((address,bool,bytes)[])"), receipt), 3u);
  }
}

}  // namespace
}  // namespace hanse::console
