// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/txpool_fixture.hpp"

namespace hanse::txpool {
namespace {

// ---- admission ----

TEST_F(TxPoolTest, AdmitsOnceAndKnowsWhatItHolds) {
  EXPECT_EQ(client(web3(1, 7, 0)), std::nullopt);
  EXPECT_EQ(client(web3(1, 7, 0)), Code::already_in_pool);
  EXPECT_TRUE(pool().holds(hash_at(1)));
  EXPECT_TRUE(pool().waits(hash_at(1)));
  EXPECT_EQ(pool().find(hash_at(1))->sender, address_at(7));
  EXPECT_EQ(pool().missing(hashes({1, 2})), hashes({2}));
  EXPECT_EQ(pool().size(), 1u);
  EXPECT_EQ(pool().bytes(), 100u);
}

TEST_F(TxPoolTest, RefusesWhatIsInTheChain) {
  TxSummary old = web3(1, 7, 0);
  old.in_ledger = true;
  EXPECT_EQ(client(old), Code::already_in_chain);
  ASSERT_EQ(client(web3(2, 8, 0)), std::nullopt);
  decide(50, hashes({2}), {{address_at(8), 1}});
  EXPECT_EQ(client(web3(2, 8, 0)), Code::already_in_chain);
}

TEST_F(TxPoolTest, RefusesWhatWasRunBeforeItStarted) {
  head_ = 9;
  recent_ = {{8, hashes({1}), {}}, {9, {}, hashes({77})}};
  EXPECT_EQ(client(web3(1, 7, 0)), Code::already_in_chain);
  EXPECT_EQ(client(native(2, 77)), Code::nonce_used);
}

TEST_F(TxPoolTest, RefusesWeb3NoncesThatAreUsedOrWait) {
  EXPECT_EQ(client(web3(1, 7, 4, 5)), Code::nonce_used);
  EXPECT_EQ(client(offering(web3(2, 7, 5, 5), 10, 10)), std::nullopt);
  EXPECT_EQ(client(web3(3, 7, 5, 5)), Code::already_accepted);
}

// ---- one takes the place of another ----

TEST_F(TxPoolTest, ATenthMoreOfBothOffersTakesThePlace) {
  ASSERT_EQ(client(offering(web3(1, 7, 0), 100, 50)), std::nullopt);
  EXPECT_EQ(client(offering(web3(2, 7, 0), 109, 55)), Code::already_accepted);
  EXPECT_EQ(client(offering(web3(2, 7, 0), 110, 54)), Code::already_accepted);
  EXPECT_TRUE(pool().take_outbid().empty());
  EXPECT_EQ(client(offering(web3(2, 7, 0), 110, 55)), std::nullopt);
  EXPECT_EQ(pool().take_outbid(), (Refused{{hash_at(1), Code::nonce_used}}));
  EXPECT_EQ(pool().take_released().back(), hash_at(1));
  EXPECT_EQ(seal(), hashes({2}));
  EXPECT_EQ(pool().size(), 1u);
  EXPECT_EQ(pool().bytes(), 100u);
  EXPECT_EQ(client(offering(web3(1, 7, 0), 100, 50)), Code::replaced);
}

// Gas is free: a tenth more than nothing is nothing.
TEST_F(TxPoolTest, WhereNothingWasOfferedNothingTakesThePlace) {
  ASSERT_EQ(client(web3(1, 7, 3, 3)), std::nullopt);
  EXPECT_EQ(client(web3(2, 7, 3, 3)), std::nullopt);
  EXPECT_EQ(pool().take_outbid(), (Refused{{hash_at(1), Code::nonce_used}}));
  EXPECT_EQ(seal(), hashes({2}));
  EXPECT_EQ(client(offering(web3(3, 7, 3, 3), 1, 0)), std::nullopt);  // a wallet that leaves the tip alone
  EXPECT_EQ(client(web3(4, 7, 3, 3)), Code::already_accepted);
  EXPECT_EQ(client(offering(web3(5, 7, 3, 3), 1, 0)), std::nullopt) << "a tenth more, rounded down";
  EXPECT_EQ(seal(), hashes({5}));
}

TEST_F(TxPoolTest, WhatALiveProposalListsKeepsItsPlace) {
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1}));
  EXPECT_EQ(client(offering(web3(2, 7, 0), 9, 9)), Code::already_accepted);
  pool().dropped(hash_at(50));
  EXPECT_EQ(client(offering(web3(2, 7, 0), 9, 9)), std::nullopt);
  EXPECT_EQ(seal(), hashes({2}));
}

