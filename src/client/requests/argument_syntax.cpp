// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/requests/argument_syntax.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::client {
namespace {

constexpr std::pair<std::string_view, std::size_t> kUnitZeros[] = {
    {"", 0}, {"wei", 0}, {"gwei", 9}, {"eth", 18}, {"ether", 18}};

// Returns the position of the quote that closes the string which opens at `at`, or `at` if there is none.
std::size_t closing_quote(std::string_view text, std::size_t at) {
  for (std::size_t i = at + 1; i < text.size(); ++i) {
    if (text[i] == '\\') ++i;
    else if (text[i] == '"') return i;
  }
  return at;
}

// Quotes and braces are syntax only at the start of a value, so unquoted text may contain them.
Result<std::vector<std::string_view>> split_at_commas(std::string_view text, bool is_object) {
  const auto unmatched = [] {
    return fail(Code::bad_request, "a bracket is unmatched; if it is part of a text, put that text in double quotes");
  };
  std::vector<std::string_view> parts;
  int depth = 0;
  int brace_depth = 0;
  std::size_t first = 0;
  bool starts_value = true;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (trimmed(text.substr(i, 1)).empty()) continue;
    const bool opens_brace = c == '{' && starts_value;
    const bool closes_brace = c == '}' && brace_depth > 0;
    const bool opens = c == '[' || c == '(' || opens_brace;
    if (c == '"' && starts_value) i = closing_quote(text, i);
    if (opens_brace) ++brace_depth;
    if (closes_brace) --brace_depth;
    if (opens) ++depth;
    if (c == ']' || c == ')' || closes_brace) --depth;
    starts_value = opens || c == ',' || (c == ':' && (is_object || brace_depth > 0));
    if (c != ',' || depth > 0) continue;
    if (depth < 0) return unmatched();
    parts.push_back(text.substr(first, i - first));
    first = i + 1;
  }
  const std::string_view last = text.substr(first);
  if (depth != 0 && last.contains(',')) return unmatched();
  if (!parts.empty() || !trimmed(last).empty()) parts.push_back(last);
  return parts;
}

Result<std::string> without_quotes(std::string_view text) {
  if (!text.starts_with('"')) return std::string(text);
  const auto json = nlohmann::json::parse(text, nullptr, false);
  if (json.is_string()) return json.get<std::string>();
  return fail(Code::bad_request, "an element that starts with a double quote must be one JSON string");
}

Result<ListElement> parse_element(std::string_view part, bool has_key) {
  std::string_view text = trimmed(part);
  ListElement element{.touches_comma = text.data() == part.data()};
  if (has_key) {
    const std::size_t colon = text.find(':');
    if (colon == text.npos) return fail(Code::bad_request, "expected NAME: VALUE between the commas of an object");
    element.key = TRY(without_quotes(trimmed(text.substr(0, colon))));
    text = trimmed(text.substr(colon + 1));
  }
  if (text == "null") return fail(Code::bad_request, "the ABI has no null; write \"\" or \"null\" for a text");
  element.is_quoted = text.starts_with('"');
  element.text = TRY(without_quotes(text));
  return element;
}

// Returns true if other quotes than JSON's enclose one or more elements. They would become part of the text.
bool has_foreign_quotes(const std::vector<ListElement>& elements) {
  constexpr std::pair<std::string_view, std::string_view> kPairs[] = {{"'", "'"}, {"“", "”"}, {"‘", "’"}};
  for (const auto& [opening, closing] : kPairs) {
    bool is_open = false;
    for (const ListElement& element : elements) {
      std::string_view text = element.is_quoted ? std::string_view() : element.text;
      if (!is_open && text.starts_with(opening)) {
        is_open = true;
        text.remove_prefix(opening.size());
      }
      if (is_open && text.ends_with(closing)) return true;
    }
  }
  return false;
}

// Removes the digits that follow `prefix` from `rest`. It removes nothing unless there is at least one.
std::string_view take_digits(std::string_view& rest, std::string_view prefix) {
  if (!rest.starts_with(prefix)) return {};
  const std::string_view after = rest.substr(prefix.size());
  const std::string_view digits = after.substr(0, after.find_first_not_of("0123456789"));
  if (!digits.empty()) rest = after.substr(digits.size());
  return digits;
}

}  // namespace

Result<std::vector<ListElement>> split_elements(std::string_view list) {
  const bool is_object = list.starts_with('{');
  const auto parts = TRY(split_at_commas(list.substr(1, list.size() - 2), is_object));
  std::vector<ListElement> elements;
  elements.reserve(parts.size());
  for (const std::string_view part : parts) elements.push_back(TRY(parse_element(part, is_object)));
  if (has_foreign_quotes(elements)) return fail(Code::bad_request, "put text in straight double quotes");
  return elements;
}

Result<U256> parse_magnitude(std::string_view text) {
  const std::string lower = in_lower_case(text);
  if (lower.starts_with("0x")) return U256::from_quantity(lower);
  std::string_view rest = lower;
  std::string digits(take_digits(rest, ""));
  bool is_valid = !digits.empty() && (!rest.starts_with('_') || (digits.size() <= 3 && digits[0] != '0'));
  while (is_valid && rest.starts_with('_')) {
    const std::string_view group = take_digits(rest, "_");
    is_valid = group.size() == 3;
    digits += group;
  }
  const std::string_view fraction = take_digits(rest, ".");
  const std::string_view power = take_digits(rest, rest.starts_with("e+") ? "e+" : "e");
  const auto* const unit = std::ranges::find(kUnitZeros, trimmed(rest), [](const auto& one) { return one.first; });
  if (!is_valid || power.size() > 2 || unit == std::end(kUnitZeros))
    return fail(Code::bad_request, "expected an integer without commas, such as 1000, 0x3e8, 1e18 or 1.5ether");
  // In much of the world 1.000 is a thousand, so even zeros must fit the unit.
  const std::size_t zeros = unit->second + parse_int<std::size_t>(power).value_or(0);
  if (fraction.size() > zeros) return fail(Code::bad_request, "it has too many decimal places for its unit");
  return U256::from_decimal(digits.append(fraction).append(zeros - fraction.size(), '0'));
}

}  // namespace hanse::client
