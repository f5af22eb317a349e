// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes an Excel workbook in constant memory, one sheet after another. No cell is ever a formula.
#pragma once

#include <map>
#include <memory>
#include <span>
#include <vector>

#include "apps/tabular/bridge_status.hpp"

namespace hanse::tabular {

constexpr std::uint32_t kSheetRowCountMax = 1'048'576;

struct XlsxColumn {
  std::string name;
  std::uint8_t width = 18;  // In characters.
  // Stores plain decimals of at most 15 digits as numbers. Other values stay text, so that Excel does not round them.
  bool is_number = false;
  // Stores 2026-01-31 and 2026-01-31T14:05:00+01:00 as dates. A workbook has no time zones, so the offset is dropped.
  bool is_time = false;
};

// All functions may fail with io. After an error, the file is unusable.
class XlsxWriter {
 public:
  // Creates or truncates the file.
  static Result<XlsxWriter> create(const std::string& path, std::uint32_t sheet_row_count_max = kSheetRowCountMax);

  // Starts a sheet with a bold, frozen header. Excel must allow the name. A repeated name gets a number.
  Result<void> add_sheet(std::string_view name, std::span<const XlsxColumn> columns);
  // Adds a row to the latest sheet. A full sheet continues in "NAME (2)". Text beyond Excel's 32,767 characters is cut
  // and ends in an ellipsis. Invalid UTF-8 becomes U+FFFD.
  Result<void> add_row(std::span<const std::string> cells);
  // Completes the file, but does not sync it.
  Result<void> finish();

 private:
  XlsxWriter() = default;
  Result<void> start_sheet();

  std::unique_ptr<HanseXlsx, void (*)(HanseXlsx*)> handle_{nullptr, tables_xlsx_free};
  std::string path_;
  std::uint32_t row_count_max_ = 0;
  std::map<std::string, unsigned> sheet_counts_;
  // The current sheet.
  std::string name_;
  std::vector<XlsxColumn> columns_;
  std::uint32_t row_count_ = 0;
  std::uint64_t size_ = 0;
};

}  // namespace hanse::tabular
