// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/reconcile/values/text.hpp"

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "management/reconcile/values/digest.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kValueSizeMax = 512;

bool is_ascii(std::string_view text) {
  unsigned bits = 0;
  for (const char c : text) bits |= static_cast<unsigned char>(c);
  return bits < 0x80;
}

bool is_all_hex(std::string_view text) {
  static constexpr auto kIsHex = [] {
    std::array<bool, 256> table{};
    for (const char c : std::string_view("0123456789abcdefABCDEF")) table[static_cast<unsigned char>(c)] = true;
    return table;
  }();
  return !text.empty() && std::ranges::all_of(text, [](unsigned char c) { return kIsHex[c]; });
}

// Returns the ASCII form of a leading character between U+FF01 and U+FF5E, or 0.
char narrow_form(std::string_view text) {
  if (text.size() < 3 || !(text.starts_with("\xEF\xBC") || text.starts_with("\xEF\xBD"))) return 0;
  const int offset = ((text[1] & 1) << 6) | (text[2] & 0x3F);
  return offset >= 1 && offset <= 0x5E ? static_cast<char>(offset + 0x20) : '\0';
}

void append_narrowed(std::string& out, std::string_view text) {
  static constexpr std::pair<std::string_view, std::string_view> kReplacements[] = {
      {"\u00A0", " "}, {"\u2009", " "}, {"\u202F", " "}, {"\u3000", " "}, {"\u200B", ""},
      {"\uFEFF", ""},  {"\u2212", "-"}, {"\u2013", "-"}, {"\u2019", "'"}, {"\xE2\x80\x8E", ""}};
  while (!text.empty()) {
    const auto* found = std::end(kReplacements);
    if (static_cast<unsigned char>(text[0]) >= 0xC0)
      found = std::ranges::find_if(kReplacements, [&](const auto& pair) { return text.starts_with(pair.first); });
    if (found != std::end(kReplacements)) {
      out += found->second;
      text.remove_prefix(found->first.size());
    } else if (const char narrow = narrow_form(text)) {
      out += narrow;
      text.remove_prefix(3);
    } else {
      out += text[0];
      text.remove_prefix(1);
    }
  }
}

}  // namespace

std::string_view clean_cell(std::string_view text, std::string& buffer) {
  if (!is_ascii(text)) {
    buffer.clear();
    append_narrowed(buffer, text);
    text = buffer;
  }
  text = trimmed(text);
  if (text.size() >= 3 && text.starts_with("=\"") && text.ends_with('"'))
    return trimmed(text.substr(2, text.size() - 3));
  return text.starts_with('\'') || text.starts_with('`') ? trimmed(text.substr(1)) : text;
}

std::string fold_text(std::string_view text) {
  std::string buffer;
  return in_lower_case(clean_cell(text, buffer));
}

std::string excerpt(std::string_view text, std::size_t size_max) {
  if (text.size() <= size_max) return std::string(text);
  while (size_max > 0 && (text[size_max] & 0xC0) == 0x80) --size_max;
  return std::string(text.substr(0, size_max)) + "…";
}

void normalize(std::string& value, const Normalization& normalization) {
  if (normalization.ignores_whitespace) std::erase_if(value, [](unsigned char c) { return c <= ' '; });
  if (normalization.ignores_punctuation)
    std::erase_if(value, [](char c) { return c > ' ' && c <= '~' && !is_digit(c) && !is_letter(c); });
  if (normalization.is_hex && is_all_hex(value)) value.insert(0, "0x");
  const bool is_hex =
      (value.starts_with("0x") || value.starts_with("0X")) && is_all_hex(std::string_view(value).substr(2));
  if (is_hex) {
    for (char& c : value) c |= 0x20;
  } else if (normalization.ignores_case) {
    value = in_lower_case(value);
  }
  if (normalization.ignores_leading_zeros && !value.empty()) {
    const std::size_t start = is_hex ? 2 : 0;
    value.erase(start, std::min(value.find_first_not_of('0', start), value.size() - 1) - start);
  }
  if (value.size() > kValueSizeMax) value = excerpt(value, kValueSizeMax) + sha256_of_text(value);
}

bool is_damaged_id(std::string_view id, bool is_workbook_number) {
  constexpr std::string_view kExactDoubleMax = "9007199254740991";
  if (is_workbook_number && is_long_id(id))
    return id.size() > kExactDoubleMax.size() || id > kExactDoubleMax || id.ends_with('0');
  if (consume_digits(id).size() != 1) return false;
  if (consume(id, ".") || consume(id, ",")) consume_digits(id);
  return (consume(id, "E+") || consume(id, "e+")) && is_all_digits(id);
}

std::string spreadsheet_form(std::string_view digits) {
  while (digits.size() > 1 && digits[0] == '0') digits.remove_prefix(1);
  std::string form(digits.substr(0, kSpreadsheetDigits));
  form.resize(digits.size(), '0');
  return form;
}

}  // namespace hanse::reconcile
