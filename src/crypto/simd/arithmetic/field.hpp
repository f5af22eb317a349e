// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Numbers modulo the prime of a curve, eight at a time: five limbs of 52 bits, which is what the multiplier of AVX-512 IFMA
// takes. F names the curve and the vector of eight words: those of words_*.hpp, in tests CheckedWords.
//
// Bounds. The multiplier looks at 52 bits of a factor, so no limb may ever be longer. An Element<F, M> promises
//   limbs 0 to 3 < 2^52,  value < M * (2^256 + 2^232),  M <= 15,
// so limb 4 < M * (2^48 + 2^24) < 2^52 as well. A product has M = 1; a sum has the sum of both, a difference one more than
// that. M is part of the type: what could grow too long does not compile. Columns<F, C> are five sums that nobody carried
// yet, each >= 0 and < C * 2^52.
#pragma once

#include "crypto/simd/arithmetic/curves.hpp"

namespace hanse::lanes {

inline constexpr std::uint64_t kFold256 = 0x1000003d1;              // 2^256 mod p of secp256k1
inline constexpr std::uint64_t kFold260 = kFold256 << 4;            // 2^260 mod p, 37 bits

template <class K, int M>
struct Element {
  static_assert(M >= 1 && M <= 15);
  using W = typename K::Words;
  W limb[5];

