// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/csv_parser.hpp"
#include "apps/tabular/detect.hpp"
#include "apps/tabular/plain_decimal.hpp"

namespace hanse::tabular {
namespace {

constexpr std::size_t kSampleRowCount = 1000;
constexpr std::string_view kSeparators = ",;\t|";

// The score of a run of consecutive rows that a separator splits, compared in this order. The real separator splits the
// header and the rows below it. A character that occurs in the values misses the header, so its run is shorter.
struct SeparatorScore {
  std::size_t weight = 0;        // of the rows; those that resemble prose count less
  std::size_t regular_rows = 0;  // with as many cells as the row before
  std::size_t plausible_cells = 0;
  auto operator<=>(const SeparatorScore&) const = default;
};

// Splitting at the wrong character leaves quotes and real separators at the edges of cells.
bool is_plausible_cell(const Cell& cell) {
  constexpr std::string_view kLeftovers = ",;|\"";
  return !cell.text.empty() && !kLeftovers.contains(cell.text.front()) && !kLeftovers.contains(cell.text.back());
}

// Returns true if every comma is between two digits, and the line has another separator.
bool has_only_decimal_commas(std::string_view line) {
  for (std::size_t i = line.find(','); i != std::string_view::npos; i = line.find(',', i + 1)) {
    if (i == 0 || i + 1 == line.size() || !is_ascii_digit(line[i - 1]) || !is_ascii_digit(line[i + 1])) return false;
  }
  return trimmed(line).find_first_of(kSeparators.substr(1)) != std::string_view::npos;
}

// In a title or an address, a space follows each comma, and no other separator occurs.
bool is_like_prose(std::string_view line) {
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (kSeparators.contains(line[i]) && !line.substr(i).starts_with(", ")) return false;
  }
  return true;
}

SeparatorScore score_separator(std::string_view sample, bool is_whole_file, char separator) {
  SeparatorScore best;
  SeparatorScore run;
  CsvParser parser(std::string(1, separator));
  std::vector<Cell> cells;
  std::size_t previous_count = 0;
  for (std::size_t row = 0; row < kSampleRowCount && !sample.empty(); ++row) {
    const CsvStatus status = parser.parse(sample, is_whole_file, cells);
    // After a failure, continue with the next line: a damaged row must not favour a separator that hides the damage.
    const std::size_t line_size = std::min(sample.find_first_of("\r\n"), sample.size() - 1) + 1;
    const std::string_view line = sample.substr(0, status == CsvStatus::complete ? parser.size() : line_size);
    sample.remove_prefix(line.size());
    if (trimmed(line).find_first_of(kSeparators) == std::string_view::npos) continue;
    if (separator == ',' && run.weight == 0 && has_only_decimal_commas(line)) continue;
    if (cells.size() < 2) {
      if (status == CsvStatus::complete) run = {};
      continue;
    }
    run.weight += is_like_prose(line) ? 1 : 4;
    if (std::exchange(previous_count, cells.size()) == cells.size()) ++run.regular_rows;
    run.plausible_cells += std::ranges::count_if(cells, is_plausible_cell);
    best = std::max(best, run);
  }
  return best;
}

}  // namespace

char detect_separator(std::string_view sample, bool is_whole_file) {
  char best = ',';
  SeparatorScore best_score;
  for (const char separator : kSeparators) {
    const SeparatorScore score = score_separator(sample, is_whole_file, separator);
    if (score <= best_score) continue;
    best = separator;
    best_score = score;
  }
  return best;
}

}  // namespace hanse::tabular
