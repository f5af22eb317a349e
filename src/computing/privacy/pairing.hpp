// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The symmetric pairing that the PBC library calls type A, and type A1 where the order is composite: the reduced Tate
// pairing on y² = x³ + x over F_q, q ≡ 3 (mod 4), with the distortion map (x, y) → (-x, iy).
//
// The curve is untrusted input, and q is not tested for primality, because such tests differ between GMP versions. For
// a composite q every function is still deterministic and bounded in time, and a point without an affine form counts as
// the point at infinity. Multiplication is not constant-time.
#pragma once

#include <initializer_list>
#include <string>

#include "base/result.hpp"
#include "computing/privacy/big_number.hpp"

namespace hanse::privacy::pairing {

constexpr std::size_t kOrderBitsMin = 128, kFieldBitsMax = 2112, kCurveSizeMax = 4u << 10;

struct Curve {
  BigNumber q;         // the size of the field; the curve has q + 1 points
  BigNumber order;     // of the group that is used
  BigNumber cofactor;  // order × cofactor = q + 1
};

struct Point {
  BigNumber x, y;
  bool is_infinity = false;
  bool operator==(const Point&) const = default;
};

// An element of F_q[i].
struct Target {
  BigNumber real = 1, imaginary = 0;
  bool operator==(const Target&) const = default;
};

// Base64 of PBC's parameter text. Errors: too_large, bad_encoding, not_supported (another type), bad_key.
Result<Curve> decode_curve(std::string_view text);
// Returns the encoding of a new type A curve with a 256-bit order. `field_bits` must be 512 to 2048.
std::string generate_curve(std::size_t field_bits, const RandomSource& random);

// Returns true if the point is on the curve, in the subgroup and not at infinity.
bool is_in_group(const Curve& curve, const Point& point);

struct Term {
  const Point& point;
  BigNumber scalar;  // of any sign; it is not reduced
};
Point sum_of(const Curve& curve, std::initializer_list<Term> terms);

struct Pair {
  const Point &left, &right;  // in the group, or at infinity
};
Target product_of(const Curve& curve, std::initializer_list<Pair> pairs);

// PBC's element_from_hash. It does not hash: it repeats or cuts `bytes` to the size of the limit, and halves the
// number until it fits.
BigNumber number_from(BytesView bytes, const BigNumber& limit);
// Maps bytes to a point of the group as PBC does. Returns the point at infinity if none is found.
Point point_from(const Curve& curve, BytesView bytes);

}  // namespace hanse::privacy::pairing
