// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/dev/run_text.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"

namespace hanse::cli {
namespace {

using node::RunReport;

const Address kSender = *fixed_from_hex<20>("f39fd6e51aad88f6f4ce6ab8827279cfffb92266");
const Address kContract = *fixed_from_hex<20>("5fbdb2315678afecb367f032d93f642f64180aa3");

RunReport transaction() {
  return {.transaction = Hash{{0xab}},
          .block = 7,
          .from = kSender,
          .to = kContract,
          .selector = {0xa9, 0x05, 0x9c, 0xbb},
          .gas_used = 51'234};
}
std::string reason_of(Bytes output, std::string message = "reverted") {
  RunReport run = transaction();
  run.succeeded = false;
  run.output = std::move(output);
  run.message = std::move(message);
  const std::string text = text_of(run);
  return text.substr(text.find('\n') + 1);
}

TEST(RunText, ATransactionIsOneLine) {
  EXPECT_EQ(text_of(transaction()),
            "block 7  0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266 → 0x5FbDB2315678afecb367f032d93F642f64180aa3"
            "  0xa9059cbb  51234 gas  0xab" +
                std::string(62, '0') + "\n");
  RunReport creation = transaction();
  creation.created = std::exchange(creation.to, {});
  EXPECT_NE(text_of(creation).find(" creates 0x5FbDB2315678afecb367f032d93F642f64180aa3  51234 gas  0xab"),
            std::string::npos);
}

TEST(RunText, WhatContractsSayStaysText) {
  RunReport run = transaction();
  run.console = {"barrels: 70", "", "one\nblock 8  \x1b[2J\rtwo"};
  const std::string text = text_of(run);
  EXPECT_EQ(
      text.substr(text.find('\n')),
      "\n  console.log: barrels: 70\n  console.log: \n  console.log: one\n  console.log: block 8  \\x1b[2J\\x0dtwo\n");
}

TEST(RunText, AFailureHasItsReason) {
  EXPECT_EQ(reason_of(abi::error("no\nfunds")), "  reverted: no\\x0afunds\n");
  EXPECT_EQ(reason_of(*from_hex("4e487b71" + std::string(62, '0') + "11")),
            "  reverted: panic 0x11 (arithmetic overflow or underflow)\n");
  EXPECT_EQ(reason_of(*from_hex("cf479181" + std::string(127, '0') + "7")),
            "  reverted: custom error 0xcf479181 (0x0, 0x7)\n");
  EXPECT_EQ(reason_of(*from_hex("4cfa3fcd")), "  reverted: custom error 0x4cfa3fcd\n");
  EXPECT_EQ(reason_of(*from_hex("4cfa3fcd00")), "  reverted: custom error 0x4cfa3fcd (…)\n");
  EXPECT_EQ(reason_of({}), "  reverted without a reason\n");
  EXPECT_EQ(reason_of({}, "out of gas"), "  failed: out of gas\n");
}

}  // namespace
}  // namespace hanse::cli
