// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The groups and whole sums with words that check every bound, against OpenSSL and against the machine's lanes.
#include "crypto/simd/walk.hpp"

#include <gtest/gtest.h>
#include <openssl/ec.h>
#include <openssl/obj_mac.h>

#include <bit>
#include <cstring>
#include <memory>
#include <random>

#include "crypto/openssl_handle.hpp"
#include "crypto/simd/arithmetic/words_checked.hpp"
#include "crypto/simd/batch/pair_sums.hpp"
#include "crypto/simd/engine.hpp"
#include "crypto/simd/known_sums.hpp"
#include "crypto/simd/recover_eights.hpp"
#include "crypto/simd/signer_tables.hpp"

namespace hanse::lanes {
namespace {

using W = CheckedWords;
using Scalar = OpensslHandle<BIGNUM, BN_free>;
using Point = std::array<std::uint64_t, 8>;           // x then y, lowest word first

template <class C> constexpr Group kGroup = Group::secp256k1;
template <> constexpr Group kGroup<Sm2> = Group::sm2;
template <> constexpr Group kGroup<P256> = Group::p256;

Scalar scalar(std::uint64_t number) {
  Scalar out(BN_new());
  BN_set_word(out.get(), number);
  return out;
}
Scalar any_scalar(std::mt19937_64& random) {
  std::uint8_t bytes[31];
  for (auto& byte : bytes) byte = static_cast<std::uint8_t>(random());
  return Scalar(BN_bin2bn(bytes, sizeof bytes, nullptr));
}
Scalar sum_of_scalars(const Scalar& a, const Scalar& b) {
  Scalar out(BN_new());
  BN_add(out.get(), a.get(), b.get());
  return out;
}

template <class C>
Point times_generator(const Scalar& k) {
  static const OpensslHandle<EC_GROUP, EC_GROUP_free> group(EC_GROUP_new_by_curve_name(
      kGroup<C> == Group::secp256k1 ? NID_secp256k1 : kGroup<C> == Group::sm2 ? NID_sm2 : NID_X9_62_prime256v1));
  const OpensslHandle<EC_POINT, EC_POINT_free> point(EC_POINT_new(group.get()));
  EXPECT_EQ(EC_POINT_mul(group.get(), point.get(), k.get(), nullptr, nullptr, nullptr), 1);
  const Scalar x(BN_new()), y(BN_new());
  EXPECT_EQ(EC_POINT_get_affine_coordinates(group.get(), point.get(), x.get(), y.get(), nullptr), 1);
  Point out;
  BN_bn2lebinpad(x.get(), reinterpret_cast<std::uint8_t*>(out.data()), 32);
  BN_bn2lebinpad(y.get(), reinterpret_cast<std::uint8_t*>(out.data() + 4), 32);
  return out;
}

template <class K>
Element<K, 1> in_all_lanes(const std::uint64_t* words) {
  return formed(from_words<K>(W::all(words[0]), W::all(words[1]), W::all(words[2]), W::all(words[3])));
}
template <class K>
AffinePoints<K> in_all_lanes(const Point& p) { return {in_all_lanes<K>(p.data()), in_all_lanes<K>(p.data() + 4)}; }
template <class K>
JacobianPoints<K> with_z(const AffinePoints<K>& p, const Element<K, 1>& z) {
  const auto zz = square(z);
  return {multiply(p.x, zz), multiply(p.y, multiply(zz, z)), z};
}
template <class K>
Element<K, 1> any_z(std::mt19937_64& random) {
  const auto word = [&] { return W::of([&](int) { return random(); }); };
  return from_words<K>(word(), word(), word(), word());
}
template <class K>
bool is_in_all_lanes(const JacobianPoints<K>& p, const Point& wanted) {
  const auto point = in_all_lanes<K>(wanted);
  const auto zz = square(p.z);
  return is_zero(p.z) == 0 && is_zero(subtract<1>(multiply(point.x, zz), p.x)) == 0xff &&
         is_zero(subtract<1>(multiply(point.y, multiply(zz, p.z)), p.y)) == 0xff;
}

template <class C>
struct LanesGroup : testing::Test {
  using Curve = C;
  using K = Field<W, C>;
};
using Curves = testing::Types<Secp256k1, Sm2, P256>;
TYPED_TEST_SUITE(LanesGroup, Curves);

TYPED_TEST(LanesGroup, DoublesAndAddsAsTheLibraryDoes) {
  using K = typename TestFixture::K;
  using C = typename TestFixture::Curve;
  std::mt19937_64 random(6);
  for (int i = 0; i < 20; ++i) {
    const Scalar a = any_scalar(random), b = any_scalar(random);
    const auto p = with_z(in_all_lanes<K>(times_generator<C>(a)), any_z<K>(random));
    const auto q = in_all_lanes<K>(times_generator<C>(b));
    EXPECT_TRUE(is_in_all_lanes(doubled(p), times_generator<C>(sum_of_scalars(a, a))));
    EXPECT_TRUE(is_in_all_lanes(sum_of(p, q.x, q.y), times_generator<C>(sum_of_scalars(a, b))));
    EXPECT_EQ(is_on_curve(q), 0xff);
    EXPECT_EQ(is_on_curve(AffinePoints<K>{q.y, q.x}), 0);
  }
}

// The whole proof that no exception goes unseen rests on this.
TYPED_TEST(LanesGroup, EqualAndOppositePointsLeaveAZeroZForever) {
  using K = typename TestFixture::K;
  using C = typename TestFixture::Curve;
  std::mt19937_64 random(7);
  const auto other = in_all_lanes<K>(times_generator<C>(scalar(11)));
  for (int i = 0; i < 3; ++i) {
    const auto q = in_all_lanes<K>(times_generator<C>(i < 2 ? scalar(i == 0 ? 1 : 5) : any_scalar(random)));
    for (W::Mask opposite : {0x00, 0xff, 0x5a}) {
      auto sum = sum_of(with_z(q, any_z<K>(random)), q.x, negate(q.y, opposite));
      for (int k = 0; k < 4; ++k) {
        EXPECT_EQ(is_zero(sum.z), 0xff);
        sum = k % 2 == 0 ? doubled(sum) : sum_of(sum, other.x, other.y);
      }
    }
  }
}

TYPED_TEST(LanesGroup, AddsEqualOppositeAndDifferentPairs) {
  using K = typename TestFixture::K;
  using C = typename TestFixture::Curve;
  const auto row_of = [](std::uint64_t factor, W::Mask negative) {
    const auto point = in_all_lanes<K>(times_generator<C>(scalar(factor)));
    W words[8];
    to_words(canonical(point.x), words);
    to_words(canonical(negate(point.y, negative)), words + 4);
    PointRow row;
    for (int w = 0; w < 8; ++w) row.words[w] = words[w].word[0];
    return row;
  };
  const PointRow points[] = {row_of(1, 0xff), row_of(1, 0), row_of(2, 0), row_of(3, 0)};
  const std::uint32_t first[kLanes] = {0, 1, 1, 1, 2, 2, 3, 3};
  const std::uint32_t second[kLanes] = {1, 1, 2, 3, 1, 2, 2, 3};
  PointRow sums[kLanes];
  std::uint8_t infinite = 0;
  std::make_unique<PairSums<K>>()->add({points, first, second, 1, sums, &infinite});
  EXPECT_EQ(infinite, 1);
  for (std::size_t lane = 1; lane < kLanes; ++lane)
    EXPECT_TRUE(std::ranges::equal(sums[lane].words, row_of(first[lane] + second[lane], 0).words)) << lane;
}

template <class C>
const GeneratorTable& checked_table() {
  static const auto table = [] {
    auto made = std::make_unique<GeneratorTable>();
    make_generator_table<W>(kGroup<C>, *made);
    return made;
  }();
  return *table;
}

TYPED_TEST(LanesGroup, ItsGeneratorTableHoldsWhatTheLibraryComputes) {
  using K = typename TestFixture::K;
  using C = typename TestFixture::Curve;
  for (std::size_t k = 0; k < kGeneratorRows; ++k) {
    const auto wanted = in_all_lanes<K>(times_generator<C>(scalar(k + 1)));
    W words[8];
    to_words(canonical(wanted.x), words), to_words(canonical(wanted.y), words + 4);
    for (int w = 0; w < 8; ++w) ASSERT_EQ(checked_table<C>().rows[k][w], words[w].word[0]) << k + 1;
  }
  for (const Engine& engine : engines()) {
    auto table = std::make_unique<GeneratorTable>();
    engine.make_generator_table(kGroup<C>, *table);
    ASSERT_EQ(std::memcmp(table.get(), &checked_table<C>(), sizeof *table), 0) << engine.name;
  }
}

// Any numbers, edges of their digits among them.
class AnyFactors {
 public:
  explicit AnyFactors(std::uint64_t seed) : random_(seed) {}
  std::uint64_t operator()() { return random_(); }
  template <class C>
  void fill(Factors& factors, std::size_t lane) {
    if (kGroup<C> != Group::secp256k1) return fill_whole(factors, lane);
    fill_words(factors, lane, 2);
    for (auto& mask : factors.negative) mask = static_cast<std::uint8_t>(random_());
  }
  void fill_whole(Factors& factors, std::size_t lane) {
    fill_words(factors, lane, 4);
    for (auto& mask : factors.negative) mask = 0;
  }
  template <class C>
  Point point() { return times_generator<C>(random_() % 3 == 0 ? scalar(1 + random_() % 4) : any_scalar(random_)); }

