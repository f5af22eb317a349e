// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up and restores a whole node: its ledgers, configuration, access policy, audit logs, console data and Fabric
// CA. For a node with a standby, it picks the member that led last.
#pragma once

#include "base/notify.hpp"
#include "base/verdict.hpp"
#include "server/backup/channels.hpp"

namespace hanse::admin {

struct BackupOptions {
  bool with_keys = false;  // Includes the private keys of an unencrypted node in plaintext.
  OnProgress on_progress = {};
  bool is_scheduled = false;  // A rotation then gives a stale node time to catch up.
};

struct BackupReport {
  node::BackedUp contents;
  Verdict verdict;  // Omits what is lost or unreadable, and each group in which the running node is stale.
  Verdict keys;     // Omits the private keys if nothing could protect them. A rotation keeps such a backup.
};

struct RestoreReport {
  node::BackedUp contents;
  std::string next_step;  // empty unless the node has a standby
};

// Copies the data of a running or stopped node to the directory `to`, and verifies the copy.
Result<BackupReport> back_up(const std::string& node_folder, const std::string& to, const Notify& notify,
                             const BackupOptions& options = {});
// Restores what a stopped node has lost. The directory may be missing.
Result<RestoreReport> restore_backup(const std::string& from, const std::string& node_folder,
                                     const node::RestoreOptions& options, const Notify& notify);

}  // namespace hanse::admin
