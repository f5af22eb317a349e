// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The fields with words that check every bound, against the big numbers of OpenSSL.
#include "crypto/simd/arithmetic/field.hpp"

#include <gtest/gtest.h>
#include <openssl/bn.h>

#include <functional>
#include <memory>
#include <random>

#include "crypto/simd/arithmetic/words_checked.hpp"

namespace hanse::lanes {
namespace {

using W = CheckedWords;

template <class C>
struct LanesField : testing::Test {
  using K = Field<W, C>;
};
using Curves = testing::Types<Secp256k1, Sm2, P256>;
TYPED_TEST_SUITE(LanesField, Curves);

struct Big {
  std::unique_ptr<BIGNUM, decltype(&BN_free)> value{BN_new(), BN_free};
  Big() = default;
  explicit Big(std::uint64_t number) { BN_set_word(value.get(), number); }
  BIGNUM* get() const { return value.get(); }
};
BN_CTX* context() {
  static const std::unique_ptr<BN_CTX, decltype(&BN_CTX_free)> made(BN_CTX_new(), BN_CTX_free);
  return made.get();
}
template <class K, int M>
Big value_of(const Element<K, M>& a, int lane) {
  Big sum(0);
  for (int i = 4; i >= 0; --i) {
    BN_lshift(sum.get(), sum.get(), 52);
    BN_add_word(sum.get(), a.limb[i].word[lane]);
  }
  return sum;
}
Big operator%(const Big& a, const Big& m) {
  Big out;
  BN_nnmod(out.get(), a.get(), m.get(), context());
  return out;
}
Big operator*(const Big& a, const Big& b) {
  Big out;
  BN_mul(out.get(), a.get(), b.get(), context());
  return out;
}
Big operator+(const Big& a, const Big& b) {
  Big out;
  BN_add(out.get(), a.get(), b.get());
  return out;
}
Big operator-(const Big& a, const Big& b) {
  Big out;
  BN_sub(out.get(), a.get(), b.get());
  return out;
}

template <class K>
const Big& prime() {
  static const Big made = [] {
    Big p(0);
    for (int i = 3; i >= 0; --i) BN_lshift(p.get(), p.get(), 64), BN_add_word(p.get(), K::Curve::kPrime.word[i]);
    return p;
  }();
  return made;
}
// A product in the form of the field.
template <class K>
Big reformed(const Big& product) {
  static const Big factor = [] {
    Big power(1);
    BN_lshift(power.get(), power.get(), K::Curve::kForm);
    BN_mod_inverse(power.get(), power.get(), prime<K>().get(), context());
    return power;
  }();
  return product * factor;
}

constexpr std::uint64_t kTopLimbMax = (1ull << 48) + (1ull << 24) - 1;     // of magnitude 1: value < 2^256 + 2^232

// What the type promises holds, and the value is the wanted one modulo p.
template <class K, int M>
void expect_values(const Element<K, M>& got, const std::function<Big(int)>& wanted, const char* what) {
  for (int lane = 0; lane < 8; ++lane) {
    for (int i = 0; i < 4; ++i) ASSERT_LT(got.limb[i].word[lane], 1ull << 52) << what;
    ASSERT_LT(got.limb[4].word[lane], M * (kTopLimbMax + 1)) << what;
    ASSERT_EQ(BN_cmp((value_of(got, lane) % prime<K>()).get(), (wanted(lane) % prime<K>()).get()), 0) << what << " in lane " << lane;
  }
}

// Limbs anywhere in their bounds, more often than not at an end of them.
template <class K, int M>
Element<K, M> any_element(std::mt19937_64& random) {
  const auto limb = [&](std::uint64_t max) {
    return W::of([&](int) -> std::uint64_t {
      switch (random() % 4) {
        case 0: return max;
        case 1: return 0;
        case 2: return max - random() % 3;
        default: return random() % (max + 1);
      }
    });
  };
  return {limb(kLimbMask), limb(kLimbMask), limb(kLimbMask), limb(kLimbMask), limb(M * (kTopLimbMax + 1) - 1)};
}
// Small numbers, p and its neighbours, 2^256 and its neighbours.
template <class K>
Element<K, 2> edge(std::uint64_t which) {
  const std::uint64_t last = which % 8;
  const auto of = [](std::uint64_t l0, std::uint64_t l1, std::uint64_t l2, std::uint64_t l3, std::uint64_t l4) {
    return Element<K, 2>(W::all(l0), W::all(l1), W::all(l2), W::all(l3), W::all(l4));
  };
  const auto& p = K::kPrime.limb;
  switch (which / 8) {
    case 0: return of(last, 0, 0, 0, 0);
    case 1: return p[0] - 4 + last <= kLimbMask ? of(p[0] - 4 + last, p[1], p[2], p[3], p[4]) : of(p[0] - 4 + last - kLimbMask - 1, p[1] + 1, p[2], p[3], p[4]);
    case 2: return of(kLimbMask - last, kLimbMask, kLimbMask, kLimbMask, kTopMask);
    default: return of(last, 0, 0, 0, kTopMask + 1);
  }
}
constexpr std::uint64_t kEdges = 32;

TYPED_TEST(LanesField, MultipliesAsBigNumbersDo) {
  using K = typename TestFixture::K;
  std::mt19937_64 random(1);
  for (int i = 0; i < 200; ++i) {
    const auto a = any_element<K, 15>(random);
    const auto b = any_element<K, 8>(random);
    const auto c = any_element<K, 10>(random);
    const auto d = any_element<K, 1>(random), e = any_element<K, 1>(random);
    const auto product = [](const auto& x, const auto& y, int lane) { return reformed<K>(value_of(x, lane) * value_of(y, lane)); };
    expect_values(multiply(a, b), [&](int lane) { return product(a, b, lane); }, "a b");
    expect_values(square(c), [&](int lane) { return product(c, c, lane); }, "c c");
    expect_values(multiply_two(a, b, c, b), [&](int lane) { return product(a, b, lane) + product(c, b, lane); }, "a b + c b");
    expect_values(multiply_add(a, b, minus<8>(d)), [&](int lane) { return product(a, b, lane) - Big(8) * value_of(d, lane); }, "a b - 8 d");
    expect_values(square_add(c, minus<1, 2>(d, e)), [&](int lane) { return product(c, c, lane) - value_of(d, lane) - Big(2) * value_of(e, lane); },
                  "c c - d - 2 e");
  }
}

TYPED_TEST(LanesField, AddsAndSubtractsAsBigNumbersDo) {
  using K = typename TestFixture::K;
  std::mt19937_64 random(2);
  for (int i = 0; i < 200; ++i) {
    const auto a = any_element<K, 2>(random);
    const auto b = any_element<K, 3>(random);
    const auto mask = static_cast<W::Mask>(random());
    expect_values(add(a, b), [&](int lane) { return value_of(a, lane) + value_of(b, lane); }, "a + b");
    expect_values(scale<3>(b), [&](int lane) { return Big(3) * value_of(b, lane); }, "3 b");
    expect_values(subtract<4>(a, b), [&](int lane) { return Big(4) * value_of(a, lane) - value_of(b, lane); }, "4 a - b");
    expect_values(negate(b, mask), [&](int lane) { return mask >> lane & 1 ? Big(0) - value_of(b, lane) : value_of(b, lane); }, "-b");
    expect_values(weakly_reduced(add(a, b)), [&](int lane) { return value_of(a, lane) + value_of(b, lane); }, "a + b, weakly");
  }
}

TYPED_TEST(LanesField, HasOneCanonicalForm) {
  using K = typename TestFixture::K;
  std::mt19937_64 random(3);
  const auto expect_canonical = [](const auto& element) {
    const auto one = canonical(element);
    for (int lane = 0; lane < 8; ++lane) {
      const Big wanted = value_of(element, lane) % prime<K>();
      ASSERT_EQ(BN_cmp(value_of(one, lane).get(), wanted.get()), 0);
      ASSERT_EQ(is_zero(element) >> lane & 1, BN_is_zero(wanted.get()));
    }
    W words[4];
    to_words(one, words);
    const auto back = from_words<K>(words[0], words[1], words[2], words[3]);
    for (int i = 0; i < 5; ++i)
      for (int lane = 0; lane < 8; ++lane) ASSERT_EQ(back.limb[i].word[lane], one.limb[i].word[lane]);
  };
  for (std::uint64_t i = 0; i < kEdges; ++i) {
    expect_canonical(edge<K>(i));
    expect_canonical(subtract<1>(edge<K>(i), edge<K>(i)));
    expect_canonical(scale<4>(edge<K>(i)));
  }
  for (int i = 0; i < 100; ++i) expect_canonical(any_element<K, 15>(random));
}

TYPED_TEST(LanesField, Inverts) {
  using K = typename TestFixture::K;
  std::mt19937_64 random(4);
  for (int i = 0; i < 6; ++i) {
    const auto a = weakly_reduced(any_element<K, 1>(random));
    EXPECT_EQ(is_zero(subtract<1>(multiply(a, inverse(a)), constant<K, 1>())), 0xff);
    const auto zeros = static_cast<std::uint8_t>(random());
    const auto of_some = inverse(select(zeros, constant<K, 0>(), a));
    EXPECT_EQ(is_zero(of_some), zeros);
    EXPECT_EQ(is_zero(subtract<1>(of_some, inverse(a))), 0xff ^ zeros);
  }
  EXPECT_EQ(is_zero(inverse(constant<K, 0>())), 0xff);
}

TYPED_TEST(LanesField, PutsNumbersIntoItsForm) {
  using K = typename TestFixture::K;
  const auto seven = formed(Element<K, 1>(W::all(7), W::all(0), W::all(0), W::all(0), W::all(0)));
  Big wanted(7);
  BN_lshift(wanted.get(), wanted.get(), K::Curve::kForm);
  expect_values(seven, [&](int) { return wanted % prime<K>(); }, "7");
  expect_values(constant<K, 7>(), [&](int) { return wanted % prime<K>(); }, "the constant 7");
}

TEST(LanesRoots, AreThoseOfSecp256k1) {
  using K = Field<W, Secp256k1>;
  std::mt19937_64 random(5);
  for (int i = 0; i < 6; ++i) {
    const auto squared = square(any_element<K, 1>(random));
    EXPECT_EQ(is_zero(subtract<1>(square(root_candidate(squared)), squared)), 0xff);
    const auto no_square = subtract<1>(constant<K, 0>(), squared);    // -1 is none, as p = 3 mod 4
    EXPECT_EQ(is_zero(subtract<1>(square(root_candidate(weakly_reduced(no_square))), no_square)), 0);
  }
  EXPECT_EQ(is_zero(root_candidate(constant<K, 0>())), 0xff);
}

}  // namespace
}  // namespace hanse::lanes
