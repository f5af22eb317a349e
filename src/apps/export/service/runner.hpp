// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs an export across failures. After a temporary error it discards everything in memory, reconnects, and resumes
// from the sink's checkpoint, exactly as after a crash.
#pragma once

#include <stop_token>

#include "apps/export/service/monitor.hpp"

namespace hanse::exporter {

struct RunOptions {
  BlockNumber last_block = kBlockNumberMax;
  bool stops_at_head = false;                          // at the first head that is not stale
  std::optional<std::chrono::milliseconds> retry_for;  // how long errors may persist; unlimited by default
  std::chrono::milliseconds first_backoff{100};        // It doubles with each failure, up to 50 times this value.
};

// Returns when the last block or the end of an archive is committed, or when a stop is requested. Errors: in_use if
// another exporter writes to the sink, not_current if the source stays stale, wrong_genesis, and the permanent errors
// of the source, the mapper and the sink.
Result<void> run_export(const ExportConfig& config, const RunOptions& options, Monitor& monitor,
                        const std::stop_token& stop);

}  // namespace hanse::exporter