  Element() = default;
  // Limb by limb, where gcc would call memcpy.
  [[gnu::always_inline]] Element(const Element& other)
      : limb{other.limb[0], other.limb[1], other.limb[2], other.limb[3], other.limb[4]} {}
  [[gnu::always_inline]] Element& operator=(const Element& other) {
    limb[0] = other.limb[0], limb[1] = other.limb[1], limb[2] = other.limb[2], limb[3] = other.limb[3],
    limb[4] = other.limb[4];
    return *this;
  }
  Element(const W& l0, const W& l1, const W& l2, const W& l3, const W& l4) : limb{l0, l1, l2, l3, l4} {}
  template <int N>
    requires(N < M)
  Element(const Element<K, N>& smaller) : limb{smaller.limb[0], smaller.limb[1], smaller.limb[2], smaller.limb[3], smaller.limb[4]} {}
};

template <class K, int C>
struct Columns {
  typename K::Words sum[5];
};

// Five columns below 2^60 to limbs. The caller knows from the value how large the last becomes.
template <class K, int M, class W>
[[gnu::always_inline]] inline Element<K, M> carry(W c0, W c1, W c2, W c3, W c4) {
  const W mask = W::all(kLimbMask);
  c1 = c1 + right<52>(c0);
  c2 = c2 + right<52>(c1);
  c3 = c3 + right<52>(c2);
  c4 = c4 + right<52>(c3);
  return {c0 & mask, c1 & mask, c2 & mask, c3 & mask, c4};
}

// A multiple of p, written with limbs so large that F elements of together magnitude S can be taken away limb by limb:
// (S + 1) p with F borrowed into each limb from the one above. Limbs 0 to 3 are at least F (2^52 - 1) and below
// (F + 1) 2^52. Limb 4 is at least (S + 1) (2^48 - 2^16 - 1) - F, and that is at least S (2^48 + 2^24).
template <class K, int F, int S>
struct Bias {
  static_assert(F >= 1 && F <= 13 && S >= 0 && S <= 120);
  using W = typename K::Words;
  template <int I>
  [[gnu::always_inline]] static W all() {
    constexpr std::uint64_t word = limb(I);
    return W::all(word);
  }
  static constexpr std::uint64_t limb(int i) {
    unsigned __int128 multiple = 0;
    for (int k = 0; k < i; ++k) multiple = (multiple + static_cast<unsigned __int128>(K::kPrime.limb[k]) * (S + 1)) >> 52;
    multiple += static_cast<unsigned __int128>(K::kPrime.limb[i]) * (S + 1);
    const auto own = static_cast<std::uint64_t>(i < 4 ? multiple & kLimbMask : multiple);
    return own + (i < 4 ? std::uint64_t{F} << 52 : 0) - (i > 0 ? F : 0);
  }
};
// What a Montgomery reduction takes out of a column before it has put anything in: one word.
template <class K>
inline constexpr int kSpare = K::kIsMontgomery ? 1 : 0;

template <int F, class W>
[[gnu::always_inline]] inline W times(const W& a) {
  static_assert(F == 1 || F == 2 || F == 3 || F == 4 || F == 8);
  if constexpr (F == 1) return a;
  else if constexpr (F == 3) return a + left<1>(a);
  else return left<F == 2 ? 1 : F == 4 ? 2 : 3>(a);
}

// -F a, and -F a - H b, plus a multiple of p. For the sum in multiply_add: there it costs no carry of its own.
template <int F, class K, int M>
[[gnu::always_inline]] inline Columns<K, F + kSpare<K> + 1> minus(const Element<K, M>& a) {
  using B = Bias<K, F + kSpare<K>, F * M>;
  return {{B::template all<0>() - times<F>(a.limb[0]), B::template all<1>() - times<F>(a.limb[1]), B::template all<2>() - times<F>(a.limb[2]),
           B::template all<3>() - times<F>(a.limb[3]), B::template all<4>() - times<F>(a.limb[4])}};
}
template <int F, int H, class K, int M, int N>
[[gnu::always_inline]] inline Columns<K, F + H + kSpare<K> + 1> minus(const Element<K, M>& a, const Element<K, N>& b) {
  using B = Bias<K, F + H + kSpare<K>, F * M + H * N>;
  return {{B::template all<0>() - times<F>(a.limb[0]) - times<H>(b.limb[0]), B::template all<1>() - times<F>(a.limb[1]) - times<H>(b.limb[1]),
           B::template all<2>() - times<F>(a.limb[2]) - times<H>(b.limb[2]), B::template all<3>() - times<F>(a.limb[3]) - times<H>(b.limb[3]),
           B::template all<4>() - times<F>(a.limb[4]) - times<H>(b.limb[4])}};
}

template <int F, class K, int M>
[[gnu::always_inline]] inline Element<K, F * M> scale(const Element<K, M>& a) {
  return carry<K, F * M>(times<F>(a.limb[0]), times<F>(a.limb[1]), times<F>(a.limb[2]), times<F>(a.limb[3]), times<F>(a.limb[4]));
}
template <class K, int M, int N>
[[gnu::always_inline]] inline Element<K, M + N> add(const Element<K, M>& a, const Element<K, N>& b) {
  return carry<K, M + N>(a.limb[0] + b.limb[0], a.limb[1] + b.limb[1], a.limb[2] + b.limb[2], a.limb[3] + b.limb[3], a.limb[4] + b.limb[4]);
}
// F a - b.
template <int F, class K, int M, int N>
[[gnu::always_inline]] inline Element<K, F * M + N + 1> subtract(const Element<K, M>& a, const Element<K, N>& b) {
  const auto less = minus<1>(b);
  return carry<K, F * M + N + 1>(times<F>(a.limb[0]) + less.sum[0], times<F>(a.limb[1]) + less.sum[1], times<F>(a.limb[2]) + less.sum[2],
                                 times<F>(a.limb[3]) + less.sum[3], times<F>(a.limb[4]) + less.sum[4]);
}
// -a in the lanes of the mask.
template <class K, int M>
[[gnu::always_inline]] inline Element<K, M + 1> negate(const Element<K, M>& a, typename K::Words::Mask mask) {
  const auto less = minus<1>(a);
  return carry<K, M + 1>(select(mask, less.sum[0], a.limb[0]), select(mask, less.sum[1], a.limb[1]), select(mask, less.sum[2], a.limb[2]),
                         select(mask, less.sum[3], a.limb[3]), select(mask, less.sum[4], a.limb[4]));
}
template <class K, int M>
[[gnu::always_inline]] inline Element<K, M> select(typename K::Words::Mask mask, const Element<K, M>& set, const Element<K, M>& clear) {
  return {select(mask, set.limb[0], clear.limb[0]), select(mask, set.limb[1], clear.limb[1]), select(mask, set.limb[2], clear.limb[2]),
          select(mask, set.limb[3], clear.limb[3]), select(mask, set.limb[4], clear.limb[4])};
}

// Ten columns of one or two products. A product gives a column at most nine words below 2^52: two products and the nine of
// a sum leave every column below 2^57.
template <class K>
struct Product {
  using W = typename K::Words;
  W c0, c1, c2, c3, c4, c5, c6, c7, c8, c9;

