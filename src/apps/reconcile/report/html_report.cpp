// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A report in one HTML file, without scripts or external resources.
#include <ostream>

#include "apps/reconcile/report/line_format.hpp"
#include "apps/reconcile/report/report_writer.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kHtmlLinesPerClass = 5000;
constexpr std::string_view kHtmlHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; font: 14px/1.5 system-ui, sans-serif }
body { margin: 2rem }
div { overflow: auto; max-height: 80vh; margin: .5rem 0 1.5rem }
table { border-collapse: collapse; font-variant-numeric: tabular-nums }
th, td { padding: .25rem .75rem; border-bottom: 1px solid #8884; text-align: left; white-space: nowrap }
th { position: sticky; top: 0; background: Canvas }
summary { font-size: 1.15rem; font-weight: 600; cursor: pointer; margin: .5rem 0 }
.number { text-align: right }
.outcome { font-size: 1.3rem; padding: .5rem 1rem; border-left: 4px solid #2a4; background: #2a42 }
.outcome.failed { border-color: #d43; background: #d432 }
.outcome.incomplete { border-color: #d90; background: #d902 }
@media print { div { max-height: none } td { white-space: normal; overflow-wrap: anywhere } }
</style>
)";

std::string escape_html(std::string_view text) {
  std::string escaped;
  for (const char c : printable(text)) {
    if (c == '<') escaped += "&lt;";
    else if (c == '>') escaped += "&gt;";
    else if (c == '&') escaped += "&amp;";
    else escaped += c;
  }
  return escaped;
}

class HtmlReport final : public ReportWriter {
 public:
  explicit HtmlReport(std::ostream& out) : out_(out) {}

  Result<void> begin(const Summary& summary) override {
    out_ << kHtmlHead;
    out_ << fmt::format("<title>{0}</title>\n<h1>{0}</h1>\n<p class=\"outcome {1}\">{2}</p>\n",
                        "Reconciliation of " + escape_html(summary.file_name), summary.verdict().name(),
                        describe_outcome(summary));
    write_table(bridge_rows(summary), {{0, false}, {1, true}, {2, true}, {3, true}, {4, true}}, true);
    write_table(fact_rows(summary), {{0, false}, {1, false}}, false);
    return {};
  }

  Result<void> add(const Summary& summary, RowClass row_class, const TextRow& cells) override {
    if (row_class != class_) write_class(summary);
    class_ = row_class;
    if (rows_.size() < kHtmlLinesPerClass) rows_.push_back(cells);
    return {};
  }

  Result<void> finish(const Summary& summary) override {
    write_class(summary);
    out_ << "</html>\n";
    return {};
  }

 private:
  struct ShownColumn {
    std::size_t index = 0;
    bool is_number = false;
  };

  void write_table(const std::vector<TextRow>& rows, const std::vector<ShownColumn>& columns, bool has_header) {
    out_ << "<div tabindex=\"0\"><table>\n";
    for (const TextRow& row : rows) {
      out_ << "<tr>";
      for (const auto [index, is_number] : columns)
        out_ << fmt::format("<{0}{1}>{2}</{0}>", has_header && &row == rows.data() ? "th" : "td",
                            is_number ? " class=\"number\"" : "", escape_html(row[index]));
      out_ << "</tr>\n";
    }
    out_ << "</table></div>\n";
  }

  // Omits the class column and the columns that are empty throughout.
  void write_class(const Summary& summary) {
    if (rows_.empty()) return;
    const std::uint64_t count = summary.classes[std::to_underlying(class_)].lines;
    out_ << fmt::format("<details{}><summary>{} ({})</summary>\n", is_difference(class_) ? " open" : "",
                        name_of(class_), count);
    if (count > rows_.size())
      out_ << fmt::format("<p>Showing the first {} lines. Use a CSV or Excel report to see them all.</p>\n",
                          rows_.size());
    std::vector<ShownColumn> columns;
    for (std::size_t i = 1; i < summary.columns.size(); ++i)
      if (std::ranges::any_of(rows_, [&](const TextRow& row) { return !row[i].empty(); }))
        columns.push_back({i, is_number_column(summary.columns[i])});
    rows_.insert(rows_.begin(), summary.columns);
    write_table(rows_, columns, true);
    out_ << "</details>\n";
    rows_.clear();
  }

  std::ostream& out_;
  RowClass class_ = RowClass::different;
  std::vector<TextRow> rows_;
};

}  // namespace

std::unique_ptr<ReportWriter> make_html_report(std::ostream& out) { return std::make_unique<HtmlReport>(out); }

}  // namespace hanse::reconcile
