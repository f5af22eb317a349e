// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Strict parsing of integers. For 256-bit numbers, see U256::from_text().
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace hanse {

// Parses the whole text. Leading zeros are accepted, and `-` for a signed type. Returns nothing for whitespace, `+`, a
// prefix such as 0x, or a value that does not fit. Built-in contracts use it, so these are consensus rules.
template <std::integral T>
std::optional<T> parse_int(std::string_view text, int base = 10) {
  T number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

}  // namespace hanse