  // A Montgomery reduction begins with p in both halves, whose limbs have the spare words.
  [[gnu::always_inline]] static Product zero() { return of(start().sum); }
  [[gnu::always_inline]] static Product of(const W (&sum)[5]) {  // of Columns<K, 13> at most
    const Columns<K, 2> own = start();
    const W (&low)[5] = K::kIsMontgomery ? own.sum : sum, (&high)[5] = K::kIsMontgomery ? sum : own.sum;
    return {low[0], low[1], low[2], low[3], low[4], high[0], high[1], high[2], high[3], high[4]};
  }
  [[gnu::always_inline]] static Columns<K, 2> start() {
    using B = Bias<K, 1, 0>;
    if constexpr (K::kIsMontgomery) return {{B::template all<0>(), B::template all<1>(), B::template all<2>(), B::template all<3>(), B::template all<4>()}};
    const W none = W::all(0);
    return {{none, none, none, none, none}};
  }

  template <int M, int N>
  [[gnu::always_inline]] inline void add(const Element<K, M>& a, const Element<K, N>& b) {
    static_assert(M * N <= 120);
    const W &a0 = a.limb[0], &a1 = a.limb[1], &a2 = a.limb[2], &a3 = a.limb[3], &a4 = a.limb[4];
    const W &b0 = b.limb[0], &b1 = b.limb[1], &b2 = b.limb[2], &b3 = b.limb[3], &b4 = b.limb[4];
    c0 = add_low(c0, a0, b0); c1 = add_low(c1, a0, b1); c2 = add_low(c2, a0, b2); c3 = add_low(c3, a0, b3); c4 = add_low(c4, a0, b4);
    c1 = add_high(c1, a0, b0); c2 = add_high(c2, a0, b1); c3 = add_high(c3, a0, b2); c4 = add_high(c4, a0, b3); c5 = add_high(c5, a0, b4);
    c1 = add_low(c1, a1, b0); c2 = add_low(c2, a1, b1); c3 = add_low(c3, a1, b2); c4 = add_low(c4, a1, b3); c5 = add_low(c5, a1, b4);
    c2 = add_high(c2, a1, b0); c3 = add_high(c3, a1, b1); c4 = add_high(c4, a1, b2); c5 = add_high(c5, a1, b3); c6 = add_high(c6, a1, b4);
    c2 = add_low(c2, a2, b0); c3 = add_low(c3, a2, b1); c4 = add_low(c4, a2, b2); c5 = add_low(c5, a2, b3); c6 = add_low(c6, a2, b4);
    c3 = add_high(c3, a2, b0); c4 = add_high(c4, a2, b1); c5 = add_high(c5, a2, b2); c6 = add_high(c6, a2, b3); c7 = add_high(c7, a2, b4);
    c3 = add_low(c3, a3, b0); c4 = add_low(c4, a3, b1); c5 = add_low(c5, a3, b2); c6 = add_low(c6, a3, b3); c7 = add_low(c7, a3, b4);
    c4 = add_high(c4, a3, b0); c5 = add_high(c5, a3, b1); c6 = add_high(c6, a3, b2); c7 = add_high(c7, a3, b3); c8 = add_high(c8, a3, b4);
    c4 = add_low(c4, a4, b0); c5 = add_low(c5, a4, b1); c6 = add_low(c6, a4, b2); c7 = add_low(c7, a4, b3); c8 = add_low(c8, a4, b4);
    c5 = add_high(c5, a4, b0); c6 = add_high(c6, a4, b1); c7 = add_high(c7, a4, b2); c8 = add_high(c8, a4, b3); c9 = add_high(c9, a4, b4);
  }

