// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses one CSV record (RFC 4180). It tolerates whitespace around a quoted field, and keeps quotes that do not enclose
// a whole field. It never lets a stray quote swallow the lines up to the next quoted field.
#pragma once

#include "apps/tabular/reader.hpp"

namespace hanse::tabular {

enum class CsvStatus : std::uint8_t {
  complete,
  incomplete,     // The record needs more text.
  inside_quotes,  // The text ends inside a quoted field.
  unclosed_quote,
  too_many_columns,
};

class CsvParser {
 public:
  explicit CsvParser(std::string separator) : separator_(std::move(separator)) {}

  // Parses the record at the start of `text`. The cells refer to `text` and to this parser, until the next call.
  CsvStatus parse(std::string_view text, bool reaches_end, std::vector<Cell>& cells);

  // These describe the latest record. After a failure, line_breaks() counts those before the failing field.
  std::size_t size() const { return position_; }
  std::size_t line_breaks() const { return line_breaks_; }

 private:
  std::size_t find_field_end(std::size_t from) const;
  CsvStatus parse_quoted(std::size_t open, std::string_view& value);
  std::string_view unescape(std::string_view content);

  std::string separator_;  // not empty
  std::string_view text_;
  std::size_t position_ = 0;
  std::size_t line_breaks_ = 0;
  std::string unescaped_;
};

}  // namespace hanse::tabular
