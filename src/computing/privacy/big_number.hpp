// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Integers of any size, by GMP. GMP ends the process on a division by zero, so every modulus is checked where it is
// read.
#pragma once

#include <gmpxx.h>

#include <optional>
#include <string_view>

#include "computing/privacy/random_source.hpp"

namespace hanse::privacy {

using BigNumber = mpz_class;

std::size_t bit_size(const BigNumber& number);  // 1 for zero
std::size_t byte_size(const BigNumber& number);

BigNumber from_big_endian(BytesView bytes);
Bytes to_big_endian(const BigNumber& number, std::size_t size);  // The number must fit in `size` bytes.

// Returns nothing if the text has a non-digit or a leading zero, or if the number exceeds `bits_max` bits.
std::optional<BigNumber> from_decimal(std::string_view digits, std::size_t bits_max);

// The results are in [0, modulus), also for negative numbers. Exponents are not negative.
BigNumber reduced(BigNumber number, const BigNumber& modulus);
BigNumber power(const BigNumber& base, const BigNumber& exponent, const BigNumber& modulus);
// Runs in time independent of the exponent's bits. The modulus must be odd.
BigNumber secret_power(const BigNumber& base, const BigNumber& exponent, const BigNumber& modulus);
std::optional<BigNumber> inverse(const BigNumber& number, const BigNumber& modulus);
int jacobi_symbol(const BigNumber& number, const BigNumber& odd_modulus);

BigNumber random_below(const BigNumber& bound, const RandomSource& random);  // Returns a number in (0, bound).

}  // namespace hanse::privacy