TEST_F(TxPoolTest, AProposalMayListTheOneThatWasOutbid) {
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  ASSERT_EQ(client(offering(web3(2, 7, 0), 9, 9)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1}));
  EXPECT_EQ(pool().missing(hashes({1})), hashes({1}));
  EXPECT_EQ(asked(web3(1, 7, 0)), Code::replaced);
  EXPECT_TRUE(pool().holds(hash_at(1)));
  EXPECT_TRUE(seal().empty());
  EXPECT_EQ(decide(50, hashes({1}), {{address_at(7), 1}}), (Refused{{hash_at(2), Code::nonce_used}}));
  EXPECT_EQ(pool().size(), 0u);
}

TEST_F(TxPoolTest, AFullPoolStillTakesADearerOne) {
  limits_.count_max = limits_.per_sender_max = 1;
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  EXPECT_EQ(client(web3(2, 7, 1)), Code::pool_full);
  EXPECT_EQ(client(offering(web3(3, 7, 0), 1, 1)), std::nullopt);
}

TEST_F(TxPoolTest, RefusesNativeNoncesThatAreUsedOrWait) {
  TxSummary used = native(1, 70);
  used.nonce_in_ledger = true;
  EXPECT_EQ(client(used), Code::nonce_used);
  EXPECT_EQ(client(native(2, 71)), std::nullopt);
  EXPECT_EQ(client(native(3, 71)), Code::nonce_used);
}

TEST_F(TxPoolTest, ForgetsNativeNoncesAfterTheSpan) {
  config_.block_limit_span = 3;
  ASSERT_EQ(client(native(1, 70, 3)), std::nullopt);
  decide(50, hashes({1}), {}, hashes({70}));
  decide(51, {});
  decide(52, {});
  EXPECT_EQ(client(native(2, 70, 5)), Code::nonce_used);   // block 4 looks back on 1, 2, 3
  decide(53, {});
  EXPECT_EQ(client(native(2, 70, 5)), std::nullopt);
}

TEST_F(TxPoolTest, KeepsTheBlockLimitWindow) {
  head_ = 10;
  EXPECT_EQ(client(native(1, 1, 10)), Code::block_limit_failed);
  EXPECT_EQ(client(native(2, 2, 11)), std::nullopt);
  EXPECT_EQ(client(native(3, 3, 110)), std::nullopt);
  EXPECT_EQ(client(native(4, 4, 111)), Code::block_limit_failed);
  EXPECT_EQ(client(native(5, 5, std::numeric_limits<BlockNumber>::max())), Code::block_limit_failed);
  EXPECT_EQ(client(native(6, 6, std::numeric_limits<BlockNumber>::min())), Code::block_limit_failed);
}

TEST_F(TxPoolTest, RefusesSendersThatCannotPayOrAreContracts) {
  TxSummary poor = web3(1, 7, 0);
  poor.balance_too_low = true;
  EXPECT_EQ(client(poor), Code::insufficient_funds);
  TxSummary contract = web3(2, 8, 0);
  contract.sender_is_contract = true;
  EXPECT_EQ(client(contract), Code::sender_is_contract);
  EXPECT_EQ(pool().size(), 0u);
}

