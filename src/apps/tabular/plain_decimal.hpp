// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <algorithm>
#include <string_view>

namespace hanse::tabular {

constexpr bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_digit_string(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_ascii_digit);
}

// Returns true for a number like -12.50, without leading zeros or an exponent.
constexpr bool is_plain_decimal(std::string_view text) {
  if (text.starts_with('-')) text.remove_prefix(1);
  const std::string_view whole = text.substr(0, text.find('.'));
  if (!is_digit_string(whole) || (whole.size() > 1 && whole[0] == '0')) return false;
  return whole.size() == text.size() || is_digit_string(text.substr(whole.size() + 1));
}

}  // namespace hanse::tabular
