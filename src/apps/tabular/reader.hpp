// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Streams the rows of a business file: CSV, fixed-width text, JSON Lines, ISO 20022 payments or a workbook. The content
// decides the format, and the extension is ignored. The reader does not interpret rows: titles, headers and totals are
// rows like any other.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::tabular {

constexpr std::size_t kColumnCountMax = 16'384;

// csv includes TSV.
enum class Format : std::uint8_t { csv, json_lines, fixed_width, pain, xlsx, xls, ods, camt, mt940, bai2, ofx };
constexpr bool is_workbook(Format format) { return format >= Format::xlsx && format <= Format::ods; }
constexpr bool is_statement(Format format) { return format >= Format::camt; }

// Only the encodings that can be detected are named. parse_encoding() also returns higher values.
enum class Encoding : std::uint8_t { utf8, utf16le, utf16be, gb18030, windows1252 };

// These return names that the parse functions accept, such as "jsonl" and "UTF-16LE".
std::string_view name_of(Format format);
std::string_view name_of(Encoding encoding);
// These ignore case and accept common aliases, such as "tsv", "gbk", "latin1" and "tab". Errors: bad_config.
Result<Format> parse_format(std::string_view name);
Result<Encoding> parse_encoding(std::string_view name);
Result<std::string> parse_separator(std::string_view name);

enum class CellType : std::uint8_t {
  empty,
  text,       // Not trimmed. CSV has only text and empty cells. Nested JSON values are JSON text.
  number,     // JSON: as written, possibly with an exponent. xlsx: the shortest plain decimal for the stored double.
  date_time,  // xlsx, without a time zone: 2026-01-31, 2026-01-31T23:59:59[.999], or 23:59:59[.999] without a date
  boolean,    // true or false
  // Workbooks: #N/A, #DIV/0! and so on, or #UNCOMPUTED for a formula without a stored result.
  // JSON Lines: a line that is not an object, as the only cell of its row.
  error,
};

struct Cell {
  CellType type = CellType::empty;
  std::string_view text;  // valid UTF-8
  // True if the value is repeated from the top cell of a vertically merged range. Do not add such an amount again.
  bool is_merged = false;
  // The literal text that a workbook's number format shows with this number, such as "$", "USD" or "€ Dr". The last
  // piece is "-" if a positive value shows a minus or parentheses, and "+" if a negative value shows a plus.
  std::string_view unit;
};

struct Row {
  // The line on which the row starts, or the row number in the sheet, from 1. JSON Lines starts with an additional row
  // 0 that lists the keys of all lines.
  std::uint64_t number = 0;
  std::vector<Cell> cells;  // Rows may differ in length.

  Cell at(std::size_t column) const { return column < cells.size() ? cells[column] : Cell{}; }
};

// Whatever is not set is detected. Errors mention the options `format`, `encoding`, `separator` and `sheet`.
struct ReadOptions {
  std::optional<Format> format;
  std::optional<Encoding> encoding;
  std::optional<std::string> separator;
  std::string sheet;         // A name, or else a position from 1. The default is the first visible sheet with a value.
  std::string display_name;  // Replaces the path in errors.
  std::size_t row_size_max = std::size_t{1} << 20;  // in bytes
  std::vector<std::size_t> widths;                  // The columns of fixed-width text, which is never detected.
};

struct FileInfo {
  Format format = Format::csv;
  Encoding encoding = Encoding::utf8;
  std::string separator = ",";
  std::string sheet;
  std::vector<std::string> sheets;
};

// Returns a phrase such as "CSV, GB18030, separated by semicolons".
std::string describe(const FileInfo& info);

// Use a reader from one thread at a time. After an error, only rewind() may be called.
class Reader {
 public:
  virtual ~Reader() = default;

  virtual const FileInfo& info() const = 0;
  // Returns the next row that has a value, or null at the end. The row and its text are valid until the next call.
  // Errors: io, bad_encoding, too_large.
  virtual Result<const Row*> next() = 0;
  // Starts another pass, without repeating the detection.
  virtual Result<void> rewind() = 0;
};

class TextInput;
// Bank statements need exact arithmetic, so the caller supplies their reader. The input is at the start of the file.
using StatementOpener = std::unique_ptr<Reader> (*)(TextInput input, const FileInfo& info);

// Opens a regular file. Errors: io, bad_encoding, too_large, not_supported (another format), not_found (the sheet).
Result<std::unique_ptr<Reader>> open_reader(const std::string& path, const ReadOptions& options = {},
                                            StatementOpener open_statement = nullptr);
// Tells from the start of the file whether open_reader() will treat it as a bank statement. Errors: io.
Result<bool> is_statement_file(const std::string& path, const ReadOptions& options);

}  // namespace hanse::tabular
