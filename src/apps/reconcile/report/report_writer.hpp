// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The formats of report files. A writer streams its lines, which arrive sorted by class.
#pragma once

#include <iosfwd>

#include "apps/reconcile/report/summary.hpp"

namespace hanse::reconcile {

// Errors: io. Writers to a stream leave their errors in the stream.
class ReportWriter {
 public:
  virtual ~ReportWriter() = default;

  virtual Result<void> begin(const Summary& summary) = 0;
  virtual Result<void> add(const Summary& summary, RowClass row_class, const TextRow& cells) = 0;
  virtual Result<void> finish(const Summary& summary) = 0;
};

std::unique_ptr<ReportWriter> make_csv_report(std::ostream& out);
std::unique_ptr<ReportWriter> make_json_report(std::ostream& out, bool has_lines);
std::unique_ptr<ReportWriter> make_html_report(std::ostream& out);
Result<std::unique_ptr<ReportWriter>> make_xlsx_report(const std::string& path);

}  // namespace hanse::reconcile
