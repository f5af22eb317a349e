// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include <set>

#include "base/hex.hpp"
#include "client/prover/claims_fixture.hpp"

namespace hanse::confidential {
namespace {

struct Prover : testing::Test, Parties {
  // Returns the sum of 65,536 credits of `amount` to the recipient.
  Bucket full_bucket(std::uint64_t amount) const {
    Bucket bucket = credit_of(amount_in(transfer({public_bucket(amount)}, amount, amount)));
    for (int i = 0; i < 16; ++i) bucket = add_buckets(concatenate(std::vector(2, bucket))).value();
    return bucket;
  }
};

// The JavaScript client expects the same value, which was computed with Python's hashlib and libsodium.
TEST_F(Prover, ASeedHasItsKnownKey) {
  EXPECT_EQ(to_hex(sender.public_key()), "a0c73755908829b3599f477b2398ad693ae54d01f9ca993c21102c25decbda5f");
}

TEST_F(Prover, EveryReaderDecryptsATransfer) {
  for (const std::uint64_t amount :
       {std::uint64_t{0}, kChunkMax + 1, std::uint64_t{0x0400'03ff'0001'fffe}, UINT64_MAX}) {
    const Claim claim = transfer({public_bucket(UINT64_MAX)}, UINT64_MAX, amount);
    EXPECT_TRUE(verify(claim).has_value());
    EXPECT_EQ(claim.payload.size(), kTransferSize);
    EXPECT_EQ(decrypt(recipient, Reader::owner, credit_of(amount_in(claim)), 1).value(), amount);
    EXPECT_EQ(decrypt(auditor, Reader::auditor, credit_of(amount_in(claim)), 1).value(), amount);
    EXPECT_EQ(decrypt(sender, Reader::owner, refund_of(amount_in(claim)), 1).value(), amount);
    EXPECT_EQ(decrypt(sender, Reader::owner, remainder_in(claim), 1).value(), UINT64_MAX - amount);
    EXPECT_EQ(decrypt(auditor, Reader::auditor, remainder_in(claim), 1).value(), UINT64_MAX - amount);
  }
}

TEST_F(Prover, WithdrawsNothingOrEverything) {
  for (const std::uint64_t amount : {std::uint64_t{0}, UINT64_MAX}) {
    const Claim claim = withdrawal({public_bucket(UINT64_MAX)}, UINT64_MAX, amount);
    EXPECT_TRUE(verify(claim).has_value());
    EXPECT_EQ(decrypt(sender, Reader::owner, remainder_in(claim), 1).value(), UINT64_MAX - amount);
  }
  EXPECT_TRUE(verify(transfer({Bucket()}, 0, 0)).has_value());
}

TEST_F(Prover, SpendsSixteenBucketsWhoseChunksCarry) {
  const std::vector<Bucket> buckets(kBucketCountMax, public_bucket(0xffff'ffff));
  const std::uint64_t balance = kBucketCountMax * 0xffff'ffff;
  const Claim claim = transfer(buckets, balance, 1);
  EXPECT_TRUE(verify(claim).has_value());
  EXPECT_EQ(decrypt(sender, Reader::owner, remainder_in(claim), 1).value(), balance - 1);
}

TEST_F(Prover, NeverRepeatsACiphertext) {
  const auto refresh = [&] { return remainder_in(withdrawal({Bucket()}, 0, 0)); };
  std::set<Point> points;
  for (const Bucket& bucket : {refresh(), refresh()})
    for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) points.insert(point_at(bucket, chunk, 0));
  EXPECT_EQ(points.size(), 2 * kChunkCount);
}

TEST_F(Prover, NamesWhatItCannotProve) {
  const std::vector<Bucket> buckets = {public_bucket(100)};
  const auto code = [](const Result<Bytes>& result) { return result ? Code::internal : result.error().code; };
  const Point& to = recipient.public_key();
  EXPECT_EQ(code(prove_transfer(domain, sender, to, to, buckets, 100, 101, {})), Code::insufficient_funds);
  EXPECT_EQ(code(prove_withdrawal(domain, sender, to, buckets, 101, 1, {})), Code::bad_request);
  EXPECT_EQ(code(prove_withdrawal(domain, sender, Point(), buckets, 100, 1, {})), Code::bad_key);
  EXPECT_EQ(code(prove_transfer(domain, sender, Point{{1}}, to, buckets, 100, 1, {})), Code::bad_key);
  EXPECT_EQ(code(prove_disclosure(domain, sender, Reader::owner, buckets, 99, {})), Code::bad_request);
  EXPECT_EQ(code(prove_disclosure(domain, sender, Reader::owner, {}, 0, {})), Code::bad_encoding);
  EXPECT_EQ(code(prove_key(domain, sender, Bytes(kContextSizeMax + 1))), Code::too_large);
}

TEST_F(Prover, DecryptsAndSpendsABucketOfMaximalCredits) {
  constexpr std::uint64_t kCredit = 0xffff'ffff'ffff, kBalance = kCredit * kCreditsMax;
  const Bucket bucket = full_bucket(kCredit);
  EXPECT_EQ(decrypt(recipient, Reader::owner, bucket, kCreditsMax).value(), kBalance);
  EXPECT_EQ(decrypt(auditor, Reader::auditor, bucket, kCreditsMax).value(), kBalance);
  sender = recipient;
  EXPECT_TRUE(verify(transfer({bucket}, kBalance, kBalance)).has_value());
}

TEST_F(Prover, DecryptionFailsBeyondItsBounds) {
  const auto code = [](const Result<std::uint64_t>& result) { return result ? Code::internal : result.error().code; };
  const Bucket full = full_bucket(kChunkMax);
  EXPECT_EQ(code(decrypt(sender, Reader::owner, full, kCreditsMax)), Code::bad_key);
  EXPECT_EQ(code(decrypt(recipient, Reader::owner, full, kCreditsMax - 1)), Code::bad_key);
  EXPECT_EQ(code(decrypt(recipient, Reader::owner, full, kCreditsMax + 1)), Code::too_large);
  EXPECT_EQ(code(decrypt(recipient, Reader::owner, public_bucket(1), 0)), Code::bad_key);
  EXPECT_EQ(code(decrypt(recipient, Reader::owner, Bucket{{1}}, 1)), Code::bad_encoding);
  EXPECT_EQ(decrypt(recipient, Reader::owner, Bucket(), 0).value(), 0u);
  const Bucket terms[] = {public_bucket(UINT64_MAX), public_bucket(1)};
  EXPECT_EQ(code(decrypt(recipient, Reader::owner, add_buckets(concatenate(terms)).value(), 2)), Code::too_large);
}

}  // namespace
}  // namespace hanse::confidential
