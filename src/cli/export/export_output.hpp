// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The text and JSON output of `hanse export`.
#pragma once

#include "apps/export/service/init.hpp"
#include "apps/export/service/status.hpp"
#include "apps/export/service/verify.hpp"
#include "base/log.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

Answer export_init_answer(const std::string& path, const exporter::InitResult& result);
Answer export_status_answer(const exporter::ExportStatus& status);
Answer export_verify_answer(const exporter::VerifyReport& report);

// Writes to standard error: a progress bar on a terminal, and log lines otherwise.
class ExportProgress {
 public:
  ExportProgress(Log log, BlockNumber last_block);

  void show(const exporter::ExportStatus& status);
  // Erases the progress bar, so that other output can follow.
  void clear();

 private:
  using Clock = std::chrono::steady_clock;

  std::string progress_line(const exporter::ExportStatus& status);
  void draw(std::string line);

  Log log_;
  BlockNumber last_block_;
  bool is_terminal_;
  std::string drawn_;
  exporter::ExportStatus logged_;
  Clock::time_point logged_at_;
  std::optional<BlockNumber> start_block_;  // Together with the time, this gives the rate of the backfill.
  Clock::time_point started_at_;
};

}  // namespace hanse::cli
