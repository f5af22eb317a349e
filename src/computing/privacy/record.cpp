// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/record.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace hanse::privacy {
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

std::string_view take_while(std::string_view& json, bool (*belongs)(char)) {
  const std::string_view taken(json.begin(), std::ranges::find_if_not(json, belongs));
  json.remove_prefix(taken.size());
  return taken;
}

void skip_blanks(std::string_view& json) {
  take_while(json, [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
}

bool take(std::string_view& json, char mark) {
  skip_blanks(json);
  if (!json.starts_with(mark)) return false;
  json.remove_prefix(1);
  return true;
}

std::optional<std::string_view> take_text(std::string_view& json) {
  if (!take(json, '"')) return std::nullopt;
  const auto text =
      take_while(json, [](char c) { return c != '"' && c != '\\' && static_cast<std::uint8_t>(c) >= ' '; });
  if (!json.starts_with('"')) return std::nullopt;
  json.remove_prefix(1);
  return text;
}

std::optional<std::string_view> take_value(std::string_view& json) {
  skip_blanks(json);
  const auto digits = take_while(json, [](char c) { return c >= '0' && c <= '9'; });
  return digits.empty() ? take_text(json) : digits;
}

std::optional<Record> parse_object(std::string_view json) {
  constexpr std::size_t kMemberCountMax = 512;
  if (!take(json, '{')) return std::nullopt;
  Record record;
  do {
    const auto name = take_text(json);
    if (!name || !take(json, ':')) return std::nullopt;
    const auto value = take_value(json);
    if (!value || record.size() == kMemberCountMax || !record.emplace(*name, *value).second) return std::nullopt;
  } while (take(json, ','));
  if (!take(json, '}')) return std::nullopt;
  skip_blanks(json);
  if (!json.empty()) return std::nullopt;
  return record;
}

}  // namespace

std::string to_base64(std::string_view bytes) {
  std::string text;
  unsigned pending = 0, count = 0;
  for (const char byte : bytes) {
    pending = pending << 8 | static_cast<std::uint8_t>(byte);
    for (count += 8; count >= 6; count -= 6) text += kAlphabet[pending >> (count - 6) & 63];
  }
  if (count > 0) text += kAlphabet[pending << (6 - count) & 63];
  while (text.size() % 4 != 0) text += '=';
  return text;
}

Result<std::string> from_base64(std::string_view text, std::string_view what, std::size_t size_max) {
  if (text.size() > size_max) return fail(Code::too_large, "{} has more than {} characters", what, size_max);
  for (int padding = 0; padding < 2 && text.ends_with('='); ++padding) text.remove_suffix(1);
  std::string bytes;
  unsigned pending = 0, count = 0;
  for (const char digit : text) {
    const std::uint8_t value = kDigitValues[static_cast<std::uint8_t>(digit)];
    if (value == kNoDigit) return fail(Code::bad_encoding, "{} is not Base64", what);
    pending = pending << 6 | value;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes += static_cast<char>(pending >> count);
  }
  if (count == 6 || (pending & ((1u << count) - 1)) != 0) return fail(Code::bad_encoding, "{} is cut off", what);
  return bytes;
}

std::string encode_record(const Record& record) {
  std::string json;
  for (const auto& [name, value] : record) json += fmt::format(R"({}"{}":"{}")", json.empty() ? '{' : ',', name, value);
  return to_base64(json + '}');
}

Result<Record> decode_record(std::string_view text, std::string_view what, std::size_t size_max) {
  const auto json = from_base64(text, what, size_max);
  if (!json) return pass(json);
  auto record = parse_object(*json);
  if (!record) return fail(Code::bad_encoding, "{} is not Base64 of a JSON object of texts, each name once", what);
  return std::move(*record);
}

std::string_view member(const Record& record, std::string_view name) {
  const auto found = record.find(name);
  return found == record.end() ? std::string_view() : found->second;
}

}  // namespace hanse::privacy
