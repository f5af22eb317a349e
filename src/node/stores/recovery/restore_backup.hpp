// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restores the databases that a stopped node lacks from its backup (backup.hpp). An existing database is never
// replaced.
//
// A restored node does not know what it voted for after the backup. If the other sealers are a quorum, it returns as
// after a lost disk. Otherwise it waits for the blocks of all members (scheduling/ordering/restore_barrier.hpp).
#pragma once

#include <set>

#include "node/stores/pending_operation.hpp"
#include "node/stores/recovery/backup.hpp"
#include "protocol/group_config.hpp"

namespace hanse::node {

// Is called for each group before anything is changed. `known` is its newest known configuration, and `is_silent` means
// that the other sealers will decide without this node. Returns a block that the node must have before it votes.
using CheckHistory = std::function<Result<BlockNumber>(const GroupFolder&, const GroupConfig& known, bool is_silent)>;

struct RestoreOptions {
  std::string group = {};  // empty: all groups and channels
  Risks accepted = {};
  OnProgress on_progress = {};
  std::string tikv_prefix = {};  // Chooses among several ledgers in TiKV when a journal is rebuilt.
  CheckHistory check_history = {};
  // In these groups the node returns as after a lost disk, whichever members its backup knows of.
  std::set<std::string> silent_groups = {};
  std::string recovery_key_file = {};  // It opens the keys in the backup.
};

std::string accepted_risks(const RestoreOptions& options);  // As typed: " --accept rollback" and so on.

struct RestoredGroups {
  PendingOperation operation;  // The caller finishes it after the command's last write, such as its audit record.
  BackedUpGroups restored = {};
  std::vector<std::string> kept = {};     // groups that had a database
  std::vector<std::string> missing = {};  // groups that have no database and are not in the backup
};

// Restores what belongs to no group. It runs before any group's database is marked as complete.
using RestoreMore = std::function<Result<void>(ConfigFile& facts)>;

// After an interruption the node does not start until this has been repeated. Errors: corrupt (names the file),
// group_not_found, bad_config (the backup is of another chain or node, or nothing is missing), and those of opening a
// database. `lacks_more` means that `more` has work to do even if no database is missing.
Result<RestoredGroups> restore_backup(const std::string& from, const NodeConfig& config, const RestoreOptions& options,
                                      const RestoreMore& more = {}, bool lacks_more = false);

// Returns true if the journal is missing, or is the empty one that a node creates before it finds its ledger in TiKV.
bool lacks_journal(const GroupFolder& group);

// Rebuilds the missing journals of a node on TiKV. The ledger in the cluster takes the place of a backup, and is
// verified. Errors: bad_config (no journal is missing), not_found (the cluster has no such ledger), corrupt, io.
Result<BackedUpGroups> rebuild_journals(const NodeConfig& config, const RestoreOptions& options);

}  // namespace hanse::node
