// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects the status and the metrics of an export. The lag is computed when it is read, so it keeps growing while the
// exporter is stuck. All methods are thread-safe.
#pragma once

#include "apps/export/service/config.hpp"
#include "apps/export/service/cursor.hpp"
#include "apps/export/service/status.hpp"
#include "base/metrics.hpp"
#include "net/http/http_message.hpp"

namespace hanse::exporter {

class Monitor {
 public:
  explicit Monitor(const ExportConfig& config);

  void set_phase(Phase phase, const std::string& error = {});
  void set_source(const std::string& description);
  void set_cursor(const Cursor& cursor);
  // Queries the source for its head and for the time of the first block that is not exported.
  Result<LedgerInfo> measure_lag(Source& source);
  void record_page(const BlockPage& page);
  void record_commit(const Cursor& cursor, std::size_t row_count, std::chrono::duration<double> duration);
  void record_retry() { retries_->add(); }

  ExportStatus status() const;
  // Serves /metrics, /health and /status.
  net::HttpResponse respond(const net::HttpRequest& request);

 private:
  void record_head(BlockNumber head, HeadState state);  // The caller holds the mutex.
  std::string render_metrics();

  BlockNumber from_block_;
  Registry registry_;
  Counter* rows_;
  Counter* retries_;
  Histogram* commit_seconds_;

  mutable std::mutex mutex_;
  ExportStatus status_;
  bool has_cursor_ = false;
  std::optional<TimeMs> pending_since_ms_;
  HeadState head_state_ = HeadState::unknown;
  std::chrono::steady_clock::time_point head_reported_at_;
};

// Returns the running exporter's status, or else compares the sink with the source. If a commit is due, it waits a few
// seconds for the export to catch up, and reports an error in the status if it does not. Fails only if the sink is
// unreadable.
Result<ExportStatus> query_status(const ExportConfig& config);

}  // namespace hanse::exporter
