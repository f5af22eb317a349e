// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <fstream>

#include "apps/tabular/csv_parser.hpp"
#include "apps/tabular/csv_writer.hpp"
#include "apps/tabular/test_workbook.hpp"
#include "apps/tabular/zip_archive.hpp"
#include "base/fuzz_target.hpp"
#include "base/temporary_folder.hpp"

namespace hanse::tabular {
namespace {

// Checks each row, and returns the total size of the text.
Result<std::size_t> check_pass(Reader& reader) {
  std::size_t size = 0;
  std::optional<std::uint64_t> previous;
  while (const Row* row = TRY(reader.next())) {
    CHECK(previous < row->number);
    CHECK(row->cells.size() <= kColumnCountMax);
    previous = row->number;
    for (const Cell& cell : row->cells) {
      CHECK(is_utf8(cell.text));
      CHECK(cell.text.empty() == (cell.type == CellType::empty));
      size += cell.text.size();
    }
  }
  return size;
}

void check_two_passes(const std::string& path, const ReadOptions& options) {
  const auto reader = open_reader(path, options);
  if (!reader) return;
  const std::size_t size = check_pass(**reader).value_or(SIZE_MAX);
  (*reader)->rewind().value();
  CHECK(check_pass(**reader).value_or(SIZE_MAX) == size);
}

void check_reader(std::string_view content) {
  static const TemporaryFolder directory("tabular-fuzz");
  const std::string path = directory.path() / "file";
  // A mutated archive fails its checksum, so sheet XML is packed here.
  if (content.starts_with("<sheetData>")) save_zip(path, make_test_workbook(content));
  else std::ofstream(path, std::ios::binary) << content;
  check_two_passes(path, {});
  check_two_passes(path, {.widths = {1, 3, 8}});  // Fixed-width text is never detected.
}

void check_archive(std::string_view content) {
  static const TemporaryFolder directory("zip-fuzz");
  const std::string path = directory.path() / "archive", member = directory.path() / "member";
  std::ofstream(path, std::ios::binary) << content;
  auto archive = ZipArchive::open(path, "archive").value_or(std::nullopt);
  if (!archive) return;
  for (std::size_t index = 0; index < archive->members().size(); ++index) {
    CHECK(is_utf8(archive->members()[index]));
    if (const auto extracted = archive->extract(index, member); !extracted) CHECK(is_utf8(extracted.error().text));
  }
}

void check_csv_round_trip(std::string_view text) {
  std::string field;
  append_csv_text(field, text);
  CsvParser parser(",");
  std::vector<Cell> cells;
  CHECK(parser.parse(field, true, cells) == CsvStatus::complete);
  CHECK(cells.size() == 1);
  CHECK(remove_formula_guard(cells[0].text) == text);
}

}  // namespace
}  // namespace hanse::tabular

FUZZ_TARGET(tabular_file, .per_byte = 256, .fixed = 64u << 20) {
  hanse::tabular::check_reader(hanse::as_text(input));
  hanse::tabular::check_csv_round_trip(hanse::as_text(input));
}

FUZZ_TARGET(zip_archive, .per_byte = 256, .fixed = 4u << 20) { hanse::tabular::check_archive(hanse::as_text(input)); }
