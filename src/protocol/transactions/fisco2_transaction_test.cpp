// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/fisco2_transaction.hpp"

#include <gtest/gtest.h>

#include "codec/rlp.hpp"
#include "protocol/transactions/identity.hpp"

namespace hanse {
namespace {

KeyPair key_number(Suite suite, std::uint64_t number) {
  return KeyPair::from_secret(suite, U256(number).to_be()).value();
}

Fisco2Fields call_fields() {
  static constexpr Address kContract{{0xaa}};
  return {.nonce = U256(77),
          .gas_price = U256(30),
          .gas = U256(4'300'000),
          .block_limit = 500,
          .to = kContract,
          .input = as_bytes("input"),
          .chain_id = U256(1),
          .group_id = U256(2),
          .extra_data = as_bytes("extra")};
}

Result<Transaction> decode_native(Suite suite, BytesView encoded) {
  return decode_transaction(suite, TransactionKind::native, encoded);
}

TEST(Fisco2Transaction, DecodesInBothSuitesWithoutGasOrPrice) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const KeyPair key = key_number(suite, 5);
    const Bytes encoded = sign_fisco2_transaction(key, call_fields());
    const Transaction tx = decode_native(suite, encoded).value();
    EXPECT_TRUE(is_fisco2(tx));
    EXPECT_EQ(tx.sender, address_of(suite, key.public_key));
    EXPECT_EQ(tx.hash, hash_of(suite, encoded));
    EXPECT_EQ(std::tie(tx.chain_text, tx.group_text, tx.nonce_text), std::tuple("1", "2", "77"));
    EXPECT_EQ(tx.block_limit, 500);
    EXPECT_EQ(tx.gas_limit, 0u);
    EXPECT_TRUE(tx.gas_price.is_zero());
    EXPECT_EQ(decode_native(suite == Suite::sm ? Suite::standard : Suite::sm, encoded).error().code,
              Code::invalid_signature);
  }
}

TEST(Fisco2Transaction, NoChangedByteKeepsTheSender) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const KeyPair key = key_number(suite, 5);
    const Bytes encoded = sign_fisco2_transaction(key, call_fields());
    for (std::size_t i = 0; i < encoded.size(); ++i) {
      Bytes changed = encoded;
      changed[i] ^= 1;
      const auto tx = decode_native(suite, changed);
      EXPECT_FALSE(tx && tx->sender == address_of(suite, key.public_key)) << "byte " << i;
    }
  }
}

TEST(Fisco2Transaction, HasOneHashWithAndWithoutTheLeadingZeroOfAnSm2Key) {
  std::uint64_t number = 1;
  while (key_number(Suite::sm, number).public_key.bytes[0] != 0) ++number;
  const KeyPair key = key_number(Suite::sm, number);
  const Bytes whole = sign_fisco2_transaction(key, call_fields());
  rlp::Reader in(whole);
  in.enter_list();
  Bytes items;
  for (int i = 0; in.more(); ++i) rlp::put_bytes(items, in.read_bytes().subspan(i == 10 ? 1 : 0));
  Bytes trimmed;
  rlp::put_list(trimmed, items);
  ASSERT_EQ(trimmed.size(), whole.size() - 1);
  EXPECT_EQ(decode_native(Suite::sm, trimmed).value().hash, hash_of(Suite::sm, whole));
}

TEST(Fisco2Transaction, OnlyItsOwnGroupAdmitsIt) {
  Transaction tx =
      decode_native(Suite::standard, sign_fisco2_transaction(key_number(Suite::standard, 5), call_fields())).value();
  GroupConfig config;
  config.chain_id = "1";
  config.group_id = "2";
  EXPECT_EQ(check_transaction(config, tx).error().code, Code::malformed);
  config.features.set(Feature::fisco2_rules);
  EXPECT_TRUE(check_transaction(config, tx));
  config.group_id = "1";
  EXPECT_EQ(check_transaction(config, tx).error().code, Code::wrong_group_id);
  const Hash first_identity = tx.identity;
  use_identity_v2(Suite::standard, tx);
  EXPECT_NE(tx.identity, first_identity);
}

TEST(Fisco2Transaction, ItsGroupsRejectAuthorisations) {
  const Transaction tx{.type = 4, .to = Address(), .gas_limit = 100'000, .authorizations = {Authorization()}};
  GroupConfig config;
  EXPECT_TRUE(check_transaction(config, tx));
  config.features.set(Feature::fisco2_rules);
  EXPECT_EQ(check_transaction(config, tx).error().code, Code::malformed);
}

// Released nodes accept this form, so their blocks may hold it.
TEST(Fisco2Transaction, ATarsTransactionWithALongFirstTagStaysOne) {
  const Transaction fields{.kind = TransactionKind::native, .nonce_text = "n", .block_limit = 5};
  const Bytes usual = sign_native_transaction(key_number(Suite::standard, 5), fields, "1", "2");
  ASSERT_EQ(usual[0], 0x1a);
  Bytes long_form{0xfa, 0x01};
  append(long_form, BytesView(usual).subspan(1));
  const Transaction tx = decode_native(Suite::standard, long_form).value();
  EXPECT_FALSE(is_fisco2(tx));
  EXPECT_EQ(tx.hash, decode_native(Suite::standard, usual).value().hash);
}

}  // namespace
}  // namespace hanse
