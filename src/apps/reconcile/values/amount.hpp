// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An exact decimal number with 36 fractional digits. Parsed values have at most 80 integer digits and the type holds
// 108, so no sum of a feasible number of rows overflows.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hanse::reconcile {

class Amount {
 public:
  static constexpr int kIntegerDigitsMax = 80;
  static constexpr int kFractionDigitsMax = 36;

  // Parses a plain number such as -12.5 or 1e3 and divides it by 10^decimals. Returns nothing if the text is invalid or
  // the value does not fit exactly.
  static std::optional<Amount> parse(std::string_view text, int decimals = 0);
  // Returns the shortest plain form, so equal amounts have equal text.
  std::string to_text() const;

  bool is_negative() const { return limbs_[0] < 0; }
  Amount abs() const { return is_negative() ? -*this : *this; }
  // Requires a non-negative amount and a factor of at most 10^9.
  Amount times(std::uint32_t factor) const;

  Amount& operator+=(const Amount& other);
  Amount operator-(const Amount& other) const;
  Amount operator-() const { return Amount() - *this; }
  auto operator<=>(const Amount&) const = default;

 private:
  // Base 10^18, most significant first. Only the first limb can be negative, and the last two are the fraction.
  std::array<std::int64_t, 8> limbs_{};
};

}  // namespace hanse::reconcile
