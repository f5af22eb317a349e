// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes an Excel workbook in constant memory, one sheet after another. No cell is ever a formula.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::tabular {

constexpr std::size_t kSheetRowCountMax = 1'048'576;

struct XlsxColumn {
  std::string name;
  unsigned width = 0;  // In characters. The default fits the name.
  // Stores plain decimals of at most 15 digits as numbers. Other values stay text, so that Excel does not round them.
  bool is_number = false;
  // Stores 2026-01-31 and 2026-01-31T14:05:00+01:00 as dates. A workbook has no time zones, so the offset is dropped.
  bool is_time = false;
};

// All functions may fail with io. After an error, the file is unusable.
class XlsxWriter {
 public:
  // Creates or truncates the file.
  static Result<XlsxWriter> create(const std::string& path, std::size_t sheet_row_count_max = kSheetRowCountMax);
  XlsxWriter(XlsxWriter&&) noexcept;
  ~XlsxWriter();

  // Starts a sheet with a bold, frozen header. The name is adjusted to Excel's rules and made unique.
  Result<void> add_sheet(std::string_view name, std::span<const XlsxColumn> columns);
  // Adds a row to the latest sheet. A full sheet continues in "NAME (2)". Text beyond Excel's 32,767 characters is cut
  // and ends in an ellipsis. Invalid UTF-8 becomes U+FFFD.
  Result<void> add_row(std::span<const std::string_view> cells);
  Result<void> add_row(std::span<const std::string> cells);
  // Completes the file, but does not sync it.
  Result<void> finish();

 private:
  struct Impl;
  explicit XlsxWriter(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::tabular
