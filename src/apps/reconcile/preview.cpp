// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/preview.hpp"

#include "apps/reconcile/sides/file_sources.hpp"
#include "apps/reconcile/sides/header.hpp"
#include "apps/reconcile/statements/statement_reader.hpp"
#include "codec/json_writer.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kPreviewRowCount = 20;
constexpr std::string_view kColumnTypeNames[] = {"boolean", "integer", "timestamp", "big_integer",
                                                 "hex",     "bytes",   "text",      "json"};

class ColumnProfile {
 public:
  void add(const tabular::Cell& cell, std::uint64_t row, bool is_workbook) {
    std::string buffer;
    const std::string_view text = clean_cell(cell.text, buffer);
    if (text.empty()) return;
    ++value_count_;
    const bool is_number = cell.type == tabular::CellType::number;
    if (is_damaged_id(text, is_number && is_workbook)) ++damaged_count_;
    // INV-1001 would be a valid amount with a currency code, and 4711000001 a valid Unix time.
    const bool looks_like_id = is_letter(text[0]) && !text.contains(' ');
    if (is_number || (!looks_like_id && numbers_.add_number(text, row))) ++number_count_;
    if ((text.size() == 8 || !is_all_digits(text)) && dates_.add_date(text, row)) ++date_count_;
  }

  ColumnPreview describe() const {
    ColumnPreview column{.type = value_count_ == 0 ? "empty" : "text"};
    if (2 * date_count_ > value_count_ && date_count_ >= number_count_)
      column = {.type = "date", .option = "date_format", .decision = dates_.decide()};
    else if (2 * number_count_ > value_count_)
      column = {.type = "number", .option = "decimal_separator", .decision = numbers_.decide()};
    column.damaged_ids = damaged_count_;
    return column;
  }

 private:
  std::uint64_t value_count_ = 0;
  std::uint64_t number_count_ = 0;
  std::uint64_t date_count_ = 0;
  std::uint64_t damaged_count_ = 0;
  FormatSurvey numbers_;
  FormatSurvey dates_;
};

std::vector<ColumnPreview> describe_columns(const Header& header, const std::vector<ColumnProfile>& profiles) {
  std::map<std::string, std::size_t> name_counts;
  for (const std::string& name : header.names) ++name_counts[column_key(name)];
  std::vector<ColumnPreview> columns;
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    ColumnPreview& column = columns.emplace_back(profiles[i].describe());
    if (i < header.names.size()) column.name = header.names[i];
    const std::string& name = column.name;
    const bool is_usable =
        !name.empty() && name_counts[column_key(name)] == 1 && name.find_first_of("\r\n\"=|#;[$") == name.npos;
    column.reference = is_usable ? name : fmt::format("${}", i + 1);
  }
  return columns;
}

std::string_view detected_format(const FormatDecision& decision) {
  return decision.matters && decision.problem.empty() ? decision.choices[0] : "";
}

void write_strings(JsonWriter& json, const auto& strings) {
  json.begin_array();
  for (const auto& text : strings) json.text(text);
  json.end_array();
}

void write_column(JsonWriter& json, const ColumnPreview& column) {
  json.begin_object().key("name").text(column.name).key("reference").text(column.reference);
  json.key("type").text(column.type).key("format").text(detected_format(column.decision));
  json.key("damaged_ids").number(column.damaged_ids).key("ambiguity");
  if (column.decision.problem.empty()) {
    json.null();
  } else {
    json.begin_object().key("option").text(column.option).key("text").text("The column " + column.decision.problem);
    write_strings(json.key("choices"), column.decision.choices);
    json.end_object();
  }
  json.end_object();
}

}  // namespace

