// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests that create proofs are in client/prover.
#include "computing/confidential/verifier.hpp"

#include <gtest/gtest.h>

#include <set>

#include "computing/confidential/arithmetic.hpp"
#include "computing/confidential/vectors_fixture.hpp"

namespace hanse::confidential {
namespace {

struct RecordedVectors : testing::TestWithParam<const char*> {};
INSTANTIATE_TEST_SUITE_P(Provers, RecordedVectors, testing::Values("vectors-rust.json", "vectors-js.json"));

TEST_P(RecordedVectors, HaveTheirRecordedVerdicts) {
  std::set<Operation> accepted, rejected;
  for (const auto& [name, claim, is_valid] : read_vectors(GetParam())) {
    EXPECT_EQ(verify(claim).has_value(), is_valid) << name;
    (is_valid ? accepted : rejected).insert(claim.operation);
  }
  EXPECT_EQ(accepted.size(), 4u);
  EXPECT_EQ(rejected.size(), 4u);
}

// Computed with Python's hashlib.
TEST(ConfidentialFormats, TheDomainHasItsKnownValue) {
  EXPECT_EQ(to_hex(domain_of("chain0", "group0", 20200, Address::of(Bytes(20, 0x11)))),
            "edcdf745827e91158b5ec3600ad50e7b5efc224b9a1993e72e041ae74678042f");
}

TEST(ConfidentialFormats, SizesAreBounded) {
  const auto has_valid_sizes = [](std::size_t buckets, std::size_t context, std::size_t payload) {
    return check_sizes({.operation = Operation::transfer,
                        .buckets = Bytes(buckets),
                        .context = Bytes(context),
                        .payload = Bytes(payload)})
        .has_value();
  };
  EXPECT_TRUE(has_valid_sizes(384, 0, 2432));
  EXPECT_TRUE(has_valid_sizes(6144, 1024, 2432));
  for (const std::size_t buckets : {0, 383, 385, 6528}) EXPECT_FALSE(has_valid_sizes(buckets, 0, 2432)) << buckets;
  for (const std::size_t payload : {0, 2431, 2433}) EXPECT_FALSE(has_valid_sizes(384, 0, payload)) << payload;
  EXPECT_FALSE(has_valid_sizes(384, 1025, 2432));
}

TEST(ConfidentialFormats, OnlyCanonicalPointsAreAccepted) {
  Point high_bit = value_base();
  high_bit.bytes.back() |= 0x80;
  const Point negative{{1}};
  // The field's prime, which would otherwise be a second encoding of the identity.
  const Point prime = fixed_from_hex<32>("ed" + std::string(60, 'f') + "7f").value();
  for (const Point& point : {high_bit, negative, prime}) {
    EXPECT_FALSE(is_valid_key(point));
    for (std::size_t offset = 0; offset < Bucket::kSize; offset += Point::kSize) {
      Bucket bucket;
      std::ranges::copy(point.bytes, bucket.bytes.data() + offset);
      EXPECT_FALSE(add_buckets(bucket).has_value()) << offset;
    }
  }
  EXPECT_FALSE(is_valid_key(Point()));
  EXPECT_TRUE(is_valid_key(value_base()));
}

TEST(ConfidentialFormats, BucketsAddChunkByChunk) {
  const Bucket terms[] = {public_bucket(0x0001'0002'0003'0004), Bucket(), public_bucket(0x1000'2000'3000'4000)};
  EXPECT_EQ(to_hex(add_buckets(concatenate(terms)).value()), to_hex(public_bucket(0x1001'2002'3003'4004)));
  EXPECT_TRUE(public_bucket(0).is_zero());
}

}  // namespace
}  // namespace hanse::confidential