 private:
  void fill_words(Factors& factors, std::size_t lane, int words) {
    const bool is_small = random_() % 4 == 0;
    for (auto& number : factors.number)
      for (int w = 0; w < words; ++w) number[w][lane] = w > 0 && is_small ? 0 : word();
  }
  std::uint64_t word() { return random_() % 4 != 0 ? random_() : random_() % 3 == 0 ? ~0ull : random_() % 34; }
  std::mt19937_64 random_;
};
void put(EightNumbers& numbers, std::size_t lane, const std::uint64_t* words) {
  for (int w = 0; w < 4; ++w) numbers[w][lane] = words[w];
}

Scalar number_in(const EightNumbers& numbers, std::size_t lane) {
  std::uint64_t words[4];
  for (int w = 0; w < 4; ++w) words[w] = numbers[w][lane];
  return Scalar(BN_lebin2bn(reinterpret_cast<const std::uint8_t*>(words), sizeof words, nullptr));
}

// Each engine of this CPU and the checked words say the same.
TEST(LanesRecovery, TheMachineSaysWhatTheCheckedWordsSay) {
  const auto recovery = std::make_unique<EightsRecovery<W>>();
  AnyFactors any(8);
  int good = 0;
  for (int round = 0; round < 6; ++round) {
    RecoverEight eights[2] = {};
    for (RecoverEight& eight : eights) {
      for (std::size_t lane = 0; lane < kLanes; ++lane) {
        const std::uint64_t x[4] = {any(), any(), any(), any() >> 1};
        put(eight.x, lane, any() % 3 == 0 ? any.point<Secp256k1>().data() : x);
        any.fill<Secp256k1>(eight.factors, lane);
      }
      eight.y_is_odd = static_cast<std::uint8_t>(any());
      eight.in_use = static_cast<std::uint8_t>(any() | any());
    }
    const auto copy = [&](auto& own) { std::memcpy(own, eights, sizeof own); };
    RecoverEight checked[2];
    copy(checked);
    recovery->recover(checked, 2, checked_table<Secp256k1>());
    for (const Engine& engine : engines()) {
      RecoverEight own[2];
      copy(own);
      engine.recover(own, 2, checked_table<Secp256k1>());
      for (int i = 0; i < 2; ++i) {
        ASSERT_EQ(own[i].good, checked[i].good) << engine.name;
        ASSERT_EQ(std::memcmp(own[i].key, checked[i].key, sizeof own[i].key), 0) << engine.name;
      }
    }
    for (const RecoverEight& eight : checked) good += std::popcount(eight.good);
  }
  EXPECT_GT(good, 20);
}

// Small factors, whose sum the library computes, in every second lane: they are found good there and nowhere else.
template <class C>
VerifyEight any_signatures(AnyFactors& any) {
  VerifyEight eight = {};
  for (std::size_t lane = 0; lane < kLanes; ++lane) {
    const std::uint64_t key = 1'000 + any() % 1'000, of_key = any() >> 40, of_g = any() >> 33;
    const Point point = times_generator<C>(scalar(key)), sum = times_generator<C>(scalar(key * of_key + of_g));
    put(eight.key_x, lane, point.data()), put(eight.key_y, lane, point.data() + 4), put(eight.x, lane, sum.data());
    if (lane % 2 == 0) eight.factors.number[Factors::kOfP][0][lane] = of_key, eight.factors.number[Factors::kOfG][0][lane] = of_g;
    else any.fill<C>(eight.factors, lane);
  }
  eight.in_use = 0xfb;
  return eight;
}
template <class C>
void expect_verified(auto verify) {
  const auto verification = std::make_unique<EightsVerification<Field<W, C>>>();
  AnyFactors any(9);
  for (int round = 0; round < 4; ++round) {
    VerifyEight eights[2] = {any_signatures<C>(any), any_signatures<C>(any)};
    for (VerifyEight& eight : eights) eight.key_y[0][4] ^= 1;          // no point of the curve
    VerifyEight checked[2];
    std::memcpy(checked, eights, sizeof checked);
    verification->verify(checked, 2, checked_table<C>());
    for (const VerifyEight& eight : checked) EXPECT_EQ(eight.good, 0x41);
    for (const Engine& engine : engines()) {
      VerifyEight own[2];
      std::memcpy(own, eights, sizeof own);
      verify(engine, own);
      for (int i = 0; i < 2; ++i) ASSERT_EQ(own[i].good, checked[i].good) << engine.name;
    }
  }
}

template <class C>
const SignerTable& checked_combs() {
  static const auto table = [] {
    auto made = std::make_unique<SignerTable>();
    VerifyEight keys = {};
    put(keys.key_x, 0, C::kGenerator[0].word), put(keys.key_y, 0, C::kGenerator[1].word);
    std::make_unique<SignerTables<Field<W, C>>>()->make(keys, {made.get()});
    return made;
  }();
  return *table;
}

// With factors as long as they come, whose sum is known because the key is a small multiple of G.
template <class C>
void expect_sums_by_tables() {
  constexpr bool kHasParity = kGroup<C> == Group::secp256k1;
  const auto walk = std::make_unique<SignerTables<Field<W, C>>>();
  const auto checked_tables = std::make_unique<SignerTable[]>(kLanes), own_tables = std::make_unique<SignerTable[]>(kLanes);
  const OpensslHandle<BN_CTX, BN_CTX_free> context(BN_CTX_new());
  AnyFactors any(12);
  for (int round = 0; round < 8; ++round) {
    VerifyEight eight = any_signatures<C>(any);
    SignerTable *checked[kLanes], *own[kLanes];
    const SignerTable* tables[kLanes];
    for (std::size_t lane = 0; lane < kLanes; ++lane) {
      tables[lane] = checked[lane] = &checked_tables[lane], own[lane] = &own_tables[lane];
      if (!kHasParity && lane % 2 == 0 && round % 2 == 0) continue;    // short ones
      any.fill_whole(eight.factors, lane);
      const std::uint64_t key = 1'000 + any() % 1'000;
      const Scalar of_key = number_in(eight.factors.number[Factors::kOfP], lane), of_g = number_in(eight.factors.number[Factors::kOfG], lane);
      BN_mul_word(of_key.get(), key);
      const Point point = times_generator<C>(scalar(key)), sum = times_generator<C>(sum_of_scalars(of_key, of_g));
      put(eight.key_x, lane, point.data()), put(eight.key_y, lane, point.data() + 4), put(eight.x, lane, sum.data());
      eight.y_is_odd = static_cast<std::uint8_t>(eight.y_is_odd | (sum.data()[4] & 1) << lane);
    }
    eight.x[0][5] ^= 1;
    eight.y_is_odd ^= 0x08;
    walk->make(eight, checked);
    VerifyEight of_checked;
    std::memcpy(&of_checked, &eight, sizeof eight);
    walk->verify(&of_checked, 1, tables, checked_combs<C>());
    EXPECT_EQ(of_checked.good, kHasParity ? 0xd3 : 0xdb) << round;
    for (const Engine& engine : engines()) {
      engine.make_signer_tables(kGroup<C>, eight, own);
      ASSERT_EQ(std::memcmp(own_tables.get(), checked_tables.get(), kLanes * sizeof(SignerTable)), 0) << engine.name;
      VerifyEight of_engine;
      std::memcpy(&of_engine, &eight, sizeof eight);
      engine.verify_again(kGroup<C>, &of_engine, 1, tables, checked_combs<C>());
      EXPECT_EQ(of_engine.good, of_checked.good) << engine.name << " " << round;
    }
  }
}
TEST(LanesSignerTables, FindTheSumsThatTheLibraryFinds) { expect_sums_by_tables<Sm2>(); }
TEST(LanesSignerTables, FindThemOnSecp256k1WithTheParityOfTheirY) { expect_sums_by_tables<Secp256k1>(); }
TEST(LanesSignerTables, FindThemOnP256) { expect_sums_by_tables<P256>(); }

// Any digits, of which the library, the checked words and each engine make the same sum.
template <class C>
void expect_known_sums() {
  const auto sums = std::make_unique<KnownSums<Field<W, C>>>();
  const OpensslHandle<BN_CTX, BN_CTX_free> context(BN_CTX_new());
  std::mt19937_64 random(10);
  const Scalar times[2] = {scalar(1), any_scalar(random)};
  const auto known = std::make_unique<KnownPoint[]>(2), own = std::make_unique<KnownPoint[]>(1);
  for (int i = 0; i < 2; ++i) {
    std::uint64_t point[8];
    std::ranges::copy(times_generator<C>(times[i]), point);
    sums->make(point, known[i]);
    for (const Engine& engine : engines()) {
      engine.make_known(kGroup<C>, point, own[0]);
      ASSERT_EQ(std::memcmp(&own[0], &known[i], sizeof own[0]), 0) << engine.name;
    }
  }
  for (int round = 0; round < 12; ++round) {
    KnownSum sum = {};
    Scalar total = scalar(0);
    for (int i = 0; i < 2; ++i) {
      sum.part[i].point = &known[i];
      const Scalar number = scalar(0), product = scalar(0);
      for (std::size_t window = 52; window-- > 0;) {
        const auto size = static_cast<std::uint8_t>(random() % 4 == 0 ? 0 : random() % (kRows + 1));
        const bool negative = window < 51 && random() % 2 == 0;
        sum.part[i].size[window / kLanes][window % kLanes] = size;
        sum.part[i].negative[window / kLanes] |= static_cast<std::uint8_t>(negative << (window % kLanes));
        BN_lshift(number.get(), number.get(), kWindow);
        negative ? BN_sub_word(number.get(), size) : BN_add_word(number.get(), size);
      }
      BN_mul(product.get(), number.get(), times[i].get(), context.get());
      total = sum_of_scalars(total, product);
    }
    const Point wanted = times_generator<C>(total);
    std::copy_n(wanted.begin(), 4, sum.x);
    if (round % 3 == 2) sum.x[0] ^= 1;
    KnownSum checked = sum;
    KnownSums<Field<W, C>>::add(checked);
    EXPECT_EQ(checked.good, round % 3 != 2) << round;
    for (const Engine& engine : engines()) {
      KnownSum other = sum;
      engine.add_known(kGroup<C>, other);
      EXPECT_EQ(std::memcmp(&other, &checked, sizeof other), 0) << engine.name << " " << round;
    }
  }
}
TEST(LanesKnownSums, AreTheLibrarys) {
  expect_known_sums<Secp256k1>();
  expect_known_sums<Sm2>();
}

TEST(LanesVerification, IsGoodWhereTheSumIs) {
  expect_verified<Sm2>([](const Engine& engine, VerifyEight* eights) { engine.verify_sm2(eights, 2, checked_table<Sm2>()); });
  expect_verified<P256>([](const Engine& engine, VerifyEight* eights) { engine.verify_p256(eights, 2, checked_table<P256>()); });
}

}  // namespace
}  // namespace hanse::lanes