Result<Preview> preview_file(const std::string& path, const FileOptions& options) {
  const FileSources sources = TRY(FileSources::open({{path, options.read.display_name}}, options));
  const auto reader = TRY(open_business_file(sources.list().front().path, sources.list().front().options));
  const Header header = TRY(find_header(*reader, options, {}));
  Preview preview{reader->info(), header.row};
  for (const FileSource& source : sources.list()) preview.sources.push_back(source.name);
  std::vector<ColumnProfile> profiles(header.names.size());
  for (;;) {
    const tabular::Row* row = TRY(reader->next());
    if (row == nullptr) break;
    if (row->number <= header.row.value_or(0)) continue;
    profiles.resize(std::max(profiles.size(), row->cells.size()));
    if (++preview.row_count <= kPreviewRowCount) {
      TextRow& cells = preview.rows.emplace_back();
      for (const tabular::Cell& cell : row->cells) cells.push_back(excerpt(cell.text, 200));
    }
    for (std::size_t i = 0; i < row->cells.size(); ++i)
      profiles[i].add(row->cells[i], row->number, tabular::is_workbook(preview.info.format));
  }
  preview.columns = describe_columns(header, profiles);
  for (TextRow& cells : preview.rows) cells.resize(profiles.size());
  return preview;
}

std::string to_text(const Preview& preview) {
  std::vector<TextRow> facts{{"Format", tabular::describe(preview.info)}};
  if (preview.sources.size() > 1)
    facts.push_back({"Files", fmt::format("{} (shown), {}", preview.sources[0],
                                          fmt::join(std::span(preview.sources).subspan(1), ", "))});
  if (preview.info.sheets.size() > 1)
    facts.push_back({"Sheets", fmt::format("{}", fmt::join(preview.info.sheets, ", "))});
  if (preview.header_row > 0u) facts.push_back({"Header", fmt::format("row {}", *preview.header_row)});
  facts.push_back({"Rows", std::to_string(preview.row_count)});
  std::vector<TextRow> columns{{"Column", "Type", "Notes"}};
  std::vector<TextRow> rows(1);
  for (const ColumnPreview& column : preview.columns) {
    const FormatDecision& decision = column.decision;
    TextRow notes;
    if (!decision.problem.empty())
      notes.push_back(
          fmt::format("{}; set {} = {}", decision.problem, column.option, fmt::join(decision.choices, " or ")));
    else if (decision.matters) notes.push_back(fmt::format("{} = {}", column.option, decision.choices[0]));
    if (column.damaged_ids > 0) notes.push_back(fmt::format("damaged ids: {}", column.damaged_ids));
    columns.push_back({excerpt(column.reference), std::string(column.type), fmt::format("{}", fmt::join(notes, "; "))});
    rows[0].push_back(excerpt(column.name));
  }
  rows.insert(rows.end(), preview.rows.begin(), preview.rows.end());
  return fmt::format("{}\n{}\n{}", format_table(facts), format_table(columns), format_table(rows));
}

std::string to_json(const Preview& preview) {
  const tabular::FileInfo& info = preview.info;
  JsonWriter json;
  json.begin_object().key("format").text(tabular::name_of(info.format));
  json.key("encoding").text(tabular::name_of(info.encoding)).key("separator").text(info.separator);
  write_strings(json.key("sheet").text(info.sheet).key("sheets"), info.sheets);
  json.key("header_row").raw(preview.header_row ? std::to_string(*preview.header_row) : "null");
  json.key("row_count").number(preview.row_count).key("columns").begin_array();
  for (const ColumnPreview& column : preview.columns) write_column(json, column);
  json.end_array().key("rows").begin_array();
  for (const TextRow& cells : preview.rows) write_strings(json, cells);
  return json.end_array().end_object().take();
}

std::string to_text(const std::vector<exporter::TablePtr>& tables) {
  std::vector<TextRow> rows;
  for (const exporter::TablePtr& table : tables) {
    rows.push_back({table->name});
    for (const exporter::Column& column : table->columns)
      rows.push_back({"  " + column.name, std::string(kColumnTypeNames[std::to_underlying(column.type)])});
  }
  return format_table(rows);
}

std::string to_json(const std::vector<exporter::TablePtr>& tables) {
  JsonWriter json;
  json.begin_object().key("tables").begin_array();
  for (const exporter::TablePtr& table : tables) {
    json.begin_object().key("name").text(table->name).key("columns").begin_array();
    for (const exporter::Column& column : table->columns) {
      json.begin_object().key("name").text(column.name);
      json.key("type").text(kColumnTypeNames[std::to_underlying(column.type)]).end_object();
    }
    json.end_array().end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::reconcile
