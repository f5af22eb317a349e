// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/arithmetic/scalars.hpp"

#include <bit>
#include <type_traits>
#include <vector>

#include "base/check.hpp"

namespace hanse::lanes {
namespace {

using Wide = unsigned __int128;

constexpr std::uint64_t kRest[2] = {0x402da1732fc9bebf, 0x4551231950b75fc4};   // 2^256 - n = 2^128 + this

U256 order() { return number_of(Secp256k1::kOrder); }

// out[0, N + M) = a * b.
template <std::size_t N, std::size_t M>
void multiply(const std::uint64_t (&a)[N], const std::uint64_t (&b)[M], std::uint64_t (&out)[N + M]) {
  std::ranges::fill(out, 0);
#pragma GCC unroll 4
  for (std::size_t i = 0; i < N; ++i) {
    std::uint64_t carry = 0;
#pragma GCC unroll 4
    for (std::size_t k = 0; k < M; ++k) {
      const Wide sum = static_cast<Wide>(a[i]) * b[k] + out[i + k] + carry;
      out[i + k] = static_cast<std::uint64_t>(sum);
      carry = static_cast<std::uint64_t>(sum >> 64);
    }
    out[i + M] = carry;
  }
}

// low + high * 2^256, but shorter: low + high * (2^256 - n).
template <std::size_t N>
void fold(const std::uint64_t (&low)[4], const std::uint64_t (&high)[N], std::uint64_t (&out)[N + 3]) {
  std::uint64_t part[N + 2];
  multiply(high, kRest, part);
  Wide carry = 0;
#pragma GCC unroll 7
  for (std::size_t i = 0; i < N + 3; ++i) {
    carry += i < 4 ? low[i] : 0;
    carry += i < N + 2 ? part[i] : 0;
    carry += i >= 2 && i < N + 2 ? high[i - 2] : 0;
    out[i] = static_cast<std::uint64_t>(carry);
    carry >>= 64;
  }
}

struct Sum {
  U256 number;
  bool carry;
};
template <std::size_t N>
Sum sum_of(const std::uint64_t (&a)[N], const U256& b) {     // of the low four words
  Sum out;
  Wide carry = 0;
#pragma GCC unroll 4
  for (std::size_t i = 0; i < 4; ++i) {
    carry += static_cast<Wide>(a[i]) + b.limbs[i];
    out.number.limbs[i] = static_cast<std::uint64_t>(carry);
    carry >>= 64;
  }
  out.carry = carry != 0;
  return out;
}
U256 times_rest(std::uint64_t factor) {                      // (2^256 - n) * factor, below 8
  const Wide low = static_cast<Wide>(kRest[0]) * factor, high = static_cast<Wide>(kRest[1]) * factor + static_cast<std::uint64_t>(low >> 64);
  U256 out(static_cast<std::uint64_t>(low));
  out.limbs[1] = static_cast<std::uint64_t>(high);
  out.limbs[2] = factor + static_cast<std::uint64_t>(high >> 64);
  return out;
}

// (f a + g b + h c) / 2^31, which leaves no rest: the number and what is above 2^256.
constexpr int kSteps = 31;
struct Combination {
  U256 number;
  std::int64_t above = 0;
};
Combination combination(const U256& a, std::int64_t f, const U256& b, std::int64_t g, const U256& c, std::int64_t h) {
  std::uint64_t sum[5];
  __int128 carry = 0;
  for (int i = 0; i < 4; ++i) {
    carry += static_cast<__int128>(f) * a.limbs[i] + static_cast<__int128>(g) * b.limbs[i] + static_cast<__int128>(h) * c.limbs[i];
    sum[i] = static_cast<std::uint64_t>(carry);
    carry >>= 64;
  }
  sum[4] = static_cast<std::uint64_t>(carry);
  Combination out;
  for (int i = 0; i < 4; ++i) out.number.limbs[i] = sum[i] >> kSteps | sum[i + 1] << (64 - kSteps);
  out.above = static_cast<std::int64_t>(sum[4]) >> kSteps;
  return out;
}

// What 31 steps make of (u, v): ((f u + g v) / 2^31, (h u + i v) / 2^31).
struct Factors31 {
  std::int64_t f = 1, g = 0, h = 0, i = 1;
};
// From their highest 33 and lowest 31 bits. A step halves u, after v was taken away from an odd one, the smaller from the larger.
// The choices are as good as random, so they are masks and no branches.
Factors31 steps_from(std::uint64_t u, std::uint64_t v) {
  Factors31 out;
  const auto exchange = [](auto& a, auto& b, std::uint64_t mask) {
    const auto change = (a ^ b) & static_cast<std::remove_reference_t<decltype(a)>>(mask);
    a ^= change, b ^= change;
  };
  for (int step = 0; step < kSteps; ++step) {
    const std::uint64_t odd = -(u & 1), smaller = odd & -static_cast<std::uint64_t>(u < v);
    exchange(u, v, smaller), exchange(out.f, out.h, smaller), exchange(out.g, out.i, smaller);
    const auto taken = static_cast<std::int64_t>(odd);
    u = (u - (v & odd)) >> 1, out.f -= out.h & taken, out.g -= out.i & taken;
    out.h *= 2, out.i *= 2;
  }
  return out;
}
Factors31 steps_of(const U256& u, const U256& v) {
  int top = 3;
  while (top > 0 && (u.limbs[top] | v.limbs[top]) == 0) --top;
  if (top == 0) return steps_from(u.limbs[0], v.limbs[0]);
  const int shift = std::countl_zero(u.limbs[top] | v.limbs[top]);
  const auto ends = [&](const U256& number) {
    const std::uint64_t high = shift == 0 ? number.limbs[top] : number.limbs[top] << shift | number.limbs[top - 1] >> (64 - shift);
    constexpr std::uint64_t kLow = (std::uint64_t{1} << kSteps) - 1;
    return (high & ~kLow) | (number.limbs[0] & kLow);
  };
  return steps_from(ends(u), ends(v));
}

// Short vectors (a, b) with a + b lambda = 0 mod n: (kA1, -kB1) and (kA2, kA1), from the extended Euclidean algorithm on n
// and lambda (Gallant, Lambert, Vanstone 2001, section 4).
constexpr std::uint64_t kA1[2] = {0xe86c90e49284eb15, 0x3086d221a7d46bcd};
constexpr std::uint64_t kB1[2] = {0x6f547fa90abfe4c3, 0xe4437ed6010e8828};
constexpr std::uint64_t kA2[3] = {0x57c1108d9d44cfd8, 0x14ca50f7a8e2f3f6, 1};
// 2^384 kA1 / n and 2^384 kB1 / n, rounded: what replaces two divisions.
constexpr std::uint64_t kA1OverN[4] = {0xe893209a45dbb031, 0x3daa8a1471e8ca7f, 0xe86c90e49284eb15, 0x3086d221a7d46bcd};
constexpr std::uint64_t kB1OverN[4] = {0x1571b4ae8ac47f71, 0x221208ac9df506c6, 0x6f547fa90abfe4c4, 0xe4437ed6010e8828};

struct Quotient {
  std::uint64_t word[2];
};
Quotient rounded_quotient(const U256& number, const std::uint64_t (&over_n)[4]) {
  std::uint64_t out[8];
  multiply(number.limbs, over_n, out);
  const Wide sum = ((static_cast<Wide>(out[7]) << 64) | out[6]) + (out[5] >> 63);
  return {{static_cast<std::uint64_t>(sum), static_cast<std::uint64_t>(sum >> 64)}};
}

// Three words modulo 2^192, enough for numbers that are known to be between -2^128 and 2^128.
struct Triple {
  std::uint64_t word[3];
};
template <std::size_t M>
Triple low_product(const Quotient& a, const std::uint64_t (&b)[M]) {
  std::uint64_t out[M + 2];
  multiply(a.word, b, out);
  return {{out[0], out[1], out[2]}};
}
Triple difference(const Triple& a, const Triple& b) {
  Triple out;
  std::uint64_t borrow = 0;
  for (int i = 0; i < 3; ++i) {
    const Wide rest = static_cast<Wide>(a.word[i]) - b.word[i] - borrow;
    out.word[i] = static_cast<std::uint64_t>(rest);
    borrow = static_cast<std::uint64_t>(rest >> 64) & 1;
  }
  return out;
}
Split::Part part_of(const Triple& number) {
  const bool negative = number.word[2] >> 63 != 0;
  const Triple size = negative ? difference(Triple{}, number) : number;
  CHECK(size.word[2] == 0);
  return {size.word[0], size.word[1], negative};
}

}  // namespace

bool is_below_order(const U256& number) { return number < order(); }

U256 reduced(const U256& number) {
  const Sum less = sum_of(number.limbs, times_rest(1));       // number - n + 2^256
  return less.carry ? less.number : number;
}

U256 negated(const U256& number) {
  if (number.is_zero()) return number;
  U256 out = order();
  CHECK(subtract_from(out, number));
  return out;
}

U256 product(const U256& a, const U256& b) {
  std::uint64_t whole[8];
  multiply(a.limbs, b.limbs, whole);
  const std::uint64_t low[4] = {whole[0], whole[1], whole[2], whole[3]}, high[4] = {whole[4], whole[5], whole[6], whole[7]};
  std::uint64_t first[7];                             // < 2^256 + 2^256 (2^129)
  fold(low, high, first);
  const std::uint64_t low_first[4] = {first[0], first[1], first[2], first[3]}, high_first[3] = {first[4], first[5], first[6]};
  std::uint64_t second[6];                            // < 2^256 + 2^130 * 2^129, so its words above the fourth are below 8
  fold(low_first, high_first, second);
  // second[4] times 2^256 - n, which is below 2^132, and again if that passes 2^256: then there is room.
  Sum out = sum_of(second, times_rest(second[4]));
  if (out.carry) out = sum_of(out.number.limbs, times_rest(1));
  return reduced(out.number);
}

// The binary Euclidean algorithm, 31 steps at a time (Pornin, "Optimized Binary GCD for Modular Inversion", 2020, §3). Always
// u q = x and v q = y for the quotient q; at the end v = 1.
U256 quotient(const U256& a, const U256& b, const U256& modulus) {
  std::uint64_t inverse = modulus.limbs[0];           // of the modulus, modulo 2^64: each step doubles the bits that are right
  for (int i = 0; i < 5; ++i) inverse *= 2 - modulus.limbs[0] * inverse;
  U256 u = b, v = modulus, x = a, y;
  const auto size_of = [](const Combination& sum, std::int64_t& f, std::int64_t& g) {   // its sign goes to the factors
    if (sum.above >= 0) return sum.number;
    f = -f, g = -g;
    U256 out;
    (void)subtract_from(out, sum.number);
    return out;
  };
  const auto modulo = [&](std::int64_t f, std::int64_t g) {
    const std::uint64_t low = static_cast<std::uint64_t>(f) * x.limbs[0] + static_cast<std::uint64_t>(g) * y.limbs[0];
    const auto multiple = static_cast<std::int64_t>(-low * inverse & ((std::uint64_t{1} << kSteps) - 1));
    Combination sum = combination(x, f, y, g, modulus, multiple);   // above -modulus and below 2 modulus
    if (sum.above < 0) (void)add_to(sum.number, modulus);
    else if (sum.above > 0 || sum.number >= modulus) (void)subtract_from(sum.number, modulus);
    return sum.number;
  };
  while (!u.is_zero()) {
    auto [f, g, h, i] = steps_of(u, v);
    const U256 next_u = size_of(combination(u, f, v, g, {}, 0), f, g), next_v = size_of(combination(u, h, v, i, {}, 0), h, i);
    u = next_u, v = next_v;
    const U256 next_x = modulo(f, g), next_y = modulo(h, i);
    x = next_x, y = next_y;
  }
  return y;
}

Words256 inverse_modulo(const Words256& number, const Words256& prime) {
  Words256 out;
  std::ranges::copy(quotient(U256(1), number_of(number), number_of(prime)).limbs, out.word);
  return out;
}

// Such sums are the odd numbers k between -2^256 and 2^256, and b = (k + 2^256) / 2, rounded down. The order is odd.
Words256 signs_of(const Words256& factor, const Words256& order) {
  const bool is_odd = (factor.word[0] & 1) != 0;
  const Words256 odd = is_odd ? factor : difference(factor, order);
  const std::uint64_t is_positive = is_odd || !is_below(factor, order);
  Words256 out;
  for (int i = 0; i < 4; ++i) out.word[i] = odd.word[i] >> 1 | (i < 3 ? odd.word[i + 1] : is_positive) << 63;
  return out;
}

void invert_all(std::span<U256> numbers) {
  std::vector<U256> prefix(numbers.size());
  U256 all(1);
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    prefix[i] = all;
    all = product(all, numbers[i]);
  }
  U256 rest = quotient(U256(1), all, order());
  for (std::size_t i = numbers.size(); i-- > 0;) {
    const U256 number = numbers[i];
    numbers[i] = product(rest, prefix[i]);
    rest = product(rest, number);
  }
}

// The nearest lattice point to (number, 0) is c1 (kA1, -kB1) + c2 (kA2, kA1); what is left is at most half the sum of both
// vectors in each coordinate: 0.64 * 2^128 and 0.55 * 2^128.
Split split(const U256& number) {
  const Quotient c1 = rounded_quotient(number, kA1OverN), c2 = rounded_quotient(number, kB1OverN);
  const Triple whole{{number.limbs[0], number.limbs[1], number.limbs[2]}};
  const Triple first = difference(difference(whole, low_product(c1, kA1)), low_product(c2, kA2));
  const Triple second = difference(low_product(c1, kB1), low_product(c2, kA1));
  return {{part_of(first), part_of(second)}};
}

}  // namespace hanse::lanes
