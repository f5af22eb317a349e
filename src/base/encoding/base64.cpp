// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/encoding/base64.hpp"

#include <array>
#include <cstdint>

namespace hanse {
namespace {

constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::uint8_t kNoDigit = 0xff;
constexpr auto kDigitValues = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(kNoDigit);
  for (std::size_t i = 0; i < kAlphabet.size(); ++i)
    values[static_cast<std::uint8_t>(kAlphabet[i])] = static_cast<std::uint8_t>(i);
  return values;
}();

}  // namespace

std::string to_base64(std::string_view bytes) {
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);
  text.resize(bytes.size() / 3 * 4);
  for (char* out = text.data(); bytes.size() >= 3; bytes.remove_prefix(3)) {
    const auto byte = [&](std::size_t i) -> unsigned { return static_cast<std::uint8_t>(bytes[i]); };
    const unsigned group = byte(0) << 16 | byte(1) << 8 | byte(2);
    *out++ = kAlphabet[group >> 18];
    *out++ = kAlphabet[group >> 12 & 63];
    *out++ = kAlphabet[group >> 6 & 63];
    *out++ = kAlphabet[group & 63];
  }
  unsigned pending = 0, count = 0;
  for (const char byte : bytes) {
    pending = pending << 8 | static_cast<std::uint8_t>(byte);
    for (count += 8; count >= 6; count -= 6) text += kAlphabet[pending >> (count - 6) & 63];
  }
  if (count > 0) text += kAlphabet[pending << (6 - count) & 63];
  while (text.size() % 4 != 0) text += '=';
  return text;
}

Result<std::string> from_base64(std::string_view text, Base64Rules rules) {
  if (rules.requires_padding && text.size() % 4 != 0) return fail(Code::bad_encoding, "is truncated");
  for (int padding = 0; padding < 2 && text.ends_with('='); ++padding) text.remove_suffix(1);
  std::string bytes;
  bytes.reserve(text.size() * 3 / 4);
  bytes.resize(text.size() / 4 * 3);
  for (char* out = bytes.data(); text.size() >= 4; text.remove_prefix(4)) {
    const auto value = [&](std::size_t i) -> unsigned { return kDigitValues[static_cast<std::uint8_t>(text[i])]; };
    if ((value(0) | value(1) | value(2) | value(3)) == kNoDigit) return fail(Code::bad_encoding, "is not valid Base64");
    const unsigned group = value(0) << 18 | value(1) << 12 | value(2) << 6 | value(3);
    *out++ = static_cast<char>(group >> 16);
    *out++ = static_cast<char>(group >> 8);
    *out++ = static_cast<char>(group);
  }
  unsigned pending = 0, count = 0;
  for (const char digit : text) {
    const std::uint8_t value = kDigitValues[static_cast<std::uint8_t>(digit)];
    if (value == kNoDigit) return fail(Code::bad_encoding, "is not valid Base64");
    pending = pending << 6 | value;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes += static_cast<char>(pending >> count);
  }
  const unsigned spare_bits = pending & ((1u << count) - 1);
  if (count == 6 || (rules.requires_zero_spare_bits && spare_bits != 0))
    return fail(Code::bad_encoding, "is truncated");
  return bytes;
}

}  // namespace hanse