TEST_F(TxPoolTest, GivesTheFirstReasonInTheOrderOfTheReference) {
  limits_.count_max = 0;
  TxSummary tx = native(1, 1, 0);
  tx.in_ledger = tx.nonce_in_ledger = tx.balance_too_low = true;
  EXPECT_EQ(client(tx), Code::already_in_chain);
  tx.in_ledger = false;
  EXPECT_EQ(client(tx), Code::nonce_used);
  tx.nonce_in_ledger = false;
  EXPECT_EQ(client(tx), Code::block_limit_failed);
  tx.block_limit = 1;
  EXPECT_EQ(client(tx), Code::insufficient_funds);
  tx.balance_too_low = false;
  EXPECT_EQ(client(tx), Code::pool_full);
}

TEST_F(TxPoolTest, IsFullByCountAndByBytes) {
  limits_.count_max = 2;
  EXPECT_EQ(client(web3(1, 7, 0)), std::nullopt);
  EXPECT_EQ(client(native(2, 1)), std::nullopt);
  EXPECT_EQ(client(native(3, 2)), Code::pool_full);
  EXPECT_EQ(gossip(native(3, 2)), std::nullopt);                // a peer took it and will propose it
  EXPECT_EQ(gossip(native(4, 4)), std::nullopt);
  EXPECT_EQ(gossip(native(5, 5)), Code::pool_full);
  limits_ = {.bytes_max = 250};
  pool_.reset();
  EXPECT_EQ(client(native(1, 1)), std::nullopt);
  EXPECT_EQ(client(native(2, 2)), std::nullopt);
  EXPECT_EQ(client(native(3, 3)), Code::pool_full);
}

TxSummary sized(TxSummary tx, std::uint32_t size) {
  tx.size = size;
  return tx;
}

