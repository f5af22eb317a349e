// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/text_table.hpp"

#include <algorithm>

#include "base/text_encoding.hpp"

namespace hanse {
namespace {

// Counts the characters from U+3000 on, which are mostly East Asian, as two columns.
std::size_t display_width(std::string_view text) {
  std::size_t width = 0;
  for (const char c : text)
    if ((c & 0xC0) != 0x80) width += static_cast<unsigned char>(c) >= 0xE3 ? 2 : 1;
  return width;
}

}  // namespace

std::string format_table(const std::vector<TextRow>& rows, std::size_t first_right_aligned) {
  std::vector<std::size_t> widths;
  for (const TextRow& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], display_width(printable(row[i])));
  }
  std::string text;
  for (const TextRow& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string cell = printable(row[i]);
      const std::string padding(widths[i] - display_width(cell), ' ');
      text += i >= first_right_aligned ? padding + cell : cell + padding;
      text += "  ";
    }
    text.resize(text.find_last_not_of(' ') + 1);
    text += '\n';
  }
  return text;
}

}  // namespace hanse
