// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/identity.hpp"
#include "scheduling/txpool/txpool_fixture.hpp"

namespace hanse::txpool {
namespace {

constexpr std::uint64_t kSharedHash = 77;

// Variants share only their hash.
TxSummary variant(std::uint64_t id, BlockNumber block_limit = 100) {
  TxSummary tx = native(id, 10 + id, block_limit);
  tx.hash_key = hash_at(kSharedHash);
  return tx;
}

TEST_F(TxPoolTest, OnlyOneVariantWaits) {
  EXPECT_EQ(client(variant(1)), std::nullopt);
  EXPECT_EQ(gossip(variant(2)), Code::nonce_used);
  pool().expire(now_ + limits_.expiry_ms);
  EXPECT_EQ(gossip(variant(2)), std::nullopt);
}

TEST_F(TxPoolTest, AVariantIsNotSealedWhileAnotherIsProposed) {
  client(variant(1));
  pool().proposed(hash_at(50), hashes({2}));
  asked(variant(2));
  EXPECT_TRUE(seal().empty());
  EXPECT_TRUE(pool().may_run(1, hashes({2})));
  EXPECT_FALSE(pool().may_run(1, hashes({1, 2})));
  pool().dropped(hash_at(50));
  EXPECT_EQ(seal(), hashes({1}));
}

TEST_F(TxPoolTest, ADecidedVariantExcludesTheOthers) {
  client(variant(1));
  EXPECT_EQ(decide(50, hashes({2}), {}, hashes({12, kSharedHash})), (Refused{{hash_at(1), Code::nonce_used}}));
  pool().proposed(hash_at(51), hashes({3}));
  EXPECT_EQ(asked(variant(3)), Code::nonce_used);
  EXPECT_FALSE(pool().may_run(2, hashes({3})));
}

TEST_F(TxPoolTest, EnablingIdentityV2KeepsWaitingTransactionsAndRejectsStaleIdentities) {
  decide(50, {});
  EXPECT_EQ(client(native(1, 11, 101)), std::nullopt);
  EXPECT_EQ(client(native(2, 12, 102)), Code::block_limit_failed);
  config_.features.set(Feature::tx_identity_v2);
  config_.settings = {{std::string(kIdentityV2Key), "1", 2}};
  EXPECT_TRUE(pool().set_config(config_).empty());
  decide(51, {});
  pool().proposed(hash_at(52), hashes({2}));
  EXPECT_EQ(asked(native(2, 12, 102)), Code::block_limit_failed);
  EXPECT_FALSE(pool().may_run(3, hashes({2})));
  EXPECT_EQ(client(variant(3, 102)), std::nullopt);
  EXPECT_EQ(seal(), hashes({1, 3}));
}

}  // namespace
}  // namespace hanse::txpool
