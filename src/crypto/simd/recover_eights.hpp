// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recovers the keys of some eights of secp256k1: lifts each x to the point, and adds up. A lane is good when that point exists,
// the sum's z is not zero, and the key satisfies the equation of the curve. The last cannot fail unless something here is
// wrong; it costs a thousandth.
#pragma once

#include "crypto/simd/walk.hpp"

namespace hanse::lanes {

template <class W>
class EightsRecovery {
  using K = Field<W, Secp256k1>;
  using Mask = typename W::Mask;
  using Number = Element<K, 1>;
  using Lanes = typename EightsWalk<K>::Lanes;

 public:
  void recover(RecoverEight* eights, std::size_t count, const GeneratorTable& generator) {
    for (std::size_t i = 0; i < count; ++i) lift(eights[i], walk_.lanes[i]);
    walk_.add_up(eights, count, generator);
    walk_.invert_sums(count);
    for (std::size_t i = 0; i < count; ++i) put_keys(eights[i], walk_.lanes[i]);
  }

 private:
  // P has this x, and y with the wanted parity. Where there is none the lane goes on with the generator, so that its zeros
  // do not spoil the inversion that all lanes of its column share.
  static void lift(const RecoverEight& eight, Lanes& lanes) {
    const Number x = load<K>(eight.x);
    const Number square_of_y = weakly_reduced(right_side(x));
    const Number root = canonical(root_candidate(square_of_y));
    lanes.good = eight.in_use & is_zero(subtract<1>(square(root), square_of_y));
    const Mask is_odd = static_cast<Mask>(~is_zero(root.limb[0] & W::all(1)));
    const Number y = weakly_reduced(negate(root, static_cast<Mask>(is_odd ^ eight.y_is_odd)));
    lanes.p = {select(lanes.good, x, generator<K>().x), select(lanes.good, y, generator<K>().y)};
  }

  static void put_keys(RecoverEight& eight, const Lanes& lanes) {
    const AffinePoints<K> key = EightsWalk<K>::affine(lanes.sum);
    eight.good = static_cast<Mask>(lanes.good & ~is_zero(lanes.sum.z) & is_on_curve(key));
    store_plain(lanes.p.y, eight.y);
    W words[8];
    to_words(canonical(key.x), words);
    to_words(canonical(key.y), words + 4);
    store_rows(words, eight.key[0]);
  }

  EightsWalk<K> walk_;
};

}  // namespace hanse::lanes
