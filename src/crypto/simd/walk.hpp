// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sums k P + m G of some eights: a table of each P's multiples, and a walk down the bits of all factors at once (Straus), which
// on secp256k1 the endomorphism has halved to 128. Written for any words, so that a test can run it with CheckedWords.
//
// A sum says nothing where z is zero: there equal or opposite points met on the way, or it is infinity.
#pragma once

#include "crypto/simd/arithmetic/group.hpp"
#include "crypto/simd/eights.hpp"

namespace hanse::lanes {

template <class K>
Element<K, 1> load(const EightNumbers& numbers) {
  using W = typename K::Words;
  return from_words<K>(W::load(numbers[0]), W::load(numbers[1]), W::load(numbers[2]), W::load(numbers[3]));
}
// Stores the numbers below p that `element` stands for, out of the form of the field.
template <class K>
void store_plain(Element<K, 1> element, EightNumbers& numbers) {
  constexpr std::uint64_t kOne[4] = {1};
  if constexpr (K::kIsMontgomery) element = multiply(element, in_all<K>(kOne));
  typename K::Words words[4];
  to_words(canonical(element), words);
  for (int w = 0; w < 4; ++w) words[w].store(numbers[w]);
}
template <class K>
AffinePoints<K> generator() { return {constant<K, K::Curve::kGenerator[0]>(), constant<K, K::Curve::kGenerator[1]>()}; }

template <class K>
class EightsWalk {
  using W = typename K::Words;
  using Mask = typename W::Mask;
  using Number = Element<K, 1>;
  static constexpr std::size_t kMade = kRows - 1;  // points of a table but P itself
  static constexpr int kHalves = K::Curve::kAIsMinus3 ? 1 : 2;
  static constexpr unsigned kBits = K::Curve::kAIsMinus3 ? 256 : 129;       // of a factor, with its sign

 public:
  struct Lanes {
    AffinePoints<K> p;
    JacobianPoints<K> made[kMade];                    // 2 P, 3 P, ...
    JacobianPoints<K> sum;
    Mask good;                                        // of the caller: no lane may have a P that is not on the curve
  };
  Lanes lanes[kEightsMax];

  void add_up(const auto& eights, std::size_t count, const GeneratorTable& generator) {
    make_multiples(count);
    for (std::size_t i = 0; i < count; ++i) walk(eights[i].factors, lanes[i], generator);
  }
  void invert_sums(std::size_t count) {
    invert_all(count, [&](std::size_t i) -> Number& { return lanes[i].sum.z; });
  }
  // z holds its own inverse already.
  static AffinePoints<K> affine(const JacobianPoints<K>& p) {
    const auto zz = square(p.z);
    return {multiply(p.x, zz), multiply(p.y, multiply(p.z, zz))};
  }

  // Stores the y of each sum. Leaves z inverted.
  void store_y(VerifyEight* eights, std::size_t count) {
    invert_sums(count);
    for (std::size_t i = 0; i < count; ++i) store_plain(affine(lanes[i].sum).y, eights[i].y);
  }

  void make_generator_table(GeneratorTable& table) { put_multiples(generator<K>(), table.rows); }

 protected:
  JacobianPoints<K>& made(std::size_t i) { return lanes[i / kMade].made[i % kMade]; }

