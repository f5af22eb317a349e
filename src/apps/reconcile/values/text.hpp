// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Normalises the text of cells and keys, and recognises ids that a spreadsheet has damaged.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace hanse::reconcile {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// These remove a prefix or suffix if the text has it, and return whether it did.
constexpr bool consume(std::string_view& text, std::string_view prefix) {
  if (text.size() < prefix.size()) return false;
  // Prefixes are a few bytes, for which a loop is much faster than a call to memcmp.
  for (std::size_t i = 0; i < prefix.size(); ++i)
    if (text[i] != prefix[i]) return false;
  text.remove_prefix(prefix.size());
  return true;
}
constexpr bool consume_suffix(std::string_view& text, std::string_view suffix) {
  if (!text.ends_with(suffix)) return false;
  text.remove_suffix(suffix.size());
  return true;
}
// Removes the leading digits and returns them.
constexpr std::string_view consume_digits(std::string_view& text) {
  std::size_t count = 0;
  while (count < text.size() && is_digit(text[count])) ++count;
  const std::string_view digits = text.substr(0, count);
  text.remove_prefix(count);
  return digits;
}
constexpr bool is_all_digits(std::string_view text) { return !consume_digits(text).empty() && text.empty(); }

// Converts full-width characters and unusual spaces to ASCII, trims the text, and removes the wrappers that keep a
// spreadsheet from reading it as a number. The result points into `text` or `buffer`.
std::string_view clean_cell(std::string_view text, std::string& buffer);
// Returns the cleaned text with the case of all letters folded, which is how filters and labels are compared.
std::string fold_text(std::string_view text);
// Returns at most `size_max` bytes of whole characters, followed by an ellipsis if the text is longer.
std::string excerpt(std::string_view text, std::size_t size_max = 80);

struct Normalization {
  bool ignores_case = false;
  bool ignores_whitespace = false;
  bool ignores_punctuation = false;
  bool ignores_leading_zeros = false;
  bool is_hex = false;
  // The readers of the two sides apply these.
  bool is_bytes_as_text = false;
  bool is_number = false;
};

// Normalises cleaned text in place. A value beyond 512 bytes becomes its start and its digest.
void normalize(std::string& value, const Normalization& normalization);

constexpr std::size_t kSpreadsheetDigits = 15;

// Returns true for a number that a spreadsheet cannot hold in general.
constexpr bool is_long_id(std::string_view id) { return id.size() > kSpreadsheetDigits && is_all_digits(id); }
// Returns true for a long id that a spreadsheet would have changed, which shows that none has.
constexpr bool is_intact_long_id(std::string_view id) {
  return is_long_id(id) && (id[0] == '0' || id.find_first_not_of('0', kSpreadsheetDigits) != id.npos);
}
// Returns true if the id alone shows that digits were lost.
bool is_damaged_id(std::string_view id, bool is_workbook_number);
// Returns what Excel stores when it reads these digits as a number.
std::string spreadsheet_form(std::string_view digits);

}  // namespace hanse::reconcile
