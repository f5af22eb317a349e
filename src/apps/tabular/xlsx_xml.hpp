// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The XML parts of a workbook (ECMA-376). Strings are inline, so nothing has to be remembered between rows.
#pragma once

#include <vector>

#include "apps/tabular/xlsx_writer.hpp"

namespace hanse::tabular {

// Returns a name that Excel accepts and that differs from all `taken` names.
std::string make_sheet_name(std::string_view wanted, std::span<const std::string> taken);

// The start of a sheet includes the header, which is row 1.
void append_sheet_start(std::string& out, std::span<const XlsxColumn> columns);
void append_sheet_row(std::string& out, std::size_t row, std::span<const XlsxColumn> columns,
                      std::span<const std::string_view> cells);
void append_sheet_end(std::string& out, std::size_t row_count, std::size_t column_count);

// Returns the path and content of every part except the sheets, which are xl/worksheets/sheetN.xml.
std::vector<std::pair<std::string, std::string>> make_workbook_parts(std::span<const std::string> sheets);

}  // namespace hanse::tabular
