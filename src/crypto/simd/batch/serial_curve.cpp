// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/batch/serial_curve.hpp"

#include "base/check.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"

namespace hanse::lanes {

template <class C>
SerialCurve::SerialCurve(C)
    : field(C::kPrime),
      order(C::kOrder),
      generator{number_of(C::kGenerator[0]), number_of(C::kGenerator[1])},
      a_is_minus_3_(C::kAIsMinus3),
      b_(field.to_montgomery(number_of(C::kB))),
      to_row_(number_of(shifted({{1}}, 256 + C::kForm, C::kPrime))),
      from_row_(number_of(shifted({{1}}, 512 - C::kForm, C::kPrime))) {}

const SerialCurve& SerialCurve::of(Group group) {
  static const SerialCurve standard{Secp256k1()};
  static const SerialCurve sm{Sm2()};
  CHECK(group != Group::p256);
  return group == Group::secp256k1 ? standard : sm;
}

// Takes a plain x, and returns x^3 + a x + b in Montgomery form.
U256 SerialCurve::y_squared(const U256& x) const {
  const U256 own = field.to_montgomery(x);
  const U256 out = field.add(field.multiply(field.square(own), own), b_);
  return a_is_minus_3_ ? field.subtract(out, field.add(twice(own), own)) : out;
}

bool SerialCurve::contains(const CurvePoint& point) const {
  if (point.x >= field.value() || point.y >= field.value()) return false;
  return field.square(field.to_montgomery(point.y)) == y_squared(point.x);
}

// Both primes are 3 modulo 4, so a square root is a power with the exponent (p + 1) / 4, which is 1 / 4 modulo p.
U256 SerialCurve::find_y(const U256& x, bool is_odd) const {
  const U256 exponent = field.from_montgomery(number_of({{0, 0, 0, 1ull << 62}}));
  const U256 y = field.from_montgomery(field.power(y_squared(x), exponent));
  return ((y.limbs[0] & 1) != 0) == is_odd ? y : field.subtract(0, y);
}

void SerialCurve::to_rows(const CurvePoint& point, PointRow& row, PointRow& negated_row) const {
  const U256 x = field.multiply(point.x, to_row_);
  const U256 y = field.multiply(point.y, to_row_);
  const U256 negated_y = field.subtract(0, y);
  std::ranges::copy(x.limbs, row.words);
  std::ranges::copy(y.limbs, row.words + 4);
  std::ranges::copy(x.limbs, negated_row.words);
  std::ranges::copy(negated_y.limbs, negated_row.words + 4);
}

// The formulas of this function and the next are those of arithmetic/group.hpp.
SerialCurve::Jacobian SerialCurve::double_point(const Jacobian& p) const {
  const U256 zz = a_is_minus_3_ ? field.square(p.z) : U256();
  const U256 third = a_is_minus_3_ ? field.multiply(field.subtract(p.x, zz), field.add(p.x, zz)) : field.square(p.x);
  const U256 e = field.add(twice(third), third);
  const U256 two_y = twice(p.y);
  const U256 two_b = field.multiply(two_y, p.y);
  const U256 four_d = twice(field.multiply(p.x, two_b));
  const U256 x = field.subtract(field.square(e), twice(four_d));
  const U256 y = field.subtract(field.multiply(e, field.subtract(four_d, x)), twice(field.square(two_b)));
  return {x, y, field.multiply(two_y, p.z)};
}

SerialCurve::Jacobian SerialCurve::add_point(const Jacobian& p, const PointRow& row) const {
  const auto& w = row.words;
  const U256 x2 = field.multiply(number_of({{w[0], w[1], w[2], w[3]}}), from_row_);
  const U256 y2 = field.multiply(number_of({{w[4], w[5], w[6], w[7]}}), from_row_);
  if (p.z.is_zero()) return {x2, y2, field.to_montgomery(1)};
  const U256 zz = field.square(p.z);
  const U256 h = field.subtract(field.multiply(x2, zz), p.x);
  const U256 r = field.subtract(field.multiply(y2, field.multiply(p.z, zz)), p.y);
  if (h.is_zero()) return r.is_zero() ? double_point(p) : Jacobian();
  const U256 hh = field.square(h);
  const U256 hhh = field.multiply(h, hh);
  const U256 v = field.multiply(p.x, hh);
  const U256 x = field.subtract(field.subtract(field.square(r), hhh), twice(v));
  const U256 y = field.subtract(field.multiply(r, field.subtract(v, x)), field.multiply(p.y, hhh));
  return {x, y, field.multiply(p.z, h)};
}

bool SerialCurve::is_binary_sum_infinite(std::span<const PointRow* const> points) const {
  Jacobian total;
  for (std::size_t i = points.size(); i-- > 0;) {
    if (!total.z.is_zero()) total = double_point(total);
    if (points[i]) total = add_point(total, *points[i]);
  }
  return total.z.is_zero();
}

}  // namespace hanse::lanes
