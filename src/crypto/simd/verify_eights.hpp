// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies some eights of a curve with one inversion: a lane is good when the key is a point of the curve, and the sum has
// the wanted x, which X = x Z^2 tells without another.
#pragma once

#include "crypto/simd/walk.hpp"

namespace hanse::lanes {

// Lanes whose sum has this x.
template <class K>
typename K::Words::Mask has_x(const JacobianPoints<K>& sum, const EightNumbers& x) {
  const auto same = is_zero(subtract<1>(multiply(formed(load<K>(x)), square(sum.z)), sum.x));
  return static_cast<typename K::Words::Mask>(same & ~is_zero(sum.z));
}

template <class K>
class EightsVerification {
  using Mask = typename K::Words::Mask;
  using Lanes = typename EightsWalk<K>::Lanes;

 public:
  void verify(VerifyEight* eights, std::size_t count, const GeneratorTable& generator) {
    for (std::size_t i = 0; i < count; ++i) take_key(eights[i], walk_.lanes[i]);
    walk_.add_up(eights, count, generator);
    for (std::size_t i = 0; i < count; ++i)
      eights[i].good = static_cast<Mask>(walk_.lanes[i].good & has_x(walk_.lanes[i].sum, eights[i].x));
    if (eights[0].wants_y) walk_.store_y(eights, count);
  }

 private:
  static void take_key(const VerifyEight& eight, Lanes& lanes) {
    const AffinePoints<K> key{formed(load<K>(eight.key_x)), formed(load<K>(eight.key_y))};
    lanes.good = eight.in_use & is_on_curve(key);
    lanes.p = {select(lanes.good, key.x, generator<K>().x), select(lanes.good, key.y, generator<K>().y)};
  }

  EightsWalk<K> walk_;
};

}  // namespace hanse::lanes
