// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs an export as the main task of a process, with signals, systemd notifications and the monitoring port.
#pragma once

#include "apps/export/service/runner.hpp"

namespace hanse::exporter {

struct DaemonCallbacks {
  // Receives the status several times per second.
  std::function<void(const ExportStatus&)> on_progress;
  // Is called if a server still blocks the export two seconds after a stop signal. It should exit the process, which is
  // safe at any point because commits are atomic.
  std::function<void(const ExportStatus&)> on_stop_timeout;
};

// Runs until the export ends or SIGINT or SIGTERM arrives. If the export has a last block, a signal or a stale source
// is reported as an error in the status. Call it before starting any thread. The callbacks run on the calling thread.
Result<ExportStatus> run_daemon(const ExportConfig& config, const RunOptions& options,
                                const DaemonCallbacks& callbacks);

}  // namespace hanse::exporter
