// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Products of 52-bit words for CPUs whose vectors only multiply floating point. A double holds 53 bits exactly, and a fused
// multiply-add rounds once, so that two of them give both halves of a 104-bit product (TwoProductFMA; Ogita, Rump, Oishi
// 2005). It takes rounding towards zero, which TowardsZero sets for as long as it lives.
// R is a kind of register: R::Words and R::Doubles, R::fused(a, b, c) = a b + c, and R::all.
#pragma once

#include <immintrin.h>

#include <cstdint>

namespace hanse::lanes {

class TowardsZero {
 public:
  [[gnu::always_inline]] TowardsZero() : before_(_MM_GET_ROUNDING_MODE()) { _MM_SET_ROUNDING_MODE(_MM_ROUND_TOWARD_ZERO); }
  [[gnu::always_inline]] ~TowardsZero() { _MM_SET_ROUNDING_MODE(before_); }
  TowardsZero(const TowardsZero&) = delete;
  TowardsZero& operator=(const TowardsZero&) = delete;

 private:
  const unsigned before_;
};

// A word below 2^52 under the exponent of 2^52 is 2^52 + word. The sum of a product and 2^104 keeps the bits above the
// 52nd, and what that leaves of the product, put upon 2^52, the others.
inline constexpr std::uint64_t kExponent52 = 0x433ull << 52, kExponent104 = 0x467ull << 52;
inline constexpr double kTwo52 = 0x1p52, kTwo104 = 0x1p104;

template <class R>
inline typename R::Doubles as_doubles(typename R::Words words) {
  return R::doubles(words | R::all(kExponent52)) - R::all(kTwo52);
}
template <class R>
inline typename R::Doubles upper_part(typename R::Doubles a, typename R::Doubles b) { return R::fused(a, b, R::all(kTwo104)); }

// sum + the low (high) 52 bits of the 104-bit product of two words below 2^52.
template <class R>
inline typename R::Words add_high(typename R::Words sum, typename R::Words a, typename R::Words b) {
  return sum + (R::words(upper_part<R>(as_doubles<R>(a), as_doubles<R>(b))) - R::all(kExponent104));
}
template <class R>
inline typename R::Words add_low(typename R::Words sum, typename R::Words a, typename R::Words b) {
  const typename R::Doubles x = as_doubles<R>(a), y = as_doubles<R>(b);
  return sum + (R::words(R::fused(x, y, R::all(kTwo104 + kTwo52) - upper_part<R>(x, y))) - R::all(kExponent52));
}

}  // namespace hanse::lanes
