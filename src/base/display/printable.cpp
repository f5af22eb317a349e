// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/printable.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/locale/utf.hpp>

namespace hanse {

namespace utf = boost::locale::utf;

std::string printable(std::string_view text) {
  const auto is_control = [](utf::code_point point) {
    return (point < 0x20 && point != '\t') || (point >= 0x7f && point < 0xa0) || point == 0x61c || point == 0x200e ||
           point == 0x200f || (point >= 0x2028 && point <= 0x202e) || (point >= 0x2066 && point <= 0x2069) ||
           point == 0xfeff;
  };
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; })) return std::string(text);
  std::string out;
  out.reserve(text.size());
  for (const char* at = text.begin(); at != text.end();) {
    const char* const begin = at;
    const utf::code_point point = utf::utf_traits<char>::decode(at, text.end());
    const bool is_broken = point == utf::illegal || point == utf::incomplete;
    if (is_broken) at = begin + 1;
    if (!is_broken && !is_control(point)) out.append(begin, at);
    else
      for (const char* byte = begin; byte != at; ++byte)
        fmt::format_to(std::back_inserter(out), "\\x{:02x}", static_cast<unsigned char>(*byte));
  }
  return out;
}

}  // namespace hanse
