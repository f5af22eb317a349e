// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/values/text.hpp"

#include <unicode/bytestream.h>
#include <unicode/casemap.h>
#include <unicode/normalizer2.h>

#include "apps/reconcile/values/digest.hpp"
#include "base/check.hpp"
#include "base/lower_case.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kValueSizeMax = 512;

// Returns true for ASCII and for accented Latin letters, which need no conversion.
bool is_plain_latin(std::string_view text) {
  return std::ranges::none_of(text, [](unsigned char c) { return c == 0xC2 || c >= 0xCC; });
}

// Also removes control characters, such as the NUL padding of fixed-width exports.
std::string_view strip_padding(std::string_view text) {
  while (!text.empty() && static_cast<unsigned char>(text.front()) <= ' ') text.remove_prefix(1);
  while (!text.empty() && static_cast<unsigned char>(text.back()) <= ' ') text.remove_suffix(1);
  return text;
}

// Converts to NFC. Long text is skipped, because reordering combining marks takes quadratic time.
void compose_accents(std::string& text) {
  if (text.size() > kValueSizeMax) return;
  UErrorCode status = U_ZERO_ERROR;
  const icu::Normalizer2* normalizer = icu::Normalizer2::getNFCInstance(status);
  CHECK(normalizer != nullptr);
  if (normalizer->isNormalizedUTF8(text, status)) return;
  std::string composed;
  icu::StringByteSink<std::string> sink(&composed);
  normalizer->normalizeUTF8(0, text, sink, nullptr, status);
  if (U_SUCCESS(status)) text = std::move(composed);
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
      found = std::ranges::find_if(
          kReplacements, [&](const auto& pair) { return text[0] == pair.first[0] && text.starts_with(pair.first); });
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
  if (!is_plain_latin(text)) {
    buffer.clear();
    append_narrowed(buffer, text);
    compose_accents(buffer);
    text = buffer;
  }
  text = strip_padding(text);
  if (text.size() >= 3 && text.starts_with("=\"") && text.ends_with('"'))
    return strip_padding(text.substr(2, text.size() - 3));
  return text.starts_with('\'') || text.starts_with('`') ? strip_padding(text.substr(1)) : text;
}

std::string fold_text(std::string_view text) {
  std::string buffer;
  text = clean_cell(text, buffer);
  if (std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; })) return in_lower_case(text);
  std::string folded;
  icu::StringByteSink<std::string> sink(&folded);
  UErrorCode status = U_ZERO_ERROR;
  icu::CaseMap::utf8Fold(U_FOLD_CASE_DEFAULT, text, sink, nullptr, status);
  if (U_FAILURE(status)) return in_lower_case(text);
  // Turkish pairs I with ı and İ with i, so all four become i.
  buffer.clear();
  for (text = folded; !text.empty();) {
    if (consume(text, "\u0131") || consume(text, "i\u0307")) {
      buffer += 'i';
    } else {
      buffer += text[0];
      text.remove_prefix(1);
    }
  }
  return buffer;
}

std::string excerpt(std::string_view text, std::size_t size_max) {
  if (text.size() <= size_max) return std::string(text);
  while (size_max > 0 && (text[size_max] & 0xC0) == 0x80) --size_max;
  return std::string(text.substr(0, size_max)) + "…";
}

void normalize(std::string& value, const Normalization& normalization) {
  // Tools such as pandas write the id 123 as 123.0.
  if (std::string_view id = value; consume_suffix(id, ".0") && is_all_digits(id)) value.resize(id.size());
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
