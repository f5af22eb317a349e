// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Aligns rows of text in columns for a terminal.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace hanse {

using TextRow = std::vector<std::string>;

// Returns one line for each row, with two spaces between columns and no trailing spaces. Cells are escaped with
// printable(), and rows may differ in length. Columns from `first_right_aligned` on are right-aligned.
std::string format_table(const std::vector<TextRow>& rows, std::size_t first_right_aligned = SIZE_MAX);

}  // namespace hanse
