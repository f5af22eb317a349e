// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Points of the curves of curves.hpp over the field of field.hpp, eight at a time, as (X : Y : Z) for (X / Z^2, Y / Z^3). The formulas
// multiply Z by what vanishes exactly where they do not hold: an addition of equal or opposite points has H = 0, so its Z
// is zero, and a zero Z stays zero in every later step. Nothing asks in between; whoever reads a result asks for Z = 0.
// There is no point of order two, so a doubling always holds.
#pragma once

#include "crypto/simd/arithmetic/field.hpp"

namespace hanse::lanes {

template <class K>
struct AffinePoints {
  Element<K, 1> x, y;
};

template <class K>
struct JacobianPoints {
  Element<K, 1> x, y, z;
};

// With B = y^2, D = x B and E = 3 x^2 + a z^4: x' = E^2 - 8 D, y' = E (4 D - x') - 8 B^2, z' = 2 y z (EFD, shortw jacobian-0, after
// dbl-2009-l: 3 multiplications and 4 squarings). Where a = -3, E = 3 (x - z^2) (x + z^2) (jacobian-3, dbl-2001-b: 4 and 4).
template <class K>
[[gnu::always_inline]] inline auto slope(const JacobianPoints<K>& p) {
  if constexpr (K::Curve::kAIsMinus3) {
    const auto zz = square(p.z);
    return multiply(scale<3>(subtract<1>(p.x, zz)), add(p.x, zz));
  } else {
    return scale<3>(square(p.x));
  }
}
template <class K>
[[gnu::always_inline]] inline JacobianPoints<K> doubled(const JacobianPoints<K>& p) {
  const auto e = slope(p);
  const auto b = square(p.y);
  const auto d = multiply(p.x, b);
  const auto z = multiply(scale<2>(p.y), p.z);
  const auto x = square_add(e, minus<8>(d));
  const auto y = multiply_add(e, subtract<4>(d, x), minus<8>(square(b)));
  return {x, y, z};
}

// p + (x2, y2): 8 multiplications, two of them reduced together, and 3 squarings (EFD, shortw jacobian, madd).
template <class K, int M>
[[gnu::always_inline]] inline JacobianPoints<K> sum_of(const JacobianPoints<K>& p, const Element<K, 1>& x2, const Element<K, M>& y2) {
  const auto zz = square(p.z);
  const auto h = multiply_add(x2, zz, minus<1>(p.x));
  const auto zzz = multiply(p.z, zz);
  const auto r = multiply_add(y2, zzz, minus<1>(p.y));
  const auto hh = square(h);
  const auto z = multiply(p.z, h);
  const auto hhh = multiply(h, hh);
  const auto v = multiply(p.x, hh);
  const auto x = square_add(r, minus<1, 2>(hhh, v));
  const auto all_lanes = static_cast<typename K::Words::Mask>(0xff);
  const auto y = multiply_two(r, subtract<1>(v, x), negate(p.y, all_lanes), hhh);
  return {x, y, z};
}

// On the curve that u = q.z scales, (x, y) -> (x u^2, y u^3), q is affine, and the formula above is the same there.
template <class K>
[[gnu::always_inline]] inline JacobianPoints<K> sum_of(const JacobianPoints<K>& p, const JacobianPoints<K>& q) {
  const auto uu = square(q.z);
  const JacobianPoints<K> scaled{multiply(p.x, uu), multiply(p.y, multiply(q.z, uu)), p.z};
  const auto sum = sum_of(scaled, q.x, q.y);
  return {sum.x, sum.y, multiply(sum.z, q.z)};
}

template <class K>
[[gnu::always_inline]] inline JacobianPoints<K> select(typename K::Words::Mask mask, const JacobianPoints<K>& set, const JacobianPoints<K>& clear) {
  return {select(mask, set.x, clear.x), select(mask, set.y, clear.y), select(mask, set.z, clear.z)};
}

// x^3 + a x + b.
template <class K>
auto right_side(const Element<K, 1>& x) {
  const auto b = constant<K, K::Curve::kB>();
  if constexpr (K::Curve::kAIsMinus3) return add(multiply(subtract<1>(square(x), constant<K, 3>()), x), b);
  else return add(multiply(square(x), x), b);
}
template <class K>
typename K::Words::Mask is_on_curve(const AffinePoints<K>& p) {
  return is_zero(subtract<1>(right_side(p.x), square(p.y)));
}

}  // namespace hanse::lanes
