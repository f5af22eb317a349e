// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Test support: produces a text in each encoding and line-ending style that common editors and shells write.
#pragma once

#include <boost/locale/encoding_utf.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace hanse {

struct Saved {
  const char* way;
  std::string bytes;
};

inline std::string with_line_ends(std::string_view text, std::string_view end) {
  std::string out;
  for (const char c : text) c == '\n' ? out.append(end) : out.append(1, c);
  return out;
}

inline std::string as_utf16(std::string_view text, bool little, bool marked) {
  std::string out;
  const std::u16string units = boost::locale::conv::utf_to_utf<char16_t>(text.data(), text.data() + text.size());
  for (const char16_t unit : (marked ? u"\xfeff" : u"") + units) {
    const char low = static_cast<char>(unit & 0xff), high = static_cast<char>(unit >> 8);
    out += {little ? low : high, little ? high : low};
  }
  return out;
}

// Returns every variant of `text`, which must be UTF-8 with \n line endings.
inline std::vector<Saved> saved_by_all(const std::string& text) {
  const std::string windows = with_line_ends(text, "\r\n");
  return {{"plain", text},
          {"with a byte-order mark", "\xef\xbb\xbf" + text},
          {"by Notepad", "\xef\xbb\xbf" + windows},
          {"by PowerShell", as_utf16(windows, true, true)},
          {"as UTF-16, big end first", as_utf16(text, false, true)},
          {"as UTF-16 without a mark", as_utf16(text, true, false)},
          {"as UTF-16 without a mark, big end first", as_utf16(text, false, false)},
          {"with Windows's line ends", windows},
          {"with an old Mac's line ends", with_line_ends(text, "\r")},
          {"without the last line end", text.substr(0, text.find_last_not_of('\n') + 1)}};
}

}  // namespace hanse
