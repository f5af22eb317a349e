// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signatures of keys that sign again and again. With the combs of the key and of the generator (eights.hpp), a sum is
// eight columns of eight points each: column j takes bit j of every byte of both factors, and counts 2^j times.
//
// The columns of all signatures are added up side by side, in affine form. They share one inversion in each round, so
// that an addition takes six products instead of eleven.
#pragma once

#include "crypto/simd/verify_eights.hpp"

namespace hanse::lanes {

template <class K>
class SignerTables : EightsWalk<K> {
  using Walk = EightsWalk<K>;
  using Mask = typename K::Words::Mask;
  using Number = Element<K, 1>;
  static constexpr std::size_t kColumns = kToothBits, kTogether = kEightsMax * kColumns;
  static_assert(kCombRows / 2 <= kTogether && kTogether <= kCombRows);

 public:
  // Of up to eight keys that are points of the curve. Null: not this lane's.
  void make(const VerifyEight& keys, SignerTable* const (&tables)[kLanes]) {
    make_teeth({formed(load<K>(keys.key_x)), formed(load<K>(keys.key_y)), constant<K, 1>()});
    for (std::size_t comb = 0; comb < kCombs; ++comb) {
      sums_[0] = Walk::affine(this->made(comb * kTeeth + kTeeth - 1));
      for (std::size_t tooth = 0, count = 1; count < kCombRows; ++tooth, count *= 2) {
        const AffinePoints<K> twice = Walk::affine(this->made(comb * kTeeth + tooth));
        // An odd and an even multiple of the first tooth, both small, are neither equal nor opposite.
        static_cast<void>(add_each(count, sums_ + count, [&](std::size_t) { return twice; }));
      }
      for (std::size_t row = 0; row < kCombRows; ++row) {
        alignas(64) std::uint64_t points[kLanes][8];
        Walk::put_rows(sums_[row], points[0]);
        for (std::size_t lane = 0; lane < kLanes; ++lane)
          for (std::size_t w = 0; tables[lane] && w < 8; ++w) tables[lane]->rows[comb][row][w] = points[lane][w];
      }
    }
  }

  // The table of lane l of eight i is tables[kLanes * i + l]. None is null, whether or not its lane is in use.
  void verify(VerifyEight* eights, std::size_t count, const SignerTable* const* tables, const SignerTable& generator) {
    const Mask spoilt = add_up_columns(eights, count, tables, generator);
    for (std::size_t i = 0; i < count; ++i) {
      const AffinePoints<K>* column = sums_ + i * kColumns;
      JacobianPoints<K> sum{column[kColumns - 1].x, column[kColumns - 1].y, constant<K, 1>()};
      for (std::size_t j = kColumns - 1; j-- > 0;) sum = sum_of(Walk::double_once(sum), column[j].x, column[j].y);
      this->lanes[i].sum = sum;
      eights[i].good = static_cast<Mask>(eights[i].in_use & ~spoilt & has_x(sum, eights[i].x));
    }
    if (!K::kIsMontgomery || eights[0].wants_y) this->store_y(eights, count);
    if constexpr (!K::kIsMontgomery) {                // secp256k1, whose signatures name the parity of y
      for (std::size_t i = 0; i < count; ++i) {
        const Mask is_even = is_zero(K::Words::load(eights[i].y[0]) & K::Words::all(1));
        eights[i].good = static_cast<Mask>(eights[i].good & (is_even ^ eights[i].y_is_odd));
      }
    }
  }

 private:
  struct SignedRows {
    const std::uint64_t* rows[kLanes];
    Mask negative;
  };
  struct SignedPoints {
    Number x;
    Element<K, 2> y;
  };

  // Leaves for each comb in made(): twice each tooth but the last, and then its first row, all with z inverted.
  void make_teeth(JacobianPoints<K> power) {
    for (std::size_t comb = 0; comb < kCombs; ++comb) {
      JacobianPoints<K>& first_row = this->made(comb * kTeeth + kTeeth - 1);
      for (std::size_t tooth = 0; tooth < kTeeth; ++tooth) {
        const bool is_last = tooth == kTeeth - 1;
        if (is_last) first_row.y = weakly_reduced(negate(first_row.y, Mask{0xff}));
        first_row = tooth == 0 ? power : sum_of(first_row, power);
        power = Walk::double_once(power);
        if (!is_last) this->made(comb * kTeeth + tooth) = power;
        for (std::size_t bit = 1; bit < kToothBits; ++bit) power = Walk::double_once(power);
      }
    }
    this->invert_all(kCombs * kTeeth, [&](std::size_t i) -> Number& { return this->made(i).z; });
  }

