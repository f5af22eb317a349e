// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/identity.hpp"

#include <gtest/gtest.h>

#include <set>

#include "base/hex.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"
#include "protocol/transactions/native_transaction.hpp"

namespace hanse {
namespace {

class NativeIdentity : public testing::Test {
 protected:
  Transaction decode(const native::TransactionData& data, std::string_view extra_data = {}) const {
    native::Transaction wire;
    wire.data = data;
    wire.extra_data = extra_data;
    auto tx = decode_stored_transaction(config_.suite, {TransactionKind::native, tars::encode(wire)}, {}).value();
    assign_identity(config_, tx);
    return tx;
  }
  std::size_t count_identities(std::span<const native::TransactionData> variants) const {
    std::set<Hash> identities;
    for (const native::TransactionData& data : variants) {
      EXPECT_EQ(decode(data).hash, decode(variants.front()).hash);
      identities.insert(decode(data).identity);
    }
    return identities.size();
  }

  GroupConfig config_{.features = Features::newest()};
};

TEST_F(NativeIdentity, DiffersBetweenVariantsOnlyWithTheFeature) {
  const std::string address(40, 'a'), prefixed = "0x" + address, input = address + "z";
  const std::vector<std::vector<native::TransactionData>> cases = {
      {{.nonce = "n", .input = as_bytes("code"), .abi = "[]"},
       {.nonce = "n", .input = as_bytes("code[]")},
       {.nonce = "nc", .input = as_bytes("ode[]")}},
      {{.nonce = "n", .to = address, .input = as_bytes("z")}, {.nonce = "n", .input = as_bytes(input)}},
      {{.nonce = "n", .to = prefixed}, {.nonce = "n0x", .to = address}},
      {{.chain_id = "cg", .nonce = "n"}, {.chain_id = "c", .group_id = "g", .nonce = "n"}},
      {{.version = 1, .nonce = "n", .input = as_bytes("0x1")},
       {.version = 1, .nonce = "n", .value = "0x1"},
       {.version = 1, .nonce = "n", .gas_price = "0x1"}},
      {{.version = 2, .nonce = "n", .max_fee = "0x1"},
       {.version = 2, .nonce = "n", .max_priority_fee = "0x1"},
       {.version = 2, .nonce = "n", .extension = as_bytes("0x1")}},
  };
  for (const auto& variants : cases) EXPECT_EQ(count_identities(variants), variants.size());
  config_.features = {};
  for (const auto& variants : cases) EXPECT_EQ(count_identities(variants), 1u);
}

TEST_F(NativeIdentity, IgnoresUnsignedFieldsExceptForTheSizeOfASeatClaim) {
  EXPECT_EQ(decode({.nonce = "n"}).identity, decode({.nonce = "n", .value = "0x1"}, "padding").identity);
  const std::string to = to_hex0x(kWorkingSealerManager);
  EXPECT_NE(decode({.nonce = "n", .to = to}).identity, decode({.nonce = "n", .to = to}, "padding").identity);
}

TEST_F(NativeIdentity, MatchesBothDocumentedFormatsAndNothingElse) {
  config_.features = {};
  const Transaction decoded = decode({.version = 1, .nonce = "n", .abi = "[]", .gas_price = "0x1"});
  const Hash v1 = Hasher(config_.suite).update(decoded.hash).update(decoded.sender).finish();
  Bytes bytes = to_bytes("hanse/tx/2");
  append(bytes, decoded.hash);
  append(bytes, decoded.sender);
  for (const std::uint32_t size : {0, 0, 1, 0, 0, 2, 0, 3, 0, 0}) append_be(bytes, size);
  for (const Hash& listed : {v1, hash_of(config_.suite, bytes)}) {
    Transaction tx = decoded;
    EXPECT_TRUE(match_identity(config_.suite, tx, listed));
    EXPECT_EQ(tx.has_identity_v2, listed != v1);
    EXPECT_FALSE(match_identity(config_.suite, tx, tx.hash));
  }
}

TEST_F(NativeIdentity, ChangesOneWindowAfterTheFeatureIsFirstEnabled) {
  config_.sealers.push_back({KeyPair::generate(config_.suite).public_key});
  ASSERT_TRUE(change_setting(config_, kIdentityV2Key, "1", 50));
  EXPECT_TRUE(decode({.block_limit = 1, .nonce = "n"}).has_identity_v2) << "the genesis has the feature";
  config_.features.bits &= ~(1ull << static_cast<int>(Feature::tx_identity_v2));
  for (const BlockNumber enabled_at : {50, 70}) {
    ASSERT_TRUE(change_setting(config_, kIdentityV2Key, "1", enabled_at));
    EXPECT_FALSE(decode({.block_limit = 1049, .nonce = "n"}).has_identity_v2);
    EXPECT_TRUE(decode({.block_limit = 1050, .nonce = "n"}).has_identity_v2);
  }
}

}  // namespace
}  // namespace hanse
