// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One sum of known points at a time: every lane adds up its share of the digits, and then the lanes are added to one another. That
// takes 17 additions where a walk takes 200 steps, whether one signature waits or many.
#pragma once

#include "crypto/simd/walk.hpp"

namespace hanse::lanes {

template <class K>
class KnownSums : EightsWalk<K> {
  using Walk = EightsWalk<K>;
  using W = typename K::Words;
  using Mask = typename W::Mask;
  using Number = Element<K, 1>;

 public:
  // `point`: x then y, of the curve.
  void make(const std::uint64_t (&point)[8], KnownPoint& known) {
    JacobianPoints<K> power{formed(in_all<K>(point)), formed(in_all<K>(point + 4)), constant<K, 1>()};
    for (std::size_t step = 0; step < kKnownSteps; ++step)
      for (std::size_t lane = 0; lane < kLanes; ++lane) {
        auto& powers = this->lanes[step].sum;
        powers = lane == 0 ? power : select(static_cast<Mask>(1u << lane), power, powers);
        for (unsigned bit = 0; bit < kWindow; ++bit) power = this->double_once(power);
      }
    this->invert_sums(kKnownSteps);
    for (std::size_t step = 0; step < kKnownSteps; ++step) this->lanes[step].p = this->affine(this->lanes[step].sum);
    this->make_multiples(kKnownSteps);
    for (std::size_t step = 0; step < kKnownSteps; ++step) {
      this->put_table(this->lanes[step]);
      for (std::size_t k = 0; k < kRows; ++k)
        for (std::size_t lane = 0; lane < kLanes; ++lane)
          for (std::size_t w = 0; w < 8; ++w) known.rows[step][k][lane][w] = this->table_.rows[k][lane][w];
    }
  }

  static void add(KnownSum& one) {
    JacobianPoints<K> sum{constant<K, 1>(), constant<K, 1>(), constant<K, 1>()};   // no matter what while it counts as infinite
    Mask infinite = 0xff;
    for (const KnownSum::Part& part : one.part)
      for (std::size_t step = 0; step < kKnownSteps; ++step) {
        typename Walk::Digits digits;
        for (std::size_t lane = 0; lane < kLanes; ++lane) digits.size[lane] = part.size[step][lane];
        digits.negative = part.negative[step];
        digits.zero = is_zero(W::load(digits.size));
        Walk::add_digits(sum, infinite, digits, [&](std::size_t lane, std::size_t k) { return part.point->rows[step][k][lane]; });
      }
    sum.z = select(infinite, constant<K, 0>(), sum.z);
    for (const unsigned by : {4, 2, 1}) sum = sum_of(sum, {rotated(sum.x, by), rotated(sum.y, by), rotated(sum.z, by)});
    const Number zz = square(sum.z);
    const Mask same = is_zero(subtract<1>(multiply(formed(in_all<K>(one.x)), zz), sum.x));
    one.good = (same & ~is_zero(sum.z) & 1) != 0;
    if constexpr (!K::kIsMontgomery) {
      put_first(sum.y, one.y);
      put_first(multiply(sum.z, zz), one.zzz);
    }
  }
};

}  // namespace hanse::lanes