  // Answers the lanes in which the columns of all eights say nothing.
  Mask add_up_columns(const VerifyEight* eights, std::size_t count, const SignerTable* const* tables,
                      const SignerTable& generator) {
    Mask spoilt = 0;
    for (const int factor : {Factors::kOfP, Factors::kOfG}) {
      Words256 signs[kEightsMax * kLanes];
      const SignerTable* of_factor[kEightsMax * kLanes];
      for (std::size_t i = 0; i < count * kLanes; ++i) {
        for (std::size_t w = 0; w < 4; ++w) signs[i].word[w] = eights[i / kLanes].factors.number[factor][w][i % kLanes];
        signs[i] = signs_of(signs[i], K::Curve::kOrder);
        of_factor[i] = factor == Factors::kOfP ? tables[i] : &generator;
      }
      for (std::size_t comb = 0; comb < kCombs; ++comb) {
        SignedRows chosen[kTogether];
        for (std::size_t i = 0; i < count * kColumns; ++i)
          chosen[i] = choose_rows(signs + i / kColumns * kLanes, of_factor + i / kColumns * kLanes, comb, i % kColumns);
        const auto term = [&](std::size_t i) {
          if (i + 2 < count * kColumns)
            for (const std::uint64_t* row : chosen[i + 2].rows) __builtin_prefetch(row);
          const AffinePoints<K> point = Walk::load_points(chosen[i].rows);
          return SignedPoints{point.x, negate(point.y, chosen[i].negative)};
        };
        if (factor == Factors::kOfG || comb > 0) {
          spoilt |= add_each(count * kColumns, sums_, term);
          continue;
        }
        for (std::size_t i = 0; i < count * kColumns; ++i) {
          const SignedPoints first = term(i);
          sums_[i] = {first.x, weakly_reduced(first.y)};
        }
      }
    }
    return spoilt;
  }

  // Where the last tooth is taken away, the row with the opposite signs is negated.
  static SignedRows choose_rows(const Words256* signs, const SignerTable* const* tables, std::size_t comb,
                                std::size_t column) {
    SignedRows out{};
    for (std::size_t lane = 0; lane < kLanes; ++lane) {
      // The product gathers one bit of each byte in its highest one.
      const std::uint64_t teeth = (signs[lane].word[comb] >> column & 0x0101010101010101) * 0x0102040810204080 >> 56;
      const std::uint64_t is_negative = 1 - teeth / kCombRows;
      out.rows[lane] = tables[lane]->rows[comb][(teeth ^ -is_negative) % kCombRows];
      out.negative = static_cast<Mask>(out.negative | is_negative << lane);
    }
    return out;
  }

  // out[i] = sums_[i] + term(i), by the chord through both. Answers the lanes in which some two had the same x: none of
  // their sums is right.
  [[nodiscard]] Mask add_each(std::size_t count, AffinePoints<K>* out, const auto& term) {
    Number product = constant<K, 1>();
    for (std::size_t i = 0; i < count; ++i) {
      const auto point = term(i);
      runs_[i] = subtract<1>(point.x, sums_[i].x);
      rises_[i] = multiply(subtract<1>(point.y, sums_[i].y), product);
      product = multiply(product, runs_[i]);
    }
    Number rest = inverse(product);
    for (std::size_t i = count; i-- > 0;) {
      const Number slope = multiply(rest, rises_[i]);
      rest = multiply(rest, runs_[i]);
      const Number x = square_add(slope, minus<1, 2>(runs_[i], sums_[i].x));
      out[i].y = multiply_add(slope, subtract<1>(sums_[i].x, x), minus<1>(sums_[i].y));
      out[i].x = x;
    }
    return is_zero(product);
  }

  AffinePoints<K> sums_[kCombRows];
  Element<K, 3> runs_[kTogether];  // differences of x
  Number rises_[kTogether];        // differences of y, times all runs before
};

}  // namespace hanse::lanes
