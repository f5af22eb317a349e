// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lets tests compare a whole file with one string.
#pragma once

#include <gtest/gtest.h>

#include <fstream>

#include "apps/tabular/reader.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::tabular {

class FileTest : public testing::Test {
 protected:
  void save(std::string_view content) const { std::ofstream(path_, std::ios::binary) << content; }

  // Returns rows like 1[text][#1.5|unit][@2026-01-31][?true][!#N/A][^merged], or the error's text. Checks a second
  // pass.
  std::string read_rows(ReadOptions options = {}) {
    options.display_name = "f";
    const auto reader = open_reader(path_, options);
    if (!reader) return reader.error().text;
    info_ = (*reader)->info();
    std::string rows = read_pass(**reader);
    EXPECT_TRUE((*reader)->rewind());
    EXPECT_EQ(read_pass(**reader), rows);
    return rows;
  }

  std::string rows_of(std::string_view content, const ReadOptions& options = {}) {
    save(content);
    return read_rows(options);
  }

  static bool contains(std::string_view text, std::string_view part) { return text.contains(part); }

  TemporaryFolder directory_{"tabular"};
  std::string path_ = directory_.path() / "file";
  FileInfo info_;

 private:
  static std::string read_pass(Reader& reader) {
    constexpr const char* kMarks[] = {"", "", "#", "@", "?", "!"};
    for (std::string out;;) {
      const auto row = reader.next();
      if (!row) return row.error().text;
      if (*row == nullptr) return out;
      out += std::to_string((*row)->number);
      for (const Cell& cell : (*row)->cells) {
        out += fmt::format("[{}{}{}{}{}]", cell.is_merged ? "^" : "", kMarks[std::to_underlying(cell.type)], cell.text,
                           cell.unit.empty() ? "" : "|", cell.unit);
      }
    }
  }
};

}  // namespace hanse::tabular
