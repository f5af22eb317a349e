// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "apps/tabular/csv_parser.hpp"
#include "apps/tabular/detect.hpp"
#include "apps/tabular/format_readers.hpp"
#include "base/lower_case.hpp"

namespace hanse::tabular {
namespace {

// Returns the separator that a first line like sep=; declares.
std::optional<char> find_declared_separator(std::string_view text) {
  std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  if (line.size() == 7 && line.starts_with('"') && line.ends_with('"')) line = line.substr(1, 5);
  if (line.size() < 5 || in_lower_case(line.substr(0, 4)) != "sep=") return std::nullopt;
  if (line.find_first_not_of(line[4], 4) != std::string_view::npos || !parse_separator(line.substr(4, 1)))
    return std::nullopt;
  return line[4];
}

class CsvReader final : public Reader {
 public:
  CsvReader(TextInput input, FileInfo info, std::uint64_t first_line)
      : input_(std::move(input)), info_(std::move(info)), parser_(info_.separator), first_line_(first_line) {}

  const FileInfo& info() const override { return info_; }

  Result<const Row*> next() override {
    const auto has_value = [](const Cell& cell) { return !cell.text.empty(); };
    while (!input_.reaches_end() || !input_.window().empty()) {
      const CsvStatus status = parser_.parse(input_.window(), input_.reaches_end(), row_.cells);
      if (status != CsvStatus::complete) {
        TRY(check_partial_row(status));
        TRY(input_.extend());
        continue;
      }
      TRY(input_.check_row_size(parser_.size()));
      row_.number = input_.line();
      input_.consume(parser_.size(), parser_.line_breaks());
      if (row_.number >= first_line_ && std::ranges::any_of(row_.cells, has_value)) return &row_;
    }
    return nullptr;
  }

  Result<void> rewind() override {
    input_.rewind();
    return {};
  }

 private:
  // Succeeds if more text could complete the row.
  Result<void> check_partial_row(CsvStatus status) const {
    const std::uint64_t line = input_.line() + parser_.line_breaks();
    if (status == CsvStatus::too_many_columns) {
      return fail(Code::too_large, "{}, line {}: the row has more than {} columns", input_.name(), line,
                  kColumnCountMax);
    }
    if (status == CsvStatus::unclosed_quote) {
      return fail(Code::bad_encoding,
                  "{}, line {}: a quote is not closed; add the closing quote, and double any "
                  "quotes inside the value",
                  input_.name(), line);
    }
    Result<void> fits = input_.check_row_size(input_.window().size());
    if (fits || status != CsvStatus::inside_quotes) return fits;
    return fail(fits.error(), "{}; a quote on line {} is probably not closed", fits.error().text, line);
  }

  TextInput input_;
  FileInfo info_;
  CsvParser parser_;
  std::uint64_t first_line_;
  Row row_;
};

}  // namespace

Result<std::unique_ptr<Reader>> open_csv(TextInput input, Encoding encoding, std::optional<std::string> separator) {
  const std::optional<char> declared = find_declared_separator(input.window());
  if (!separator) separator.emplace(1, declared ? *declared : detect_separator(input.window(), input.reaches_end()));
  const FileInfo info{.format = Format::csv, .encoding = encoding, .separator = *separator};
  return std::make_unique<CsvReader>(std::move(input), info, declared ? 2 : 1);
}

}  // namespace hanse::tabular
