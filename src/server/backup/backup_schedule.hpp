// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes the backups that [backup] in config.ini asks for. Each one is a child process, `hanse backup --keep`, at low
// priority, so a slow disk or a failure cannot reach the groups. Only this class's own thread touches the backup
// directory. Any thread may call problems().
#pragma once

#include <mutex>
#include <thread>

#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/stores/recovery/backup_series.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::node {

class BackupSchedule {
 public:
  // Cleans up after a backup that was killed together with the node.
  BackupSchedule(std::string node_folder, Registry& metrics, Log log);

  void start();  // Call it once the node serves.
  // Kills a running backup without waiting for it. The destructor waits.
  void request_stop() { thread_.request_stop(); }
  std::vector<port::Problem> problems() const;

 private:
  void run(const std::stop_token& stop);
  void check_config();
  void read_settings();
  void read_series();
  Result<void> run_backup(const std::stop_token& stop);
  void publish();

  const std::string folder_;
  Registry& metrics_;
  const Log log_;
  // Only the thread uses these four.
  ScheduleState state_;
  std::string config_text_;
  std::int64_t listed_ms_ = 0;
  std::size_t good_count_ = 0;
  mutable std::mutex mutex_;
  ScheduleState published_;
  std::string config_error_;
  std::jthread thread_;
};

// Call this at the start of a backup command. If a schedule has started the process, it lowers the process's priority
// and makes it die with the node. Otherwise the backup could lock the directory and keep the node from restarting.
// Errors: refused (the node has already ended).
// Returns false if no schedule has started this process.
Result<bool> attach_to_schedule();

}  // namespace hanse::node
