// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/txpool_fixture.hpp"

namespace hanse::txpool {
namespace {

using PoolFunds = TxPoolTest;

TxSummary paying(TxSummary tx, std::uint64_t value, std::uint64_t balance = 100) {
  tx.sender = address_at(7);
  tx.value = value;
  tx.balance = balance;
  return tx;
}

TEST_F(PoolFunds, RejectsAnOverdraftAndQueuesLaterNonces) {
  ASSERT_EQ(client(paying(web3(1, 7, 0), 60)), std::nullopt);
  EXPECT_EQ(client(paying(web3(2, 7, 1), 41)), Code::insufficient_funds);
  EXPECT_EQ(gossip(paying(web3(2, 7, 1), 41)), Code::insufficient_funds);
  EXPECT_EQ(client(paying(native(3, 3), 41)), Code::insufficient_funds);
  EXPECT_EQ(client(paying(web3(4, 7, 2), 40)), std::nullopt);
  EXPECT_EQ(seal(), hashes({1}));
}

TEST_F(PoolFunds, AnEarlierNonceHasFirstClaimOnTheBalance) {
  ASSERT_EQ(client(paying(web3(1, 7, 1), 60)), std::nullopt);
  ASSERT_EQ(client(paying(web3(2, 7, 2), 1)), std::nullopt);
  EXPECT_EQ(client(paying(web3(3, 7, 0), 60)), std::nullopt);
  EXPECT_EQ(pool().take_outbid(), (Refused{{hash_at(1), Code::insufficient_funds}}));
  EXPECT_EQ(pool().waiting({}).queued, hashes({2}));
}

TEST_F(PoolFunds, ReleasesTheFundsOfReplacedAndExpiredTransactions) {
  ASSERT_EQ(client(paying(web3(1, 7, 0), 100)), std::nullopt);
  EXPECT_EQ(client(paying(web3(2, 7, 0), 100)), std::nullopt);
  pool().expire(now_ + limits_.expiry_ms);
  EXPECT_EQ(client(paying(native(3, 3), 100)), std::nullopt);
}

TEST_F(PoolFunds, EvictsWhatALowerBalanceDoesNotCover) {
  ASSERT_EQ(client(paying(web3(1, 7, 1), 30)), std::nullopt);
  ASSERT_EQ(client(paying(web3(2, 7, 0), 30)), std::nullopt);
  decide(50, {});
  EXPECT_EQ(pool().invalidate({.balances = {{address_at(7), U256(59)}}}),
            (Refused{{hash_at(1), Code::insufficient_funds}}));
  EXPECT_EQ(client(paying(web3(1, 7, 1), 30)), Code::insufficient_funds) << "its balance was read before the block";
}

TEST_F(PoolFunds, KeepsWhatALiveProposalLists) {
  ASSERT_EQ(client(paying(web3(1, 7, 0), 30)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1}));
  EXPECT_EQ(pool().invalidate({.balances = {{address_at(7), U256()}}}), Refused());
}

TEST_F(PoolFunds, ANewPriceEvictsUnderpricedAndUnaffordableTransactions) {
  TxSummary vote = native(5, 5);
  vote.is_fee_exempt = true;
  ASSERT_EQ(client(offering(web3(1, 8, 0), 9, 1)), std::nullopt);
  ASSERT_EQ(client(paying(offering(web3(2, 7, 0), 2, 2), 0, 50'000)), std::nullopt);
  ASSERT_EQ(client(paying(offering(web3(3, 7, 1), 2, 2), 0, 50'000)), std::nullopt);
  ASSERT_EQ(client(native(4, 4)), std::nullopt);
  ASSERT_EQ(client(vote), std::nullopt);
  config_.gas_price = 2;
  EXPECT_EQ(pool().set_config(config_), (Refused{{hash_at(1), Code::underpriced},
                                                 {hash_at(4), Code::insufficient_funds},
                                                 {hash_at(3), Code::insufficient_funds}}));
  EXPECT_EQ(seal(), hashes({2, 5}));
  EXPECT_EQ(gossip(offering(web3(1, 8, 0), 9, 1)), Code::underpriced);
}

TEST_F(PoolFunds, EvictsAllTransactionsOfAFrozenSender) {
  ASSERT_EQ(client(web3(1, 7, 5)), std::nullopt);
  ASSERT_EQ(gossip(paying(native(2, 2), 0)), std::nullopt);
  ASSERT_EQ(client(web3(3, 8, 0)), std::nullopt);
  EXPECT_EQ(pool().invalidate({.blocked = {{address_at(7), Code::sender_frozen}}}),
            (Refused{{hash_at(1), Code::sender_frozen}}));
  EXPECT_EQ(seal(), hashes({3}));
}

TEST_F(PoolFunds, DoesNotSealASkippedTransactionAgain) {
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  ASSERT_EQ(client(web3(2, 7, 1)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1, 2}));
  decide(50, {}, {}, {}, hashes({1, 2}));
  const Refused invalid{{hash_at(1), Code::insufficient_funds}};
  EXPECT_EQ(pool().invalidate({.invalid = invalid}), invalid);
  EXPECT_TRUE(seal().empty());
  EXPECT_EQ(client(web3(1, 7, 0)), std::nullopt);
  EXPECT_EQ(seal(), hashes({1, 2}));
}

}  // namespace
}  // namespace hanse::txpool
