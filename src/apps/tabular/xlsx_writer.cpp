// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/xlsx_writer.hpp"

#include "apps/tabular/plain_decimal.hpp"
#include "apps/tabular/reader.hpp"

namespace hanse::tabular {
namespace {

constexpr int kExactDigitsMax = 15;
// A sheet's XML must stay below 4 GiB, because some spreadsheets cannot read ZIP64.
constexpr std::uint64_t kSheetSizeMax = std::uint64_t{2} << 30;
constexpr std::size_t kCellMarkupSize = 64;

std::uint8_t kind_of(const XlsxColumn& column, std::string_view text) {
  if (column.is_time && text.size() >= 10 && text[4] == '-' && text >= "1900-03") return TABLES_TIME;
  const bool is_exact =
      column.is_number && is_plain_decimal(text) && std::ranges::count_if(text, is_ascii_digit) <= kExactDigitsMax;
  return is_exact ? TABLES_NUMBER : TABLES_TEXT;
}

Result<std::uint16_t> check_column_count(std::size_t count, std::string_view path) {
  if (count <= kColumnCountMax) return static_cast<std::uint16_t>(count);
  return fail(Code::too_large, "cannot write {}: Excel allows at most {} columns; use CSV", printable(path),
              kColumnCountMax);
}

}  // namespace

Result<XlsxWriter> XlsxWriter::create(const std::string& path, std::uint32_t sheet_row_count_max) {
  HanseXlsx* handle = nullptr;
  TRY(check_write(tables_xlsx_create(to_bridge(path), &handle), path));
  XlsxWriter writer;
  writer.handle_.reset(handle);
  writer.path_ = path;
  writer.row_count_max_ = sheet_row_count_max;
  return writer;
}

Result<void> XlsxWriter::add_sheet(std::string_view name, std::span<const XlsxColumn> columns) {
  name_ = name;
  columns_.assign(columns.begin(), columns.end());
  return start_sheet();
}

Result<void> XlsxWriter::start_sheet() {
  const std::uint16_t count = TRY(check_column_count(columns_.size(), path_));
  std::vector<tables_text> headers;
  std::vector<std::uint8_t> widths;
  for (const XlsxColumn& column : columns_) {
    headers.push_back(to_bridge(column.name));
    widths.push_back(column.width);
  }
  const unsigned number = ++sheet_counts_[name_];
  const std::string name = number == 1 ? name_ : fmt::format("{} ({})", name_, number);
  row_count_ = 1;
  size_ = 0;
  return check_write(tables_xlsx_add_sheet(handle_.get(), to_bridge(name), headers.data(), widths.data(), count),
                     path_);
}

Result<void> XlsxWriter::add_row(std::span<const std::string> cells) {
  const std::uint16_t count = TRY(check_column_count(cells.size(), path_));
  if (row_count_ >= row_count_max_ || size_ >= kSheetSizeMax) TRY(start_sheet());
  std::vector<tables_value> values(count);
  for (std::size_t i = 0; i < count; ++i) {
    values[i].text = to_bridge(cells[i]);
    if (i < columns_.size()) values[i].kind = kind_of(columns_[i], cells[i]);
    size_ += cells[i].size() + kCellMarkupSize;
  }
  return check_write(tables_xlsx_write_row(handle_.get(), row_count_++, values.data(), count), path_);
}

Result<void> XlsxWriter::finish() { return check_write(tables_xlsx_finish(handle_.get()), path_); }

}  // namespace hanse::tabular
