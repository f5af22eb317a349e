// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sums of points and of buckets. Each function returns nothing if one of its points is not a canonical encoding.
#pragma once

#include "computing/confidential/formats.hpp"
#include "computing/privacy/ristretto.hpp"

namespace hanse::confidential {

using privacy::ristretto::Scalar;
using privacy::ristretto::scalar_of;

const Point& value_base();     // G
const Point& blinding_base();  // H

inline Scalar negated(const Scalar& scalar) { return Scalar() - scalar; }
// Reduces the SHA-512 digest of `bytes`, as a little-endian number.
Scalar sha512_scalar(BytesView bytes);

struct Term {
  Scalar scalar;
  Point point;
};
enum class Timing : std::uint8_t { variable, constant };
std::optional<Point> combine(std::span<const Term> terms, Timing timing = Timing::variable);
std::optional<Point> add_points(std::span<const Point> points);

// Adds concatenated buckets, chunk by chunk. The size of `buckets` must be a multiple of a bucket's.
std::optional<Bucket> add_buckets(BytesView buckets);
// Encodes a public amount, which any key can decrypt.
Bucket public_bucket(std::uint64_t amount);

}  // namespace hanse::confidential