  // Of one base in all lanes. The first rows are the table of eight Ps that are this base; then eight rows at a time, each 8 times
  // the base more than the last eight.
  void put_multiples(const AffinePoints<K>& base, std::uint64_t (&rows)[kGeneratorRows][8]) {
    static_assert(kRows == 16, "the last eight of them, 9 to 16, plus 8 are no equal points");
    lanes[0].p = base;
    make_multiples(1);
    put_table(lanes[0]);
    for (std::size_t k = 0; k < kRows; ++k)
      for (int w = 0; w < 8; ++w) rows[k][w] = table_.rows[k][0][w];
    const std::uint64_t* from[kLanes];
    for (std::size_t lane = 0; lane < kLanes; ++lane) from[lane] = rows[kLanes - 1];
    const AffinePoints<K> step = load_points(from);
    for (std::size_t lane = 0; lane < kLanes; ++lane) from[lane] = rows[kRows - kLanes + lane];
    const AffinePoints<K> first_eight = load_points(from);
    JacobianPoints<K> last{first_eight.x, first_eight.y, constant<K, 1>()};
    for (std::size_t first = kRows; first < kGeneratorRows;) {
      std::size_t count = 0;
      for (; count < kEightsMax * kMade && first + count * kLanes < kGeneratorRows; ++count)
        made(count) = last = sum_of(last, step.x, step.y);
      invert_all(count, [&](std::size_t i) -> Number& { return made(i).z; });
      for (std::size_t i = 0; i < count; ++i, first += kLanes) put_rows(affine(made(i)), rows[first]);
    }
  }

  void make_multiples(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      Lanes& own = lanes[i];
      JacobianPoints<K> last{own.p.x, own.p.y, constant<K, 1>()};
      for (std::size_t k = 2; k <= kRows; ++k) {
        if (k % 2 == 0) last = doubled(k == 2 ? last : own.made[k / 2 - 2]);
        else last = sum_of(last, own.p.x, own.p.y);
        own.made[k - 2] = last;
      }
    }
    invert_all(count * kMade, [&](std::size_t i) -> Number& { return made(i).z; });
  }

  // Every number to its inverse with one inversion (Montgomery's trick); a zero stays zero and spoils no other.
  template <class NumberAt>
  void invert_all(std::size_t count, NumberAt at) {
    Number product = constant<K, 1>();
    Mask zeros[kEightsMax * kMade];
    for (std::size_t i = 0; i < count; ++i) {
      zeros[i] = is_zero(at(i));
      if (zeros[i]) at(i) = select(zeros[i], constant<K, 1>(), at(i));
      prefix_[i] = product;
      product = multiply(product, at(i));
    }
    Number rest = inverse(product);
    for (std::size_t i = count; i-- > 0;) {
      const Number inverted = multiply(rest, prefix_[i]);
      rest = multiply(rest, at(i));
      at(i) = select(zeros[i], constant<K, 0>(), inverted);
    }
  }

  static void put_rows(const AffinePoints<K>& p, std::uint64_t* rows) {
    W words[8];
    to_words(canonical(p.x), words);
    to_words(canonical(p.y), words + 4);
    store_rows(words, rows);
  }
  [[gnu::flatten]] static AffinePoints<K> load_points(const std::uint64_t* const (&rows)[kLanes]) {
    W words[8];
    load_rows(rows, words);
    return {from_words<K>(words[0], words[1], words[2], words[3]), from_words<K>(words[4], words[5], words[6], words[7])};
  }
  void put_table(const Lanes& own) {
    put_rows(own.p, table_.rows[0][0]);
    for (std::size_t k = 1; k < kRows; ++k) put_rows(affine(own.made[k - 1]), table_.rows[k][0]);
  }

  // The signed digit of `kSize` bits at bit `from` (Booth): from -2^(kSize - 1) to 2^(kSize - 1).
  struct Digits {
    std::uint64_t size[kLanes];
    Mask negative, zero;
  };
  template <unsigned kSize>
  static Digits digits(const Factors& factors, int which, unsigned from) {
    const EightNumbers& number = factors.number[which];
    // One bit more than the digit, from the one below it on.
    const unsigned word = from == 0 ? 0 : (from - 1) / 64, shift = from == 0 ? 0 : (from - 1) % 64;
    W bits = from == 0 ? left<1>(W::load(number[0])) : right_by(W::load(number[word]), shift);
    if (shift + kSize >= 64 && word < 3) bits = bits | left_by(W::load(number[word + 1]), 64 - shift);
    const W raw = bits & W::all((1u << (kSize + 1)) - 1);
    const W rounded = right<1>(raw + W::all(1));
    const Mask upper = static_cast<Mask>(~is_zero(right<kSize>(raw)));
    const W size = select(upper, W::all(1u << kSize) - rounded, rounded);
    Digits out;
    out.zero = is_zero(size);
    out.negative = static_cast<Mask>(upper ^ factors.negative[which]);
    size.store(out.size);
    return out;
  }

