// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A report that is written under a temporary name, so that its path never has a partial report.
#pragma once

#include <fstream>

#include "apps/reconcile/report/report_writer.hpp"

namespace hanse::reconcile {

// Returns why the path's extension names no report format, or an empty string.
std::string check_report_extension(const std::string& path);

class ReportFile {
 public:
  // Errors: bad_request, io.
  static Result<std::unique_ptr<ReportFile>> create(const std::string& path);
  ~ReportFile();

  ReportWriter& writer() { return *writer_; }
  // Finishes the report, syncs it and gives it its name. Errors: io.
  Result<void> publish(const Summary& summary);

 private:
  std::unexpected<Error> write_error() const;

  std::string path_;
  std::string temporary_path_;
  std::ofstream stream_;
  std::unique_ptr<ReportWriter> writer_;
};

}  // namespace hanse::reconcile
