// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Formats CSV fields (RFC 4180). The caller adds separators and line breaks.
#pragma once

#include <string>
#include <string_view>

namespace hanse::tabular {

// Excel needs this at the start of a CSV file to read it as UTF-8.
constexpr std::string_view kUtf8ByteOrderMark = "\xEF\xBB\xBF";

// Appends the value, in quotes if it is empty or contains a quote, a line break or any usual separator. Use it only for
// values that cannot be formulas, such as numbers. For null, append nothing.
void append_csv_field(std::string& out, std::string_view value);

// Like append_csv_field(), but puts an apostrophe before text that a spreadsheet might run as a formula, and before
// text that already starts with an apostrophe. A plain negative number is left unchanged.
void append_csv_text(std::string& out, std::string_view text);

// Reverses the guard of append_csv_text() on a parsed field.
constexpr std::string_view remove_formula_guard(std::string_view field) {
  return field.substr(field.starts_with('\'') ? 1 : 0);
}

}  // namespace hanse::tabular