  // The square of a: what stands twice in it is added once and doubled.
  template <int M>
  [[gnu::always_inline]] inline void add_square(const Element<K, M>& a) {
    static_assert(M * M <= 120);
    const W &a0 = a.limb[0], &a1 = a.limb[1], &a2 = a.limb[2], &a3 = a.limb[3], &a4 = a.limb[4];
    const W none = W::all(0);
    W d1 = none, d2 = none, d3 = none, d4 = none, d5 = none, d6 = none, d7 = none, d8 = none;
    d1 = add_low(d1, a0, a1); d2 = add_low(d2, a0, a2); d3 = add_low(d3, a0, a3); d4 = add_low(d4, a0, a4);
    d5 = add_high(d5, a0, a4); d2 = add_high(d2, a0, a1); d3 = add_high(d3, a0, a2); d4 = add_high(d4, a0, a3);
    d6 = add_high(d6, a1, a4); d7 = add_high(d7, a2, a4); d8 = add_high(d8, a3, a4); d3 = add_low(d3, a1, a2);
    d4 = add_low(d4, a1, a3); d5 = add_low(d5, a1, a4); d6 = add_low(d6, a2, a4); d7 = add_low(d7, a3, a4);
    d4 = add_high(d4, a1, a2); d5 = add_high(d5, a1, a3); d6 = add_high(d6, a2, a3);
    d5 = add_low(d5, a2, a3);
    c1 = c1 + left<1>(d1); c2 = c2 + left<1>(d2); c3 = c3 + left<1>(d3); c4 = c4 + left<1>(d4);
    c5 = c5 + left<1>(d5); c6 = c6 + left<1>(d6); c7 = c7 + left<1>(d7); c8 = c8 + left<1>(d8);
    c0 = add_low(c0, a0, a0); c1 = add_high(c1, a0, a0); c2 = add_low(c2, a1, a1); c3 = add_high(c3, a1, a1);
    c4 = add_low(c4, a2, a2); c5 = add_high(c5, a2, a2); c6 = add_low(c6, a3, a3); c7 = add_high(c7, a3, a3);
    c8 = add_low(c8, a4, a4); c9 = add_high(c9, a4, a4);
  }

  [[gnu::always_inline]] inline Element<K, 1> reduced() const {
    if constexpr (K::kIsMontgomery) return divided();
    else return folded();
  }

  // Columns 5 to 9 stand for less than 240 * (2^256 + 2^232)^2 / 2^260 < 2^260, so carried they are five limbs. Times
  // 2^260 mod p they add at most two words to a column and a sixth column < 2^37. What is above 2^256 is then t < 2^41 +
  // 2^9, and t * (2^256 mod p) < 2^75. Column 3 hands less than 2^6 to limb 4, so the value is below 2^256 + 2^214: magnitude 1.
  [[gnu::always_inline]] inline Element<K, 1> folded() const {
    const W fold = W::all(kFold260), top_fold = W::all(kFold256);
    const W h6 = c6 + right<52>(c5), h7 = c7 + right<52>(h6), h8 = c8 + right<52>(h7), h9 = c9 + right<52>(h8);
    const W f5 = low52(c5), f6 = low52(h6), f7 = low52(h7), f8 = low52(h8);
    const W above = add_high(W::all(0), h9, fold);
    const W s4 = add_high(add_low(c4, h9, fold), f8, fold);
    const W s3 = add_high(add_low(c3, f8, fold), f7, fold);
    const W s2 = add_high(add_low(c2, f7, fold), f6, fold);
    const W s1 = add_high(add_low(c1, f6, fold), f5, fold);
    const W s0 = add_low(c0, f5, fold);
    const W t = left<4>(above) + right<48>(s4);
    return carry<K, 1>(add_low(s0, t, top_fold), add_high(s1, t, top_fold), s2, s3, s4 & W::all(kTopMask));
  }

