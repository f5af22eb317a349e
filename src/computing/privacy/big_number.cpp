// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/big_number.hpp"

#include "base/check.hpp"

namespace hanse::privacy {

std::size_t bit_size(const BigNumber& number) { return mpz_sizeinbase(number.get_mpz_t(), 2); }
std::size_t byte_size(const BigNumber& number) { return (bit_size(number) + 7) / 8; }

BigNumber from_big_endian(BytesView bytes) {
  BigNumber number;
  mpz_import(number.get_mpz_t(), bytes.size(), 1, 1, 1, 0, bytes.data());
  return number;
}

Bytes to_big_endian(const BigNumber& number, std::size_t size) {
  CHECK(number >= 0 && byte_size(number) <= size);
  Bytes bytes(size);
  mpz_export(bytes.data() + size - byte_size(number), nullptr, 1, 1, 1, 0, number.get_mpz_t());
  return bytes;
}

std::optional<BigNumber> from_decimal(std::string_view digits, std::size_t bits_max) {
  if (digits.empty() || digits.size() > bits_max / 3 + 1) return std::nullopt;
  if (digits.size() > 1 && digits[0] == '0') return std::nullopt;
  if (!std::ranges::all_of(digits, [](char digit) { return digit >= '0' && digit <= '9'; })) return std::nullopt;
  BigNumber number(std::string(digits), 10);
  if (bit_size(number) > bits_max) return std::nullopt;
  return number;
}

BigNumber reduced(BigNumber number, const BigNumber& modulus) {
  mpz_mod(number.get_mpz_t(), number.get_mpz_t(), modulus.get_mpz_t());
  return number;
}

BigNumber power(const BigNumber& base, const BigNumber& exponent, const BigNumber& modulus) {
  CHECK(exponent >= 0);
  BigNumber result;
  mpz_powm(result.get_mpz_t(), base.get_mpz_t(), exponent.get_mpz_t(), modulus.get_mpz_t());
  return result;
}

BigNumber secret_power(const BigNumber& base, const BigNumber& exponent, const BigNumber& modulus) {
  CHECK(exponent >= 0 && modulus % 2 == 1);
  BigNumber result = 1;
  if (exponent > 0) mpz_powm_sec(result.get_mpz_t(), base.get_mpz_t(), exponent.get_mpz_t(), modulus.get_mpz_t());
  return result;
}

std::optional<BigNumber> inverse(const BigNumber& number, const BigNumber& modulus) {
  BigNumber result;
  if (mpz_invert(result.get_mpz_t(), number.get_mpz_t(), modulus.get_mpz_t()) == 0) return std::nullopt;
  return result;
}

int jacobi_symbol(const BigNumber& number, const BigNumber& odd_modulus) {
  return mpz_jacobi(number.get_mpz_t(), odd_modulus.get_mpz_t());
}

BigNumber random_below(const BigNumber& bound, const RandomSource& random) {
  constexpr std::size_t kExtraBytes = 16;  // they bring the bias below 2^-128
  CHECK(bound > 1);
  return reduced(from_big_endian(random(byte_size(bound) + kExtraBytes)), bound - 1) + 1;
}

}  // namespace hanse::privacy
