// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/replay_protection.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>

#include "base/hex.hpp"
#include "protocol/transactions/native_transaction.hpp"

namespace hanse {
namespace {

const GroupConfig kGroup{.features = Features::newest()};
constexpr std::string_view kRecipient = "0x00112233445566778899aabbccddeeff00112233";

Result<void> admit(const native::TransactionData& data, const GroupConfig& config = kGroup) {
  native::Transaction wire;
  wire.data = data;
  const auto tx = TRY(decode_stored_transaction(config.suite, {TransactionKind::native, tars::encode(wire)}, {}));
  TRY(check_transaction(config, tx));
  return check_client_transaction(config, tx);
}

// Returns the transaction whose signed bytes, from the nonce on, are `text` with fields of these sizes. The gas limit
// follows the first six.
using Sizes = std::array<std::size_t, 8>;
std::optional<native::TransactionData> cut(native::TransactionData data, std::string_view text, const Sizes& sizes) {
  std::array<std::string_view, 8> fields;
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    const std::size_t gas_size = i == 5 ? sizeof(data.gas_limit) : 0;
    if (sizes[i] > text.size() || text.size() - sizes[i] < gas_size) return std::nullopt;
    fields[i] = text.substr(0, sizes[i]);
    if (gas_size != 0) data.gas_limit = read_be<std::int64_t>(as_bytes(text.substr(sizes[i])).data());
    text.remove_prefix(sizes[i] + gas_size);
  }
  data.nonce = fields[0];
  data.to = fields[1];
  data.input = as_bytes(fields[2]);
  data.abi = fields[3];
  data.value = fields[4];
  data.gas_price = fields[5];
  data.max_fee = fields[6];
  data.max_priority_fee = fields[7];
  data.extension = as_bytes(text);
  return data;
}

TEST(ReplayProtection, WhatWeSignHasOneReading) {
  const KeyPair key = KeyPair::generate(Suite::standard);
  GroupConfig without_sdk_rules = kGroup;
  without_sdk_rules.features.bits &= ~(1ULL << std::to_underlying(Feature::payment_ids));
  std::mt19937_64 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp,bugprone-random-generator-seed)
  std::size_t parsed_variants = 0;
  for (int round = 0; round < 200; ++round) {
    Transaction tx{.kind = TransactionKind::native, .type = 2, .nonce_text = std::string(32, 'a')};
    if (random() % 4 != 0) tx.to = fixed_from_hex<Address::kSize>(kRecipient).value();
    constexpr std::array<std::string_view, 4> kInputs{"", "memo", "pay 0x12", "\x60\x80\x01"};
    tx.input = to_bytes(kInputs.at(random() % kInputs.size()));
    if (!tx.to && random() % 2 == 0) tx.abi = "[]";
    tx.value = U256(random() % 2 * 1000);
    tx.gas_price = U256(random() % 2 * 7);
    tx.gas_limit = random() % 2 * 100'000;
    const Bytes encoded = sign_native_transaction(key, tx, kGroup.chain_id, kGroup.group_id);
    const native::TransactionData data = tars::decode<native::Transaction>(encoded).value().data;
    ASSERT_TRUE(admit(data));

    const Bytes signed_bytes = parse_native_transaction(encoded).value().signed_bytes;
    const std::string_view text = as_text(signed_bytes).substr(as_text(signed_bytes).find(data.nonce));
    const Sizes sizes{data.nonce.size(), data.to.size(),    data.input.size(),
                      data.abi.size(),   data.value.size(), data.gas_price.size()};
    for (int i = 0; i < 500; ++i) {
      Sizes moved = sizes;
      for (std::uint64_t moves = 1 + (random() % 2); moves > 0; --moves) {
        std::size_t& from = moved.at(random() % 6);
        const std::size_t count = random() % 2 == 0 ? from : random() % (from + 1);
        from -= count;
        moved.at(random() % 6) += count;
      }
      if (random() % 8 == 0) moved.at(random() % moved.size()) += random() % 30;
      const auto variant = cut(data, text, moved);
      if (!variant || moved == sizes) continue;
      ASSERT_EQ(native_transaction_hash(key.suite, *variant), native_transaction_hash(key.suite, data));
      native::Transaction wire;
      wire.data = *variant;
      parsed_variants += parse_native_transaction(tars::encode(wire)).has_value() ? 1 : 0;
      ASSERT_FALSE(admit(*variant, without_sdk_rules)) << "round " << round << ", variant " << i;
    }
  }
  EXPECT_GT(parsed_variants, 1000U);
}

TEST(ReplayProtection, AnSdkTransactionCannotLoseItsValue) {
  struct Case {
    std::string_view input, value, gas_price, max_fee;
    bool is_admitted;
  };
  constexpr std::array kCases{
      Case{"\x01", "0x3e8", "0x7", "", true}, Case{"\x01", "", "0x7", "", true},
      Case{"\x01", "", "", "", true},         Case{"\x01", "0x0", "", "", true},
      Case{"\x01", "0x3e8", "", "0x7", true}, Case{"memo 0x12", "0x0", "0x0", "", true},
      Case{"\x01", "0x3e8", "", "", false},   Case{"\x01", "", "0x3e8", "0x7", false},
      Case{"a0x3e8", "", "0x7", "", false},   Case{"a0x3e8", "0x7", "", "", false},
      Case{"a0x3e80x7", "", "", "", false},   Case{"a0x3e8", "", "", "0x7", false},
  };
  for (const Case& one : kCases) {
    const native::TransactionData data{.version = 1,
                                       .chain_id = kGroup.chain_id,
                                       .group_id = kGroup.group_id,
                                       .nonce = "1",
                                       .to = kRecipient,
                                       .input = as_bytes(one.input),
                                       .value = one.value,
                                       .gas_price = one.gas_price,
                                       .max_fee = one.max_fee};
    EXPECT_EQ(admit(data).has_value(), one.is_admitted) << one.input << '|' << one.value << '|' << one.gas_price;
  }
}

TEST(ReplayProtection, OnlyKeylessDeploymentsMayOmitTheChainId) {
  Transaction tx{.kind = TransactionKind::web3};
  EXPECT_EQ(check_client_transaction(kGroup, tx).error().code, Code::wrong_chain_id);
  tx.sender = fixed_from_hex<Address::kSize>("0x05f32B3cC3888453ff71B01135B34FF8e41263F2").value();
  EXPECT_TRUE(check_client_transaction(kGroup, tx));
  tx.nonce = 1;  // The key of this deployer is known.
  EXPECT_FALSE(check_client_transaction(kGroup, tx));
  tx.chain_id = kGroup.web3_chain_id;
  EXPECT_TRUE(check_client_transaction(kGroup, tx));
}

}  // namespace
}  // namespace hanse