  // The product over 2^260, modulo p: five multiples of p, each below 2^52 p times the place of its column, clear columns 0
  // to 4. What stays is below 240 / 16 * 2^256 from the product, p from those multiples and 121 p from what was added, so
  // t < 2^8; once t 2^256 has become t (2^256 mod p) < 2^232 - 2^216, and column 3 has handed less than 2^7 to limb 4, magnitude 1.
  [[gnu::always_inline]] inline Element<K, 1> divided() const {
    W c[10] = {c0, c1, c2, c3, c4, c5, c6, c7, c8, c9};
    K::Curve::clear_lowest(c);
    K::Curve::clear_lowest(c + 1);
    K::Curve::clear_lowest(c + 2);
    K::Curve::clear_lowest(c + 3);
    K::Curve::clear_lowest(c + 4);
    const W t = right<48>(c[9]);
    c[9] = c[9] & W::all(kTopMask);
    K::Curve::add_top(c + 5, t);
    return carry<K, 1>(c[5], c[6], c[7], c[8], c[9]);
  }
};

template <class K, int M, int N>
[[gnu::always_inline]] inline Element<K, 1> multiply(const Element<K, M>& a, const Element<K, N>& b) {
  auto product = Product<K>::zero();
  product.add(a, b);
  return product.reduced();
}
template <class K, int M>
[[gnu::always_inline]] inline Element<K, 1> square(const Element<K, M>& a) {
  auto product = Product<K>::zero();
  product.add_square(a);
  return product.reduced();
}
template <class K, int M, int N, int C>
[[gnu::always_inline]] inline Element<K, 1> multiply_add(const Element<K, M>& a, const Element<K, N>& b, const Columns<K, C>& sum) {
  static_assert(C <= 13);
  auto product = Product<K>::of(sum.sum);
  product.add(a, b);
  return product.reduced();
}
template <class K, int M, int C>
[[gnu::always_inline]] inline Element<K, 1> square_add(const Element<K, M>& a, const Columns<K, C>& sum) {
  static_assert(C <= 13);
  auto product = Product<K>::of(sum.sum);
  product.add_square(a);
  return product.reduced();
}
// a b + c d, reduced once.
template <class K, int M, int N, int O, int P>
[[gnu::always_inline]] inline Element<K, 1> multiply_two(const Element<K, M>& a, const Element<K, N>& b, const Element<K, O>& c,
                                                         const Element<K, P>& d) {
  auto product = Product<K>::zero();
  product.add(a, b);
  product.add(c, d);
  return product.reduced();
}

// a + t (2^256 mod p), not carried; t < 16.
template <class K, int M, class W>
Columns<K, 4> with_folded(const Element<K, M>& a, const W& t) {
  Columns<K, 4> out{{a.limb[0], a.limb[1], a.limb[2], a.limb[3], a.limb[4]}};
  const auto fold = [&]<int I>() __attribute__((always_inline)) {
    constexpr std::uint64_t part = K::kRest.limb[I];
    if constexpr (part != 0) out.sum[I] = add_low(out.sum[I], t, W::all(part));
    if constexpr (part >> 48 != 0) out.sum[I + 1] = add_high(out.sum[I + 1], t, W::all(part));   // not the last: it is below 2^48
  };
  fold.template operator()<0>(), fold.template operator()<1>(), fold.template operator()<2>(), fold.template operator()<3>(), fold.template operator()<4>();
  return out;
}
// The same number with magnitude 1: at most 15 times 2^256 is folded.
template <class K, int M>
Element<K, 1> weakly_reduced(const Element<K, M>& a) {
  using W = typename K::Words;
  const Element<K, 1> rest(a.limb[0], a.limb[1], a.limb[2], a.limb[3], a.limb[4] & W::all(kTopMask));
  const auto c = with_folded(rest, right<48>(a.limb[4]));
  return carry<K, 1>(c.sum[0], c.sum[1], c.sum[2], c.sum[3], c.sum[4]);
}
// The one representative below p. The first reduction leaves at most 2^256 + 15 * 2^224, the second less than 2^256 < 2 p;
// adding 2^256 - p then shows in bit 256 whether p goes once more into it.
template <class K, int M>
Element<K, 1> canonical(const Element<K, M>& a) {
  using W = typename K::Words;
  const Element<K, 1> b = weakly_reduced(weakly_reduced(a));
  const auto more = with_folded(b, W::all(1));
  const auto c = carry<K, 2>(more.sum[0], more.sum[1], more.sum[2], more.sum[3], more.sum[4]);
  const auto below = is_zero(right<48>(c.limb[4]));
  const Element<K, 1> rest(c.limb[0], c.limb[1], c.limb[2], c.limb[3], c.limb[4] & W::all(kTopMask));
  return select(below, b, rest);
}
template <class K, int M>
typename K::Words::Mask is_zero(const Element<K, M>& a) {
  const auto c = canonical(a);
  return is_zero(c.limb[0] | c.limb[1] | c.limb[2] | c.limb[3] | c.limb[4]);
}

// Four 64-bit words, the lowest first, as they are: a number below 2^256, in the form of its field.
template <class K, class W>
[[gnu::always_inline]] inline Element<K, 1> from_words(const W& w0, const W& w1, const W& w2, const W& w3) {
  const W mask = W::all(kLimbMask);
  return {w0 & mask, (right<52>(w0) | left<12>(w1)) & mask, (right<40>(w1) | left<24>(w2)) & mask,
          (right<28>(w2) | left<36>(w3)) & mask, right<16>(w3)};
}
template <class K, class W>
void to_words(const Element<K, 1>& canonical_number, W* words) {
  const auto& limb = canonical_number.limb;
  words[0] = limb[0] | left<52>(limb[1]);
  words[1] = right<12>(limb[1]) | left<40>(limb[2]);
  words[2] = right<24>(limb[2]) | left<28>(limb[3]);
  words[3] = right<36>(limb[3]) | left<16>(limb[4]);
}
// A constant, and any number, in the form of the field.
template <class K, Words256 kNumber>
Element<K, 1> constant() {
  using W = typename K::Words;
  constexpr Limbs own = limbs_of(shifted(kNumber, K::Curve::kForm, K::Curve::kPrime));
  return {W::all(own.limb[0]), W::all(own.limb[1]), W::all(own.limb[2]), W::all(own.limb[3]), W::all(own.limb[4])};
}
template <class K, std::uint64_t kNumber>
Element<K, 1> constant() { return constant<K, Words256{{kNumber}}>(); }
template <class K>
Element<K, 1> formed(const Element<K, 1>& number) {
  if constexpr (K::kIsMontgomery) return multiply(number, constant<K, shifted({{1}}, K::Curve::kForm, K::Curve::kPrime)>());
  else return number;
}

template <class K>
[[gnu::noinline]] Element<K, 1> square_times(Element<K, 1> a, int count) {
  for (int i = 0; i < count; ++i) a = square(a);
  return a;
}

// Four words, the lowest first, in all lanes, and those of the first lane.
template <class K, class W = typename K::Words>
Element<K, 1> in_all(const std::uint64_t* words) {
  return from_words<K>(W::all(words[0]), W::all(words[1]), W::all(words[2]), W::all(words[3]));
}
template <class K>
void put_first(const Element<K, 1>& number, std::uint64_t (&out)[4]) {
  typename K::Words words[4];
  to_words(canonical(number), words);
  for (int w = 0; w < 4; ++w) {
    alignas(64) std::uint64_t lanes[8];
    words[w].store(lanes);
    out[w] = lanes[0];
  }
}
// Lane l gets the number of lane l + by, modulo 8.
template <class K>
Element<K, 1> rotated(const Element<K, 1>& number, unsigned by) {
  Element<K, 1> out;
  for (int i = 0; i < 5; ++i) {
    alignas(64) std::uint64_t twice[16];
    number.limb[i].store(twice), number.limb[i].store(twice + 8);
    out.limb[i] = K::Words::load(twice + by);
  }
  return out;
}

// Zero stays zero. Euclid's algorithm inverts the product of all lanes in a sixth of the time that a^(p - 2) takes.
template <class K>
[[gnu::noinline]] Element<K, 1> inverse(const Element<K, 1>& a) {
  const auto zeros = is_zero(a);
  const auto one = select(zeros, constant<K, 1>(), a);
  const auto two = multiply(one, rotated(one, 4)), four = multiply(two, rotated(two, 2));
  Words256 eight;
  put_first(multiply(four, rotated(four, 1)), eight.word);
  const auto of_eight =
      formed(formed(in_all<K>(inverse_modulo(eight, K::Curve::kPrime).word)));  // the form was inverted too
  const auto others = multiply(multiply(rotated(one, 4), rotated(two, 2)), rotated(four, 1));
  return select(zeros, constant<K, 0>(), multiply(of_eight, others));
}

// a^((p + 1) / 4) for secp256k1: 223 ones, 0, 22 ones, 0000, 11, 00. A root of a where a has one; p = 3 mod 4. Each run
// of ones x(k) = a^(2^k - 1) comes from shorter ones, x(i + j) = x(i)^(2^j) x(j).
template <class K>
[[gnu::noinline]] Element<K, 1> root_candidate(const Element<K, 1>& a) {
  const auto join = [](const Element<K, 1>& head, int length, const Element<K, 1>& tail) {
    return multiply(square_times(head, length), tail);
  };
  const auto x2 = join(a, 1, a), x3 = join(x2, 1, a), x6 = join(x3, 3, x3), x9 = join(x6, 3, x3), x11 = join(x9, 2, x2);
  const auto x22 = join(x11, 11, x11), x44 = join(x22, 22, x22), x88 = join(x44, 44, x44), x176 = join(x88, 88, x88);
  const auto x223 = join(join(x176, 44, x44), 3, x3);
  return square_times(join(join(x223, 23, x22), 6, x2), 2);
}

}  // namespace hanse::lanes
