// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/text_encoding.hpp"

#include <algorithm>
#include <boost/locale/encoding_utf.hpp>
#include <optional>

namespace hanse {
namespace {

enum class ByteOrder : std::uint8_t { little, big };

// Our files start with an ASCII character, so a zero among the first two bytes indicates UTF-16.
std::optional<ByteOrder> utf16_order(std::string_view saved) {
  if (saved.size() < 2) return std::nullopt;
  if (saved.starts_with("\xff\xfe") || (saved[0] != 0 && saved[1] == 0)) return ByteOrder::little;
  if (saved.starts_with("\xfe\xff") || (saved[0] == 0 && saved[1] != 0)) return ByteOrder::big;
  return std::nullopt;
}

std::u16string units_of(std::string_view saved, ByteOrder order) {
  std::u16string units(saved.size() / 2, u'\0');
  for (std::size_t i = 0; i < units.size(); ++i) {
    const auto first = static_cast<std::uint8_t>(saved[2 * i]), second = static_cast<std::uint8_t>(saved[2 * i + 1]);
    units[i] = static_cast<char16_t>(order == ByteOrder::little ? second << 8 | first : first << 8 | second);
  }
  if (units.starts_with(u'\xfeff')) units.erase(0, 1);
  return units;
}

Result<std::string> from_utf16(std::string_view saved, ByteOrder order, std::string_view name) {
  const std::u16string units = units_of(saved, order);
  auto broken = fail(Code::bad_encoding, "{} is not valid UTF-8 or UTF-16: save it as UTF-8", name);
  try {
    if (saved.size() % 2 == 0 && units.find(u'\0') == units.npos)
      return boost::locale::conv::utf_to_utf<char>(units.data(), units.data() + units.size(),
                                                   boost::locale::conv::stop);
  } catch (const boost::locale::conv::conversion_error&) {
    return broken;
  }
  return broken;
}

// Converts \r\n to \n. A lone \r ends a line only if the text contains no \n.
void unify_line_ends(std::string& text) {
  if (text.find('\n') == text.npos) {
    std::ranges::replace(text, '\r', '\n');
    return;
  }
  std::size_t size = 0;
  for (const char c : text) {
    while (c == '\n' && size > 0 && text[size - 1] == '\r') --size;
    text[size++] = c;
  }
  text.resize(size);
}

}  // namespace

Result<std::string> decode_text(std::string_view saved, std::string_view name) {
  constexpr std::string_view kUtf8Mark = "\xef\xbb\xbf";
  const auto order = utf16_order(saved);
  Result<std::string> text = order ? from_utf16(saved, *order, name)
                                   : std::string(saved.substr(saved.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0));
  if (text) unify_line_ends(*text);
  return text;
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\r\n";
  const std::size_t first = text.find_first_not_of(kBlanks);
  if (first == text.npos) return {};
  return text.substr(first, text.find_last_not_of(kBlanks) - first + 1);
}

}  // namespace hanse
