// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/collation.hpp"

#include <array>
#include <bit>

namespace hanse::fabric {
namespace {

constexpr std::string_view kAsciiOrder = " _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";

// 0 and 1 end the parts of a key.
constexpr std::array<std::uint8_t, 256> kWeights = [] {
  std::array<std::uint8_t, 256> weights{};
  for (unsigned c = 0; c < weights.size(); ++c) weights[c] = static_cast<std::uint8_t>(c < ' ' ? c + 2 : c);
  for (std::size_t i = 0; i < kAsciiOrder.size(); ++i)
    weights[static_cast<std::uint8_t>(kAsciiOrder[i])] = static_cast<std::uint8_t>(' ' + 2 + i);
  for (unsigned c = 'A'; c <= 'Z'; ++c) weights[c] = weights[c - 'A' + 'a'];
  return weights;
}();

void append_text(std::string& out, std::string_view text) {
  for (const char c : text) out.push_back(static_cast<char>(kWeights[static_cast<std::uint8_t>(c)]));
  out.push_back(0);
  for (const char c : text)
    if (const char lower = static_cast<char>(c | 0x20); lower >= 'a' && lower <= 'z') out.push_back(c == lower ? 1 : 2);
}

// The nearest double, then what a large integer differs from it.
void append_number(std::string& out, const Json& number) {
  const double nearest = number.get<double>() + 0.0;  // -0 is 0
  auto bits = std::bit_cast<std::uint64_t>(nearest);
  bits = nearest < 0 ? ~bits : bits | 1ull << 63;
  __int128 rest = 0;
  if (number.is_number_integer())
    rest =
        (number.is_number_unsigned() ? __int128{number.get<std::uint64_t>()} : __int128{number.get<std::int64_t>()}) -
        static_cast<__int128>(nearest);
  for (int shift = 56; shift >= 0; shift -= 8) out.push_back(static_cast<char>(bits >> shift));
  out.push_back(static_cast<char>((rest + 0x8000) >> 8)), out.push_back(static_cast<char>(rest));
}

void append_key(std::string& out, const Json& value) {
  if (value.is_null() || value.is_boolean())
    return out.push_back(static_cast<char>(value.is_null() ? 1 : value.get<bool>() ? 3 : 2));
  if (value.is_number()) return append_number(out += '\4', value);
  if (value.is_string()) return append_text(out += '\5', value.get_ref<const std::string&>());
  out.push_back(value.is_array() ? 6 : 7);
  for (auto item = value.begin(); item != value.end(); ++item) {
    if (value.is_object()) append_text(out += '\5', item.key());
    append_key(out, *item);
  }
  out.push_back(0);
}

bool is_too_deep(std::string_view text) {
  int depth = 0;
  bool is_in_text = false;
  for (std::size_t i = 0; i < text.size() && depth <= kJsonDepthMax; ++i) {
    const char c = text[i];
    if (c == '\\') ++i;
    else if (c == '"') is_in_text = !is_in_text;
    else if (!is_in_text) depth += (c == '{' || c == '[') - (c == '}' || c == ']');
  }
  return depth > kJsonDepthMax;
}

}  // namespace

std::optional<Json> parse_object(std::string_view text) {
  if (is_too_deep(text)) return std::nullopt;
  Json value = Json::parse(text, nullptr, false);
  if (!value.is_object()) return std::nullopt;
  return std::optional<Json>(std::in_place, std::move(value));
}

std::string collation_key(const Json& value) {
  std::string key;
  append_key(key, value);
  return key;
}

}  // namespace hanse::fabric