  // sum += digit * point, where row_of(lane, k) is k + 1 times the lane's point, or times lambda that point.
  template <bool kTimesLambda = false, class RowOf>
  static void add_digits(JacobianPoints<K>& sum, Mask& infinite, const Digits& digits, RowOf row_of) {
    const std::uint64_t* rows[kLanes];
    for (std::size_t lane = 0; lane < kLanes; ++lane) rows[lane] = row_of(lane, digits.size[lane] - (digits.size[lane] != 0));
    AffinePoints<K> point = load_points(rows);
    if constexpr (kTimesLambda) point.x = multiply(point.x, constant<K, kBeta>());
    add_points(sum, infinite, digits, point);
  }
  static void add_points(JacobianPoints<K>& sum, Mask& infinite, const Digits& digits, const AffinePoints<K>& point) {
    const auto y = negate(point.y, digits.negative);
    const auto added = sum_of(sum, point.x, y);
    const Mask first = static_cast<Mask>(infinite & ~digits.zero), later = static_cast<Mask>(~infinite & ~digits.zero);
    sum = later == 0xff ? added : select(later, added, sum);
    if (first) sum = select(first, JacobianPoints<K>{point.x, weakly_reduced(y), constant<K, 1>()}, sum);
    infinite = static_cast<Mask>(infinite & digits.zero);
  }

  void walk(const Factors& factors, Lanes& own, const GeneratorTable& generator) {
    put_table(own);
    constexpr unsigned kBitsUp = (kBits + kWindow - 1) / kWindow * kWindow, kBitsUpG = (kBits + kGeneratorWindow - 1) / kGeneratorWindow * kGeneratorWindow;
    JacobianPoints<K> sum{own.p.x, own.p.y, constant<K, 1>()};   // no matter what while it counts as infinite
    constexpr Mask kAll = 0xff;
    Mask infinite = kAll;
    for (unsigned bit = kBitsUp > kBitsUpG ? kBitsUp : kBitsUpG; bit-- > 0;) {
      if (infinite != kAll) sum = double_once(sum);
      if (bit % kWindow == 0 && bit < kBitsUp) {
        const auto row_of = [&](std::size_t lane, std::size_t k) { return table_.rows[k][lane]; };
        add_digits(sum, infinite, digits<kWindow>(factors, Factors::kOfP, bit), row_of);
        if constexpr (kHalves == 2) add_digits<true>(sum, infinite, digits<kWindow>(factors, Factors::kOfPLambda, bit), row_of);
      }
      if (bit % kGeneratorWindow == 0 && bit < kBitsUpG) {
        const auto row_of = [&](std::size_t, std::size_t k) { return generator.rows[k]; };
        add_digits(sum, infinite, digits<kGeneratorWindow>(factors, Factors::kOfG, bit), row_of);
        if constexpr (kHalves == 2) add_digits<true>(sum, infinite, digits<kGeneratorWindow>(factors, Factors::kOfGLambda, bit), row_of);
      }
    }
    own.sum = select(infinite, JacobianPoints<K>{sum.x, sum.y, constant<K, 0>()}, sum);
  }
  [[gnu::noinline]] static JacobianPoints<K> double_once(const JacobianPoints<K>& p) { return doubled(p); }

  Number prefix_[kEightsMax * kMade];
  EightTable table_;
};

template <class W>
void make_generator_table(Group group, GeneratorTable& table) {
  const auto make = [&]<class C>() {
    EightsWalk<Field<W, C>> walk;
    walk.make_generator_table(table);
  };
  switch (group) {
    case Group::secp256k1: return make.template operator()<Secp256k1>();
    case Group::sm2: return make.template operator()<Sm2>();
    case Group::p256: return make.template operator()<P256>();
  }
}

}  // namespace hanse::lanes
