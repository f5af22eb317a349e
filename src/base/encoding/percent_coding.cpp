// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/percent_coding.hpp"

#include <fmt/format.h>

#include <cstdint>

#include "base/parse_int.hpp"

namespace hanse {
namespace {

std::optional<std::uint8_t> escaped_byte_at(std::string_view text, std::size_t index) {
  if (text[index] != '%' || index + 2 >= text.size()) return std::nullopt;
  return parse_int<std::uint8_t>(text.substr(index + 1, 2), 16);
}

}  // namespace

std::string percent_escape(char byte) { return fmt::format("%{:02X}", static_cast<std::uint8_t>(byte)); }

std::string percent_encode(std::string_view text, std::string_view also_plain) {
  std::string out;
  for (const char c : text) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                          std::string_view("-._~").contains(c) || also_plain.contains(c);
    out += is_plain ? std::string(1, c) : percent_escape(c);
  }
  return out;
}

std::string percent_decode(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = escaped_byte_at(text, i);
    out += byte ? static_cast<char>(*byte) : text[i];
    if (byte) i += 2;
  }
  return out;
}

bool has_valid_percent_escapes(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i)
    if (text[i] == '%' && !escaped_byte_at(text, i)) return false;
  return true;
}

}  // namespace hanse
