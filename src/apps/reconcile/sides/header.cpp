// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/header.hpp"

#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kHeaderSearchRows = 100;

// The number of wanted names in the row, and then how much it looks like a header.
using HeaderScore = std::pair<std::size_t, std::size_t>;

HeaderScore score_header(const tabular::Row& row, const std::set<std::string>& wanted) {
  std::set<std::string> names;
  std::size_t value_count = 0;
  for (const tabular::Cell& cell : row.cells) {
    std::string name = column_key(cell.text);
    if (name.empty()) continue;
    if (is_digit(name[0]) || name[0] == '-') ++value_count;
    names.insert(std::move(name));
  }
  const auto found = std::ranges::count_if(wanted, [&](const std::string& name) { return names.contains(name); });
  return {found, names.size() - std::min(names.size(), value_count)};
}

TotalLabel match_label(std::string_view text, std::string_view label) {
  if (!consume(text, label)) return TotalLabel::none;
  if (text.empty() || trimmed(text) == ":") return TotalLabel::exact;
  const bool ends_word = text[0] == ' ' || text[0] == ':' || text[0] == '(' || (label[0] & 0x80) != 0;
  return ends_word ? TotalLabel::prefix : TotalLabel::none;
}

}  // namespace

std::string column_key(std::string_view name) {
  std::string key = fold_text(name);
  std::erase_if(key, [](unsigned char c) { return c <= ' ' || c == '_'; });
  return key;
}

Result<std::size_t> Header::find(std::string_view reference) const {
  if (reference.starts_with('$')) {
    if (const auto position = number_in(reference.substr(1), 1, tabular::kColumnCountMax)) return *position - 1;
  }
  if (!row)
    return fail(Code::bad_config, "with header_row = none, replace the column \"{}\" with a position such as $1",
                printable(reference));
  const std::string key = column_key(reference);
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (column_key(names[i]) == key) found.push_back(i);
  if (found.size() == 1) return found[0];
  if (found.size() > 1)
    return fail(Code::bad_config, "the file has several columns named \"{}\"; write ${} or ${} in the rules",
                printable(reference), found[0] + 1, found[1] + 1);
  return fail(Code::bad_config,
              "the file has no column \"{}\"; row {} has: {}. Fix the name, or set header_row, sheet, separator or "
              "encoding in [file]",
              printable(reference), *row, printable(excerpt(fmt::format("{}", fmt::join(names, ", ")), 600)));
}

bool Header::is_repeated_by(const tabular::Row& other) const {
  std::string buffer;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (clean_cell(other.at(i).text, buffer) != names[i]) return false;
  return !names.empty();
}

Result<Header> find_header(tabular::Reader& reader, const FileOptions& options,
                           const std::vector<std::string>& references) {
  const bool is_statement = tabular::is_statement(reader.info().format);
  if (!options.has_header && !is_statement) return {};
  std::optional<std::uint64_t> fixed_row = options.header_row;
  if (reader.info().format == tabular::Format::json_lines || is_statement) fixed_row = 0;
  std::set<std::string> wanted;
  for (const std::string& reference : references) wanted.insert(column_key(reference));
  Header header;
  HeaderScore best;
  std::string buffer;
  for (std::size_t count = 0; count < kHeaderSearchRows || fixed_row; ++count) {
    const tabular::Row* row = TRY(reader.next());
    if (row == nullptr || (fixed_row && row->number > *fixed_row)) break;
    if (fixed_row && row->number < *fixed_row) continue;
    const HeaderScore score = score_header(*row, wanted);
    if (header.row && (score <= best || (best.first > 0 && score.first == best.first))) continue;
    best = score;
    header = {row->number};
    for (const tabular::Cell& cell : row->cells) header.names.emplace_back(clean_cell(cell.text, buffer));
  }
  if (!header.row && options.header_row)
    return fail(Code::bad_config, "row {} of the file is empty; fix header_row", *options.header_row);
  if (!header.row) return fail(Code::bad_request, "the file is empty; it needs at least a header");
  const auto is_position = [](const std::string& reference) { return reference.starts_with('$'); };
  if (!fixed_row && best.first == 0 && std::ranges::any_of(references, is_position))
    return fail(Code::bad_config,
                "cannot find the header, because no row has a column name from the rules; "
                "set [file] header_row to a row number or to none");
  TRY(reader.rewind());
  return header;
}

TotalLabel find_total_label(const tabular::Row& row, const FileOptions& options) {
  const auto first = std::ranges::find_if(row.cells, [](const auto& cell) { return !trimmed(cell.text).empty(); });
  if (first == row.cells.end() || options.total_labels.empty()) return TotalLabel::none;
  const std::string text = fold_text(first->text);
  TotalLabel best = TotalLabel::none;
  for (const std::string& label : options.total_labels)
    if (!label.empty()) best = std::max(best, match_label(text, label));
  return best;
}

bool has_label(const tabular::Row& row, const std::vector<std::string>& labels) {
  return !labels.empty() && std::ranges::any_of(row.cells, [&](const tabular::Cell& cell) {
    const std::string text = fold_text(cell.text);
    return std::ranges::any_of(labels, [&](const std::string& label) {
      return !label.empty() && match_label(text, label) != TotalLabel::none;
    });
  });
}

}  // namespace hanse::reconcile
