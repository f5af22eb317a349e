// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/txpool/replacement.hpp"

#include "scheduling/txpool/txpool_fixture.hpp"

namespace hanse::txpool {
namespace {

struct Replacement : TxPoolTest {
  std::optional<Code> from_peer(std::uint64_t id, TimeMs submitted_ms, std::vector<Hash> replaced = {}) {
    return pool().add(web3(id, 7, 0), now_, false, false, {hash_at(id), submitted_ms, std::move(replaced)});
  }
};

TEST_F(Replacement, NoEarlierTransactionComesBack) {
  for (const std::uint64_t id : {1, 2, 3}) ASSERT_EQ(client(web3(id, 7, 0)), std::nullopt);
  EXPECT_EQ(client(web3(1, 7, 0)), Code::replaced);
  EXPECT_EQ(gossip(web3(2, 7, 0)), Code::replaced);
  EXPECT_EQ(seal(), hashes({3}));
  EXPECT_EQ(pool().replacements(10), hashes({3}));
  EXPECT_EQ(pool().histories(hashes({3}), now_).at(0).replaced, hashes({2, 1}));
}

TEST_F(Replacement, ANodeThatOnlySawTheReplacementRejectsTheOriginal) {
  ASSERT_EQ(from_peer(2, 500, hashes({1})), std::nullopt);
  EXPECT_EQ(client(web3(1, 7, 0)), Code::replaced);
}

TEST_F(Replacement, SubmissionTimeDecidesWhenGossipArrivesLate) {
  ASSERT_EQ(client(web3(2, 7, 0)), std::nullopt);
  EXPECT_EQ(from_peer(1, now_ - 1), Code::already_accepted);
  EXPECT_EQ(client(web3(1, 7, 0)), Code::replaced);
  EXPECT_EQ(from_peer(3, now_ + 1), std::nullopt);
}

TEST_F(Replacement, AKnownOrderOverridesClocks) {
  ASSERT_EQ(from_peer(1, now_ + 1'000'000), std::nullopt);
  EXPECT_EQ(from_peer(2, 1, hashes({1})), std::nullopt);
  EXPECT_EQ(client(web3(3, 7, 0)), std::nullopt);
}

TEST_F(Replacement, AnEqualFeeOnlyCancelsOrRepeats) {
  const auto calling = [](std::uint64_t id, std::uint64_t call_key) {
    TxSummary tx = web3(id, 7, 0);
    tx.call_key = call_key;
    tx.is_cancellation = call_key == 0;
    return tx;
  };
  ASSERT_EQ(client(calling(1, 10)), std::nullopt);
  EXPECT_EQ(client(calling(2, 11)), Code::already_accepted);
  EXPECT_EQ(gossip(calling(2, 11)), Code::already_accepted);
  EXPECT_EQ(client(calling(3, 10)), std::nullopt);
  EXPECT_EQ(client(calling(4, 0)), std::nullopt);
  EXPECT_EQ(client(calling(5, 10)), Code::already_accepted);
  EXPECT_EQ(client(offering(calling(6, 11), 1, 1)), std::nullopt);
}

TEST_F(Replacement, AnEqualFeeNeedsTheSamePaymentId) {
  const auto paying = [](std::uint64_t id, std::uint64_t payment_key, bool is_cancellation = false) {
    TxSummary tx = web3(id, 7, 0);
    tx.payment_key = payment_key;
    tx.is_cancellation = is_cancellation;
    return tx;
  };
  ASSERT_EQ(client(paying(1, 10)), std::nullopt);
  EXPECT_EQ(client(paying(2, 11)), Code::already_accepted);
  EXPECT_EQ(gossip(paying(3, 0, true)), Code::already_accepted);
  EXPECT_EQ(client(paying(4, 10, true)), std::nullopt);
}

TEST_F(Replacement, APeerCannotBlockAHigherOffer) {
  ASSERT_EQ(from_peer(1, now_, hashes({2})), std::nullopt);
  EXPECT_EQ(client(offering(web3(2, 7, 0), 1, 1)), std::nullopt);
}

TEST_F(Replacement, IsRepeatedOnceASecondForAPeerThatMissedIt) {
  ASSERT_EQ(from_peer(2, 500, hashes({1})), std::nullopt);
  for (const TimeMs pause_ms : {0, 999, 1}) {
    now_ += pause_ms;
    gossip(web3(1, 7, 0));
  }
  EXPECT_EQ(pool().take_missed_replacements(), hashes({2, 2}));
}

TEST_F(Replacement, NeedsAHigherOfferOnceTheHistoryIsFull) {
  for (std::uint64_t id = 0; id <= kReplacedMax; ++id) ASSERT_EQ(client(web3(id, 7, 0)), std::nullopt);
  EXPECT_EQ(client(web3(100, 7, 0)), Code::already_accepted);
  EXPECT_EQ(client(offering(web3(101, 7, 0), 1, 1)), std::nullopt);
  EXPECT_EQ(client(web3(0, 7, 0)), Code::already_accepted);
}

}  // namespace
}  // namespace hanse::txpool
