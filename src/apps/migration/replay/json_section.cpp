// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/json_section.hpp"

#include <nlohmann/json.hpp>
#include <unordered_map>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_depth.hpp"

namespace hanse::replay {
namespace {

constexpr std::size_t kShownTextMax = 80;

// The first spelling of each key of an object, by its lower-case form without "0x".
using Spellings = std::unordered_map<std::string, std::string_view>;

std::string_view first_spelling(std::string_view quoted_key, Spellings& spellings) {
  const std::string key = in_lower_case(quoted_key.substr(1));
  return spellings.try_emplace(key.substr(key.starts_with("0x") ? 2 : 0), quoted_key).first->second;
}

// Quotes numbers, spells a repeated key as it was spelt first, so that the parser keeps its last value, and drops what
// follows the outermost object.
std::string normalised(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  std::vector<Spellings> objects;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
    const bool is_number = text[at] == '-' || (text[at] >= '0' && text[at] <= '9');
    end = at + 1;
    if (is_number) end = std::min(text.find_first_not_of("0123456789+-.eE", at), text.size());
    if (text[at] == '"') {
      while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2 : 1;
      ++end;
    }
    const std::string_view token = text.substr(at, end - at);
    const std::size_t next = text[at] == '"' ? text.find_first_not_of(" \t\r\n", end) : text.npos;
    const bool is_key = !objects.empty() && next != text.npos && text[next] == ':';
    if (is_number) out += '"';
    out += is_key ? first_spelling(token, objects.back()) : token;
    if (is_number) out += '"';
    if (text[at] == '{') objects.emplace_back();
    if (text[at] != '}' || objects.empty()) continue;
    objects.pop_back();
    if (objects.empty()) break;
  }
  return out;
}

// Besu pads hexadecimal digits on the left.
std::string padded(std::string_view hex, std::size_t digit_count) {
  if (hex.starts_with("0x") || hex.starts_with("0X")) hex.remove_prefix(2);
  return std::string(digit_count - std::min(digit_count, hex.size()), '0').append(hex);
}

std::string shown(std::string_view text) { return printable(text.substr(0, kShownTextMax)); }

}  // namespace

Result<nlohmann::json> parse_json_exactly(std::string_view text) {
  if (exceeds_json_depth(text, 16)) return fail(Code::bad_config, "the JSON is nested too deeply");
  try {
    return nlohmann::json::parse(normalised(text));
  } catch (const nlohmann::json::exception& error) {
    const std::string_view reason = error.what();
    return fail(Code::bad_config, "invalid JSON: {}", printable(reason.substr(reason.find(' ') + 1, 200)));
  }
}

const nlohmann::json* JsonSection::find(std::string_view key) const {
  if (!node_->is_object()) return nullptr;
  for (const auto& [name, value] : node_->get_ref<const nlohmann::json::object_t&>()) {
    if (name.size() != key.size() || value.is_null()) continue;
    if (name == key || in_lower_case(name) == in_lower_case(key)) return &value;
  }
  return nullptr;
}

std::string JsonSection::path_of(std::string_view key) const {
  return path_.empty() ? shown(key) : path_ + "." + shown(key);
}

void JsonSection::reject(std::string_view key, std::string_view reason, Code code) const {
  if (!*error_) *error_ = Error{code, fmt::format("{}: {}", path_of(key), reason)};
}

Result<void> JsonSection::result() const {
  if (*error_) return std::unexpected(**error_);
  return {};
}

std::optional<JsonSection> JsonSection::section(std::string_view key) const {
  const nlohmann::json* value = find(key);
  if (value && value->is_object()) return JsonSection(*value, path_of(key), *error_);
  if (value) reject(key, "must be an object");
  return std::nullopt;
}

const nlohmann::json* JsonSection::find_array(std::string_view key) const {
  const nlohmann::json* value = find(key);
  if (!value || value->is_array()) return value;
  reject(key, "must be an array");
  return nullptr;
}

std::vector<JsonSection> JsonSection::sections(std::string_view key) const {
  std::vector<JsonSection> items;
  const nlohmann::json* array = find_array(key);
  for (std::size_t i = 0; array && i < array->size(); ++i) {
    if (!(*array)[i].is_object()) reject(key, "must contain only objects");
    items.emplace_back((*array)[i], fmt::format("{}[{}]", path_of(key), i), *error_);
  }
  return items;
}

std::optional<std::string> JsonSection::text(std::string_view key) const {
  const nlohmann::json* value = find(key);
  if (value && value->is_string()) return std::string(trimmed(value->get_ref<const std::string&>()));
  if (value) reject(key, "must be a number or a string");
  return std::nullopt;
}

std::optional<bool> JsonSection::flag(std::string_view key) const {
  const nlohmann::json* value = find(key);
  if (value && value->is_boolean()) return value->get<bool>();
  if (value) reject(key, "must be true or false");
  return std::nullopt;
}

U256 JsonSection::parse_number(std::string_view key, std::string_view text, bool is_hex) const {
  const bool has_prefix = text.starts_with("0x") || text.starts_with("0X");
  const std::string_view digits = text.substr(has_prefix ? 2 : 0);
  if (digits.empty()) return {};
  const auto value = has_prefix || is_hex ? U256::from_quantity("0x" + std::string(digits)) : U256::from_decimal(text);
  if (!value) reject(key, fmt::format("\"{}\" is not an unsigned integer of at most 256 bits", shown(text)));
  return value.value_or(U256());
}

std::optional<U256> JsonSection::big_number(std::string_view key, bool is_hex) const {
  const auto value = text(key);
  return value ? std::optional(parse_number(key, *value, is_hex)) : std::nullopt;
}

std::optional<std::uint64_t> JsonSection::number(std::string_view key, bool is_hex) const {
  const auto value = big_number(key, is_hex);
  if (value && !value->fits_u64()) reject(key, "does not fit in 64 bits");
  return value ? std::optional(value->limbs[0]) : std::nullopt;
}

Bytes JsonSection::bytes(std::string_view key, bool may_be_odd) const {
  const std::string hex = text(key).value_or("");
  auto value = from_hex(may_be_odd && hex.size() % 2 == 1 ? "0" + padded(hex, 0) : hex);
  if (!value) reject(key, fmt::format("\"{}\" is not hexadecimal data: {}", shown(hex), printable(value.error().text)));
  return std::move(value).value_or(Bytes());
}

Address JsonSection::parse_address(std::string_view key, std::string_view text) const {
  const auto value = fixed_from_hex<Address::kSize>(padded(text, 2 * Address::kSize));
  if (!value) reject(key, fmt::format("\"{}\" is not an address of up to 40 hexadecimal digits", shown(text)));
  return value.value_or(Address());
}

std::optional<Address> JsonSection::address(std::string_view key) const {
  const std::string value = text(key).value_or("");
  return value.empty() ? std::nullopt : std::optional(parse_address(key, value));
}

std::vector<Address> JsonSection::addresses(std::string_view key) const {
  std::vector<Address> items;
  const nlohmann::json* array = find_array(key);
  for (std::size_t i = 0; array && i < array->size(); ++i)
    items.push_back(parse_address(key, (*array)[i].is_string() ? (*array)[i].get<std::string>() : (*array)[i].dump()));
  return items;
}

}  // namespace hanse::replay