// Five requests closed a pool for ten minutes.
TEST_F(TxPoolTest, WhatCannotRunTakesAQuarterOfTheBytes) {
  limits_.bytes_max = 1'700;
  EXPECT_EQ(client(sized(web3(1, 1, 1), 400)), std::nullopt);
  for (std::uint8_t sender = 2; sender <= 5; ++sender) EXPECT_EQ(client(sized(web3(sender, sender, 1), 400)), Code::pool_full);
  EXPECT_EQ(client(sized(web3(6, 6, 1), 10)), std::nullopt);
  EXPECT_EQ(client(offering(sized(web3(7, 6, 1), 400), 9, 9)), Code::pool_full);   // in the place of the small one
  EXPECT_EQ(client(sized(web3(8, 7, 0), 1'200)), std::nullopt);
}

TEST_F(TxPoolTest, WhatCannotRunTakesAQuarterOfThePlaces) {
  limits_.count_max = 8;
  EXPECT_EQ(client(web3(1, 1, 1)), std::nullopt);
  EXPECT_EQ(client(web3(2, 1, 2)), std::nullopt);
  EXPECT_EQ(client(web3(3, 2, 1)), Code::pool_full);
  EXPECT_EQ(gossip(web3(3, 2, 1)), Code::pool_full);
  EXPECT_EQ(client(web3(4, 1, 0)), std::nullopt);              // now the first two can run
  EXPECT_EQ(pool().queued(), 0u);
  EXPECT_EQ(client(web3(3, 2, 1)), std::nullopt);
}

TEST_F(TxPoolTest, TakesABurstThatArrivesOutOfOrder) {
  limits_.count_max = 40;
  for (std::uint64_t nonce = 0; nonce < 40; ++nonce) EXPECT_EQ(client(web3(1 + nonce, 7, nonce ^ 7)), std::nullopt) << nonce;
  EXPECT_EQ(seal().size(), 40u);
}

TEST_F(TxPoolTest, BoundsWhatOneSenderMayHaveWaiting) {
  limits_.per_sender_max = 2;
  limits_.nonce_gap_max = 5;
  EXPECT_EQ(client(web3(1, 7, 16, 10)), Code::nonce_too_high);
  EXPECT_EQ(client(web3(2, 7, 14, 10)), std::nullopt);
  EXPECT_EQ(client(web3(3, 7, 10, 10)), std::nullopt);
  EXPECT_EQ(client(web3(4, 7, 15, 10)), Code::pool_full);
  EXPECT_EQ(client(web3(6, 7, 11, 10)), std::nullopt) << "it fills a gap";
  EXPECT_EQ(client(web3(7, 9, 15, 10)), std::nullopt);
  EXPECT_EQ(client(web3(5, 8, 0)), std::nullopt);
}

TEST_F(TxPoolTest, KeepsTheHighestAccountNonceItWasTold) {
  ASSERT_EQ(client(web3(1, 7, 9, 5)), std::nullopt);
  decide(50, {}, {{address_at(7), 8}});
  EXPECT_EQ(client(web3(2, 7, 6, 5)), Code::nonce_used);     // the ledger read was late
  EXPECT_EQ(client(web3(3, 7, 8, 5)), std::nullopt);
  EXPECT_EQ(seal(), hashes({3, 1}));
}

TEST_F(TxPoolTest, TellsWhatCouldBeSealedFromWhatMustWait) {
  ASSERT_EQ(client(web3(1, 7, 6, 4)), std::nullopt);
  ASSERT_EQ(client(web3(2, 7, 4, 4)), std::nullopt);
  ASSERT_EQ(client(native(3, 3)), std::nullopt);
  pool().proposed(hash_at(50), hashes({2}));
  EXPECT_EQ(pool().waiting({}).pending, hashes({2, 3}));
  EXPECT_EQ(pool().waiting({}).queued, hashes({1}));
  EXPECT_EQ(pool().waiting(address_at(7)).pending, hashes({2}));
  EXPECT_TRUE(pool().waiting(address_at(8)).pending.empty());
}

// ---- sealing ----

// Found on a real chain: the ledger was read at block 4, block 5 raised the nonce, and the pool had nothing of the sender.
TEST_F(TxPoolTest, AnAccountNonceThatWasReadBeforeTheLastBlocksHidesNothing) {
  decide(1, hashes({10}), {{address_at(1), 5}});
  EXPECT_EQ(gossip(web3(11, 1, 5, 4)), std::nullopt);
  EXPECT_EQ(seal(), hashes({11}));
  EXPECT_EQ(gossip(web3(12, 1, 4, 4)), Code::nonce_used);
}

TEST_F(TxPoolTest, ARepeatedTransactionBringsTheAccountNonceUpToDate) {
  EXPECT_EQ(gossip(web3(11, 1, 5, 4)), std::nullopt);
  EXPECT_TRUE(seal().empty());
  EXPECT_EQ(gossip(web3(11, 1, 5, 5)), Code::already_in_pool);
  EXPECT_EQ(seal(), hashes({11}));
}

TEST_F(TxPoolTest, SealsInOrderOfArrival) {
  ASSERT_EQ(client(native(3, 1)), std::nullopt);
  ASSERT_EQ(gossip(web3(1, 7, 0)), std::nullopt);
  ASSERT_EQ(client(native(2, 2)), std::nullopt);
  EXPECT_EQ(seal(), hashes({3, 1, 2}));
  EXPECT_EQ(seal(2), hashes({3, 1}));
  EXPECT_TRUE(pool().can_seal(1, 3));
  EXPECT_FALSE(pool().can_seal(1, 4));
}

TEST_F(TxPoolTest, SealsTheNoncesOfASenderWithoutAGap) {
  ASSERT_EQ(client(web3(12, 7, 12, 10)), std::nullopt);
  ASSERT_EQ(client(web3(20, 8, 0)), std::nullopt);
  EXPECT_EQ(seal(), hashes({20}));
  ASSERT_EQ(client(web3(10, 7, 10, 10)), std::nullopt);
  EXPECT_EQ(seal(), hashes({20, 10}));
  ASSERT_EQ(client(web3(11, 7, 11, 10)), std::nullopt);
  EXPECT_EQ(seal(), hashes({20, 10, 11, 12}));
}

TEST_F(TxPoolTest, ATransactionThatFollowsAnotherKeepsItsOwnPlaceInTheOrder) {
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  ASSERT_EQ(client(native(2, 1)), std::nullopt);
  ASSERT_EQ(client(web3(3, 7, 1)), std::nullopt);
  ASSERT_EQ(client(native(4, 2)), std::nullopt);
  EXPECT_EQ(seal(), hashes({1, 2, 3, 4}));
}

TEST_F(TxPoolTest, StopsAtTheGasLimitButAlwaysSealsOne) {
  for (std::uint8_t id = 1; id <= 3; ++id) ASSERT_EQ(client(web3(id, id, 0)), std::nullopt);
  EXPECT_EQ(seal(10, 42'000), hashes({1, 2}));
  EXPECT_EQ(seal(10, 41'999), hashes({1}));
  EXPECT_EQ(seal(10, 1), hashes({1}));
}

TEST_F(TxPoolTest, NativeTransactionsFillABlockWhateverGasLimitTheyName) {
  for (std::uint64_t id = 1; id <= 4; ++id) {
    TxSummary tx = native(id, id);
    tx.gas_limit = id % 2 == 0 ? 0 : config_.tx_gas_limit;
    ASSERT_EQ(client(tx), std::nullopt);
  }
  EXPECT_EQ(seal(3, config_.tx_gas_limit), hashes({1, 2, 3}));
}

TEST_F(TxPoolTest, DoesNotSealForABlockBeyondTheBlockLimit) {
  ASSERT_EQ(client(native(1, 1, 2)), std::nullopt);
  EXPECT_EQ(pool().seal(2, 10, kNoGasLimit), hashes({1}));
  EXPECT_TRUE(pool().seal(3, 10, kNoGasLimit).empty());
}

TEST_F(TxPoolTest, DoesNotSealWhatALiveProposalLists) {
  ASSERT_EQ(client(native(1, 1)), std::nullopt);
  ASSERT_EQ(client(web3(2, 7, 0)), std::nullopt);
  ASSERT_EQ(client(web3(3, 7, 1)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1, 2}));
  EXPECT_EQ(seal(), hashes({3}));
  EXPECT_EQ(pool().size(), 3u);
}

// A replica keeps what it prepared, also when a new view goes on without it: seed 100653 of the whole simulation.
TEST_F(TxPoolTest, NothingFollowsTheNoncesOfAProposalThatIsNoAncestor) {
  for (std::uint64_t nonce = 0; nonce <= 3; ++nonce) ASSERT_EQ(client(web3(nonce + 1, 7, nonce)), std::nullopt);
  ASSERT_EQ(client(native(9, 90)), std::nullopt);
  pool().proposed(hash_at(50), hashes({1, 2}));
  const auto sealed = hashes({3, 4, 9});
  EXPECT_EQ(pool().that_follow(hashes({50}), sealed), sealed);
  EXPECT_EQ(pool().that_follow({}, sealed), hashes({9}));
  pool().proposed(hash_at(51), hashes({1}));
  EXPECT_EQ(pool().that_follow(hashes({51}), hashes({2, 3, 9})), hashes({2, 3, 9}));
  EXPECT_EQ(pool().that_follow(hashes({51}), hashes({3, 9})), hashes({9}));
}

TEST_F(TxPoolTest, SealsOnTopOfNoncesThatAnotherNodeProposed) {
  ASSERT_EQ(client(web3(3, 7, 1)), std::nullopt);
  pool().proposed(hash_at(50), hashes({2}));
  EXPECT_TRUE(seal().empty());
  ASSERT_EQ(asked(web3(2, 7, 0)), std::nullopt);
  EXPECT_EQ(seal(), hashes({3}));
}

TEST_F(TxPoolTest, DoesNotSealANonceThatAnotherTransactionTakesInALiveProposal) {
  ASSERT_EQ(client(web3(1, 7, 0)), std::nullopt);
  ASSERT_EQ(client(native(3, 30)), std::nullopt);
  pool().proposed(hash_at(50), hashes({2, 4}));
  EXPECT_EQ(asked(web3(2, 7, 0)), Code::already_accepted);
  EXPECT_EQ(asked(native(4, 30)), Code::nonce_used);
  EXPECT_TRUE(seal().empty());
  pool().dropped(hash_at(50));
  EXPECT_EQ(seal(), hashes({1, 3}));
}

TEST_F(TxPoolTest, WhoUsedMuchGasSitsOutTheNextBlocks) {
  const auto use = [this](std::uint8_t sender, std::uint64_t gas) {
    const std::pair heavy(address_at(sender), gas);
    pool().cool_down(std::span(&heavy, 1));
  };
  for (std::uint64_t nonce = 0; nonce < 3; ++nonce)
    client(web3(10 + nonce, 1, nonce)), client(web3(20 + nonce, 2, nonce));
  use(1, kGasPerBlockSatOut - 1);
  EXPECT_EQ(seal(), hashes({10, 20, 11, 21, 12, 22}));
  use(1, 2 * kGasPerBlockSatOut);
  client(web3(13, 1, 3));
  EXPECT_EQ(seal(), hashes({20, 21, 22}));
  EXPECT_EQ(pool().pending_nonce(address_at(1), 0), 4u);
  decide(1, hashes({20}), {{address_at(2), 1}});
  EXPECT_EQ(seal(), hashes({21, 22}));
  decide(2, hashes({21}), {{address_at(2), 2}});
  EXPECT_EQ(seal(), hashes({10, 11, 12, 22, 13})) << "their places in the line are theirs";
  use(1, 100 * kGasPerBlockSatOut);
  pool().end_cooldowns();
  EXPECT_EQ(seal(), hashes({10, 11, 12, 22, 13}));
}

// Its leader did not leave it out.
TEST_F(TxPoolTest, WhoSatOutCanBeIncludedSinceThen) {
  client(web3(1, 1, 0));
  const std::pair heavy(address_at(1), kGasPerBlockSatOut);
  pool().cool_down(std::span(&heavy, 1));
  EXPECT_EQ(pool().oldest_includable_since(), std::nullopt);
  now_ += 500;
  pool().expire(now_);
  pool().end_cooldowns();
  EXPECT_EQ(pool().oldest_includable_since(), now_);
}

// 500 blocks from now on are the most that FISCO BCOS's clients allow.
TEST_F(TxPoolTest, NativeSendersSitOutNoMoreThanLetsAllOfTheirsRun) {
  config_.block_limit_span = 500;
  constexpr std::uint64_t kCount = 100;
  for (std::uint64_t id = 1; id <= kCount; ++id) client(native(id, id, 500));
  for (std::uint64_t id = 1; id <= kCount;) {
    const std::vector<Hash> sealed = seal(1000, 3'000'000'000);
    const std::pair heavy(Address(), std::uint64_t{3'000'000'000});
    if (id > 1) {
      ASSERT_LE(sealed.size(), 1u) << "by what the last one used";
    }
    const auto run = sealed.empty() ? sealed : std::vector{sealed.front()};
    ASSERT_TRUE(decide(head_ + 1000, run, {}, run).empty()) << id << " at " << head_;
    if (run.empty()) continue;
    pool().cool_down(std::span(&heavy, 1));
    ++id;
  }
  EXPECT_EQ(pool().size(), 0u);
  EXPECT_GT(head_, 300);
}

TEST_F(TxPoolTest, OneTransactionOfTheNextCandidatePassesABacklog) {
  limits_.count_max = 2;
  config_.candidates = {{NodeId{{1}}}};
  TxSummary claim = native(3, 3), more = native(4, 4);
  claim.sender = more.sender = address_of(config_.suite, NodeId{{1}});
  for (const TxSummary& tx : {native(1, 1), native(2, 2), claim}) EXPECT_FALSE(client(tx));
  EXPECT_EQ(client(more), Code::pool_full);
  EXPECT_EQ(seal(), hashes({3, 1, 2}));
  pool().proposed(hash_at(9), hashes({3}));
  EXPECT_EQ(seal(), hashes({1, 2}));
  decide(9, hashes({3}));
  EXPECT_FALSE(client(more));
}

}  // namespace
}  // namespace hanse::txpool
