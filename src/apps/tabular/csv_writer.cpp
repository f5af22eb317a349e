// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/csv_writer.hpp"

#include <array>

#include "apps/tabular/plain_decimal.hpp"

namespace hanse::tabular {
namespace {

bool needs_quotes(char c) {
  return c == '"' || c == ',' || c == ';' || c == '|' || c == '\t' || c == '\n' || c == '\r';
}

bool needs_formula_guard(std::string_view text) {
  if (text.starts_with('\'')) return true;
  // Spreadsheets may skip leading spaces, control characters and a byte-order mark. East Asian editions also accept
  // the full-width signs.
  static constexpr auto kStarts =
      std::to_array<std::string_view>({"=", "+", "-", "@", "＝", "＋", "－", "＠", kUtf8ByteOrderMark});
  while (text.starts_with(' ')) text.remove_prefix(1);
  if (text.empty()) return false;
  if (static_cast<unsigned char>(text[0]) < ' ') return true;
  return std::ranges::any_of(kStarts, [&](std::string_view start) { return text.starts_with(start); }) &&
         !is_plain_decimal(text);
}

}  // namespace

void append_csv_field(std::string& out, std::string_view value) {
  if (!value.empty() && std::ranges::none_of(value, needs_quotes)) {
    out += value;
    return;
  }
  out += '"';
  for (const char c : value) {
    if (c == '"') out += '"';
    out += c;
  }
  out += '"';
}

void append_csv_text(std::string& out, std::string_view text) {
  if (needs_formula_guard(text)) append_csv_field(out, std::string("'").append(text));
  else append_csv_field(out, text);
}

}  // namespace hanse::tabular
