// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/confidential/arithmetic.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>

#include "base/check.hpp"
#include "bridge/hanse_confidential.h"

namespace hanse::confidential {

static_assert(sizeof(Point) == 32 && sizeof(Term) == 64);  // The bridge reads arrays of these types.

const Point& value_base() {
  static const Point base = privacy::ristretto::generator().encoding;
  return base;
}

const Point& blinding_base() {
  static const Point base = privacy::ristretto::hash_to_element(value_base()).encoding;
  return base;
}

Scalar sha512_scalar(BytesView bytes) {
  FixedBytes<64> digest;
  const int done = EVP_Digest(bytes.data(), bytes.size(), digest.bytes.data(), nullptr, EVP_sha512(), nullptr);
  CHECK(done == 1);
  const Scalar scalar = privacy::ristretto::reduce(digest);
  OPENSSL_cleanse(&digest, sizeof digest);  // Secret keys are derived here.
  return scalar;
}

std::optional<Point> combine(std::span<const Term> terms, Timing timing) {
  Point sum;
  const int done = bridge_ristretto_combine(reinterpret_cast<const std::uint8_t*>(terms.data()), terms.size(),
                                            timing == Timing::constant, sum.bytes.data());
  return done == 1 ? std::optional(sum) : std::nullopt;
}

std::optional<Point> add_points(std::span<const Point> points) {
  Point sum;
  const int done =
      bridge_ristretto_sum(reinterpret_cast<const std::uint8_t*>(points.data()), points.size(), sum.bytes.data());
  return done == 1 ? std::optional(sum) : std::nullopt;
}

std::optional<Bucket> add_buckets(BytesView buckets) {
  CHECK(buckets.size() % Bucket::kSize == 0);
  Bytes total;
  std::vector<Point> points(buckets.size() / Bucket::kSize);
  for (std::size_t offset = 0; offset < Bucket::kSize; offset += Point::kSize) {
    for (std::size_t i = 0; i < points.size(); ++i) points[i] = Point::of(buckets.subspan(i * Bucket::kSize + offset));
    const auto sum = add_points(points);
    if (!sum) return std::nullopt;
    append(total, *sum);
  }
  return Bucket::of(total);
}

Bucket public_bucket(std::uint64_t amount) {
  Bytes bucket;
  for (std::size_t chunk = 0; chunk < kChunkCount; ++chunk) {
    const Term term[] = {{scalar_of(chunk_of(amount, chunk)), value_base()}};
    append(bucket, combine(term).value());
    bucket.resize(bucket.size() + 2 * Point::kSize);
  }
  return Bucket::of(bucket);
}

}  // namespace hanse::confidential
