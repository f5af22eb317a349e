// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The vector half of a multi-scalar multiplication: adds many pairs of affine points with one shared inversion, at six
// products per addition. Equal and opposite points are handled exactly, because signers can choose related points.
#pragma once

#include "crypto/simd/arithmetic/group.hpp"
#include "crypto/simd/eights.hpp"

namespace hanse::lanes {

template <class K>
class PairSums {
  using W = typename K::Words;
  using Mask = typename W::Mask;
  using Number = Element<K, 1>;

 public:
  void add(const PairAdditions& job) {
    Number product = prepare_slopes(job, false);
    if (is_zero(product) != 0) product = prepare_slopes(job, true);
    Number rest = inverse(product);
    for (std::size_t i = job.eight_count; i-- > 0;) {
      const AffinePoints<K> p = gather(job.points, job.first + i * kLanes);
      const Number slope = multiply(rest, rises_[i]);
      rest = multiply(rest, runs_[i]);
      if (same_x_[i] != 0) runs_[i] = select<K, 3>(same_x_[i], constant<K, 0>(), runs_[i]);
      const Number x = square_add(slope, minus<1, 2>(runs_[i], p.x));
      store(x, multiply_add(slope, subtract<1>(p.x, x), minus<1>(p.y)), job.sums + i * kLanes);
    }
  }

 private:
  // Fills the members and returns the product of all runs. Without `finds_same_x`, a pair with equal x makes it zero.
  [[gnu::noinline]] Number prepare_slopes(const PairAdditions& job, bool finds_same_x) {
    Number product = constant<K, 1>();
    for (std::size_t i = 0; i < job.eight_count; ++i) {
      const AffinePoints<K> p = gather(job.points, job.first + i * kLanes);
      const AffinePoints<K> q = gather(job.points, job.second + i * kLanes);
      Element<K, 3> rise = subtract<1>(q.y, p.y);
      runs_[i] = subtract<1>(q.x, p.x);
      same_x_[i] = finds_same_x ? is_zero(runs_[i]) : 0;
      job.infinite[i] = 0;
      if (same_x_[i] != 0) {
        job.infinite[i] = static_cast<Mask>(same_x_[i] & ~is_zero(rise));
        rise = select(same_x_[i], tangent_rise(p.x), rise);
        runs_[i] = select<K, 3>(same_x_[i], scale<2>(p.y), runs_[i]);  // No point of these curves has y = 0.
      }
      rises_[i] = multiply(rise, product);
      product = multiply(product, runs_[i]);
    }
    return product;
  }

  // Returns 3 x^2 + a.
  static Element<K, 3> tangent_rise(const Number& x) {
    if constexpr (K::Curve::kAIsMinus3) return scale<3>(square_add(x, minus<1>(constant<K, 1>())));
    else return scale<3>(square(x));
  }

  [[gnu::flatten]] static AffinePoints<K> gather(const PointRow* points, const std::uint32_t* indices) {
    const std::uint64_t* rows[kLanes];
#pragma GCC unroll 8
    for (std::size_t lane = 0; lane < kLanes; ++lane) rows[lane] = points[indices[lane]].words;
    W words[8];
    load_rows(rows, words);
    return {from_words<K>(words[0], words[1], words[2], words[3]),
            from_words<K>(words[4], words[5], words[6], words[7])};
  }

  // One weak reduction takes a number of magnitude 1 below 2^256.
  [[gnu::flatten]] static void store(const Number& x, const Number& y, PointRow* rows) {
    W words[8];
    to_words(weakly_reduced(x), words);
    to_words(weakly_reduced(y), words + 4);
    store_rows(words, rows->words);
  }

  Element<K, 3> runs_[PairAdditions::kEightsMax];  // The denominators of the slopes.
  Number rises_[PairAdditions::kEightsMax];        // The numerators, times all earlier denominators.
  Mask same_x_[PairAdditions::kEightsMax];
};

}  // namespace hanse::lanes
