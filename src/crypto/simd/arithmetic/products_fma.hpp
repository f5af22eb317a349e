// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The products of field.hpp for words that are multiplied as doubles: the same columns, summed another way. These overloads are
// what the templates of field.hpp and group.hpp find. They are functions of their own, because a point's addition that held
// all its products would not fit the cache for instructions.
//
// A product costs what its instructions cost: five for two limbs, of which two multiply. So the exponents that the parts of a
// product carry (doubles.hpp) are taken from a column all at once, before it begins; a row's parts are computed side by
// side; and all registers of a number are under way together.
#pragma once

#include "crypto/simd/arithmetic/doubles.hpp"
#include "crypto/simd/arithmetic/field.hpp"
#include "crypto/simd/eights.hpp"

namespace hanse::lanes {
namespace fma {

// gcc would put the additions off until their terms no longer fit the registers.
template <class Register>
[[gnu::always_inline]] inline Register now(Register value) {
  asm volatile("" : "+v"(value));
  return value;
}

// Read from memory, where gcc would make each of them anew by three instructions.
struct Constants {
  using Lanes = std::uint64_t[kLanes];
  alignas(64) double upper[kLanes], lower[kLanes];    // what a product is added to, for its upper and its lower part
  alignas(64) Lanes product[10], cross[10], squares[10];   // less the exponents that a column will get
};
constexpr Constants make_constants() {
  Constants out{};
  const auto expect = [](Constants::Lanes (&columns)[10], int column) {
    for (std::size_t lane = 0; lane < kLanes; ++lane) columns[column][lane] -= kExponent52, columns[column + 1][lane] -= kExponent104;
  };
  for (int i = 0; i < 5; ++i)
    for (int k = 0; k < 5; ++k) {
      expect(out.product, i + k);
      if (i < k) expect(out.cross, i + k);
      if (i == k) expect(out.squares, i + k);
    }
  for (std::size_t lane = 0; lane < kLanes; ++lane) out.upper[lane] = kTwo104, out.lower[lane] = kTwo104 + kTwo52;
  return out;
}
inline constexpr Constants kConstants = make_constants();
[[gnu::always_inline]] inline const Constants& constants() {
  const Constants* at = &kConstants;
  asm("" : "+r"(at));
  return *at;
}

// One register of each of ten columns, or of five limbs.
template <class R>
struct Part {
  using Words = typename R::Words;
  using Doubles = typename R::Doubles;

  static Words read(const Constants::Lanes& words) { return *reinterpret_cast<const Words*>(words); }
  static Doubles read(const double (&numbers)[kLanes]) { return *reinterpret_cast<const Doubles*>(numbers); }

  // column[i] and column[i + 1] += a * b[i].
  template <int kCount>
  [[gnu::always_inline]] static void add_row(Words* column, Doubles a, const Doubles* b, const Constants& constant) {
    const Doubles upper = read(constant.upper), lower = read(constant.lower);
    Doubles part[kCount];
#pragma GCC unroll 5
    for (int i = 0; i < kCount; ++i) part[i] = now(R::fused(a, b[i], upper));
#pragma GCC unroll 5
    for (int i = 0; i < kCount; ++i) column[i + 1] = now(R::sum(column[i + 1], R::words(part[i])));
#pragma GCC unroll 5
    for (int i = 0; i < kCount; ++i) part[i] = now(R::fused(a, b[i], lower - part[i]));
#pragma GCC unroll 5
    for (int i = 0; i < kCount; ++i) column[i] = now(R::sum(column[i], R::words(part[i])));
  }

