// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changes one process on its host, as a transaction that needs no further contact with the operator:
//
//   1. Save the old files and unit in pending.json, and set aside a copy of each file that is about to change.
//   2. Write the new ones, and start, restart or reload the process. Encrypt its data, if asked to, while it is
//   stopped.
//   3. Wait until it runs and every health check that passed in step 1 passes again. After a reload, check that
//      the new files are in force.
//   4. Write record.json and remove pending.json. After a failure, restore what step 1 saved instead.
//
// If the host reboots in between, pending.json remains. The next installation keeps the old files from it, so it can
// still return to the last state that worked. A rollback never touches the data, because it records votes.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

struct PendingChange {
  Record target;
  std::map<std::string, std::string> files;  // the old contents, in base64
  std::set<std::string> absent_files;
  std::string unit;
  bool was_running = false, restarts = false;
  std::string invocation;
  std::vector<std::string> ready_paths;  // those that passed
  bool takes_over = false, was_enabled = false, ran_outside_unit = false;
};

// These return an empty value if the file is absent. Errors: io, bad_encoding.
Result<Record> load_record(const HostLayout& layout, const std::string& process);
Result<std::optional<PendingChange>> load_pending_change(const HostLayout& layout, const std::string& process);

// Errors say whether the previous state was restored.
Result<Done> install_process(const HostLayout& layout, const InstallRequest& request);
Result<Done> uninstall_process(const HostLayout& layout, const UninstallRequest& request);

}  // namespace hanse::deploy
