// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/report_writer.hpp"

#include <ostream>

#include "apps/reconcile/report/line_format.hpp"
#include "apps/tabular/csv_writer.hpp"
#include "apps/tabular/xlsx_writer.hpp"

namespace hanse::reconcile {
namespace {

class CsvReport final : public ReportWriter {
 public:
  explicit CsvReport(std::ostream& out) : out_(out) {}

  Result<void> begin(const Summary& summary) override {
    out_ << tabular::kUtf8ByteOrderMark;
    write_row(summary.columns);
    return {};
  }

  Result<void> add(const Summary&, RowClass, const TextRow& cells) override {
    write_row(cells);
    return {};
  }

  // The summary uses only text columns, so that it changes no sum over a column.
  Result<void> finish(const Summary& summary) override {
    const auto write_fact = [&](const std::string& label, const std::string& value) {
      TextRow cells{"summary", label};
      cells.resize(summary.columns.size());
      cells[static_cast<std::size_t>(std::ranges::find(summary.columns, "detail") - summary.columns.begin())] = value;
      write_row(cells);
    };
    write_fact("Result", describe_outcome(summary));
    for (const TextRow& fact : fact_rows(summary)) write_fact(fact[0], fact[1]);
    const auto totals = total_rows(summary);
    for (const TextRow& row : std::span(totals).subspan(1))
      write_fact(row[0], fmt::format("file rows {}, sum {}; chain rows {}, sum {}", row[1], row[2], row[3], row[4]));
    const auto bridge = bridge_rows(summary);
    const auto describe = [](const std::string& rows, const std::string& sum) {
      if (sum.empty()) return std::string("none");
      return rows.empty() ? sum : fmt::format("rows {}, sum {}", rows, sum);
    };
    for (const TextRow& row : std::span(bridge).subspan(1))
      write_fact("Bridge: " + row[0],
                 fmt::format("file {}; chain {}", describe(row[1], row[2]), describe(row[3], row[4])));
    return {};
  }

 private:
  void write_row(const TextRow& cells) {
    text_.clear();
    for (const std::string& cell : cells) {
      if (!cell.empty()) tabular::append_csv_text(text_, cell);
      text_ += ',';
    }
    text_.back() = '\r';
    text_ += '\n';
    out_ << text_;
  }

  std::ostream& out_;
  std::string text_;
};

class JsonReport final : public ReportWriter {
 public:
  JsonReport(std::ostream& out, bool has_lines) : out_(out), has_lines_(has_lines) {}

  Result<void> begin(const Summary& summary) override {
    if (has_lines_) out_ << R"({"summary":)" << to_json(summary, true) << "}\n";
    else out_ << to_json(summary, true) << '\n';
    return {};
  }

  Result<void> add(const Summary& summary, RowClass, const TextRow& cells) override {
    if (has_lines_) out_ << line_json(summary.columns, cells) << '\n';
    return {};
  }

  Result<void> finish(const Summary&) override { return {}; }

 private:
  std::ostream& out_;
  bool has_lines_;
};

class XlsxReport final : public ReportWriter {
 public:
  explicit XlsxReport(tabular::XlsxWriter writer) : writer_(std::move(writer)) {}

  Result<void> begin(const Summary& summary) override {
    const auto totals = total_rows(summary);
    std::vector<tabular::XlsxColumn> columns;
    for (const std::string& name : totals[0]) columns.push_back({name, 22, !columns.empty()});
    TRY(writer_.add_sheet("Summary", columns));
    for (const TextRow& row : std::span(totals).subspan(1)) TRY(writer_.add_row(row));
    TRY(writer_.add_row(TextRow()));
    TRY(writer_.add_row(TextRow{"Result", describe_outcome(summary)}));
    for (const TextRow& row : fact_rows(summary)) TRY(writer_.add_row(row));
    TRY(writer_.add_row(TextRow()));
    for (const TextRow& row : bridge_rows(summary)) TRY(writer_.add_row(row));
    return {};
  }

  Result<void> add(const Summary& summary, RowClass row_class, const TextRow& cells) override {
    std::string_view sheet = row_class <= RowClass::matched ? "Matched" : "Other";
    if (is_difference(row_class)) sheet = "Differences";
    if (sheet != sheet_) {
      sheet_ = sheet;
      std::vector<tabular::XlsxColumn> columns;
      for (const std::string& name : summary.columns) {
        std::uint8_t width = name == "detail" ? 50 : 24;
        if (is_number_column(name)) width = 15;
        columns.push_back({name, width, is_number_column(name), name == "file_time" || name == "chain_time"});
      }
      TRY(writer_.add_sheet(sheet, columns));
    }
    return writer_.add_row(cells);
  }

  Result<void> finish(const Summary&) override { return writer_.finish(); }

 private:
  tabular::XlsxWriter writer_;
  std::string_view sheet_;
};

}  // namespace

std::unique_ptr<ReportWriter> make_csv_report(std::ostream& out) { return std::make_unique<CsvReport>(out); }

std::unique_ptr<ReportWriter> make_json_report(std::ostream& out, bool has_lines) {
  return std::make_unique<JsonReport>(out, has_lines);
}

Result<std::unique_ptr<ReportWriter>> make_xlsx_report(const std::string& path) {
  return std::make_unique<XlsxReport>(TRY(tabular::XlsxWriter::create(path)));
}

}  // namespace hanse::reconcile