  [[gnu::always_inline]] static void add_product(Words (&column)[10], const Doubles* a, const Doubles* b, const Constants& constant) {
#pragma GCC unroll 10
    for (int i = 0; i < 10; ++i) column[i] = R::sum(column[i], read(constant.product[i]));
    add_row<5>(column, a[0], b, constant);
    add_row<5>(column + 1, a[1], b, constant);
    add_row<5>(column + 2, a[2], b, constant);
    add_row<5>(column + 3, a[3], b, constant);
    add_row<5>(column + 4, a[4], b, constant);
  }
  // What stands twice in a square is added once and doubled.
  [[gnu::always_inline]] static void add_square(Words (&column)[10], const Doubles* a, const Constants& constant) {
    Words cross[10];
#pragma GCC unroll 10
    for (int i = 1; i < 9; ++i) cross[i] = read(constant.cross[i]);
    add_row<4>(cross + 1, a[0], a + 1, constant);
    add_row<3>(cross + 3, a[1], a + 2, constant);
    add_row<2>(cross + 5, a[2], a + 3, constant);
    add_row<1>(cross + 7, a[3], a + 4, constant);
#pragma GCC unroll 10
    for (int i = 0; i < 10; ++i) column[i] = R::sum(column[i], read(constant.squares[i]));
#pragma GCC unroll 10
    for (int i = 1; i < 9; ++i) column[i] = R::sum(column[i], R::sum(cross[i], cross[i]));
#pragma GCC unroll 5
    for (int i = 0; i < 5; ++i) add_row<1>(column + 2 * i, a[i], a + i, constant);
  }
};

template <class W>
struct Factor {                                       // the five limbs of eight numbers
  using R = typename W::Register;
  typename R::Doubles part[R::kRegisters][5];
  [[gnu::always_inline]] explicit Factor(const W* limb) {
#pragma GCC unroll 2
    for (int r = 0; r < R::kRegisters; ++r)
#pragma GCC unroll 5
      for (int i = 0; i < 5; ++i) part[r][i] = as_doubles<R>(limb[i].part(r));
    asm volatile("" : "+m"(part));
  }
};

// Columns of all lanes, with the exponents still to come.
template <class K>
struct Sums {
  using W = typename K::Words;
  using R = typename W::Register;
  typename R::Words part[R::kRegisters][10];
  [[gnu::always_inline]] explicit Sums(const Product<K>& from) {
    const W start[10] = {from.c0, from.c1, from.c2, from.c3, from.c4, from.c5, from.c6, from.c7, from.c8, from.c9};
#pragma GCC unroll 2
    for (int r = 0; r < R::kRegisters; ++r)
#pragma GCC unroll 10
      for (int i = 0; i < 10; ++i) part[r][i] = start[i].part(r);
  }
  [[gnu::always_inline]] void add(const Factor<W>& a, const Factor<W>& b) {
#pragma GCC unroll 2
    for (int r = 0; r < R::kRegisters; ++r) Part<R>::add_product(part[r], a.part[r], b.part[r], constants());
  }
  [[gnu::always_inline]] void add_square(const Factor<W>& a) {
#pragma GCC unroll 2
    for (int r = 0; r < R::kRegisters; ++r) Part<R>::add_square(part[r], a.part[r], constants());
  }
  [[gnu::always_inline]] Element<K, 1> reduced() const {
    const auto column = [&](int i) __attribute__((always_inline)) {
      if constexpr (R::kRegisters == 1) return W{part[0][i]};
      else return W{part[0][i], part[1][i]};
    };
    return Product<K>{column(0), column(1), column(2), column(3), column(4),
                      column(5), column(6), column(7), column(8), column(9)}.reduced();
  }
};

// Of limbs: whatever the magnitudes, it is one function.
template <class K, class W = typename K::Words>
[[gnu::noinline, gnu::flatten]] Element<K, 1> product(const W* a, const W* b) {
  const Factor<W> x(a), y(b);
  Sums<K> sums(Product<K>::zero());
  sums.add(x, y);
  return sums.reduced();
}
template <class K, class W = typename K::Words>
[[gnu::noinline, gnu::flatten]] Element<K, 1> product_and(const W (&sum)[5], const W* a, const W* b) {
  const Factor<W> x(a), y(b);
  Sums<K> sums(Product<K>::of(sum));
  sums.add(x, y);
  return sums.reduced();
}
template <class K, class W = typename K::Words>
[[gnu::noinline, gnu::flatten]] Element<K, 1> square_of(const W* a) {
  const Factor<W> x(a);
  Sums<K> sums(Product<K>::zero());
  sums.add_square(x);
  return sums.reduced();
}
template <class K, class W = typename K::Words>
[[gnu::noinline, gnu::flatten]] Element<K, 1> square_and(const W (&sum)[5], const W* a) {
  const Factor<W> x(a);
  Sums<K> sums(Product<K>::of(sum));
  sums.add_square(x);
  return sums.reduced();
}
template <class K, class W = typename K::Words>
[[gnu::noinline, gnu::flatten]] Element<K, 1> two_products(const W* a, const W* b, const W* c, const W* d) {
  const Factor<W> x(a), y(b), z(c), w(d);
  Sums<K> sums(Product<K>::zero());
  sums.add(x, y);
  sums.add(z, w);
  return sums.reduced();
}

}  // namespace fma

template <class K>
concept MultipliedAsDoubles = requires { typename K::Words::Register::Doubles; };

template <MultipliedAsDoubles K, int M, int N>
inline Element<K, 1> multiply(const Element<K, M>& a, const Element<K, N>& b) {
  static_assert(M * N <= 120);
  return fma::product<K>(a.limb, b.limb);
}
template <MultipliedAsDoubles K, int M>
inline Element<K, 1> square(const Element<K, M>& a) {
  static_assert(M * M <= 120);
  return fma::square_of<K>(a.limb);
}
template <MultipliedAsDoubles K, int M, int N, int C>
inline Element<K, 1> multiply_add(const Element<K, M>& a, const Element<K, N>& b, const Columns<K, C>& sum) {
  static_assert(M * N <= 120 && C <= 13);
  return fma::product_and<K>(sum.sum, a.limb, b.limb);
}
template <MultipliedAsDoubles K, int M, int C>
inline Element<K, 1> square_add(const Element<K, M>& a, const Columns<K, C>& sum) {
  static_assert(M * M <= 120 && C <= 13);
  return fma::square_and<K>(sum.sum, a.limb);
}
template <MultipliedAsDoubles K, int M, int N, int O, int P>
inline Element<K, 1> multiply_two(const Element<K, M>& a, const Element<K, N>& b, const Element<K, O>& c, const Element<K, P>& d) {
  static_assert(M * N <= 120 && O * P <= 120);
  return fma::two_products<K>(a.limb, b.limb, c.limb, d.limb);
}

}  // namespace hanse::lanes
