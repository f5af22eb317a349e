// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Inspects, verifies and moves the ledgers of a node, and manages its databases in TiKV.
#pragma once

#include "base/notify.hpp"
#include "base/verdict.hpp"
#include "node/stores/recovery/move_ledger.hpp"
#include "node/stores/recovery/restore_backup.hpp"
#include "node/stores/store_state.hpp"
#include "storage/kv/tikv/tikv_admin.hpp"

namespace hanse::admin {

struct GroupStorage {
  std::string group, directory;  // The directory has the ledger, or its journal.
  node::StoreState state = node::StoreState::unused;
  std::vector<kv::TikvDatabase> databases = {};  // Empty on RocksDB.

  bool is_missing() const {
    return state == node::StoreState::missing || (state == node::StoreState::unused && !databases.empty());
  }
};

struct StorageStatus {
  std::optional<node::TikvSettings> tikv;  // Unset on RocksDB.
  std::vector<kv::TikvStoreInfo> stores;
  std::vector<GroupStorage> groups;
  Verdict verdict;  // Fails unless each ledger is in place or has never been created.
};

struct VerifiedGroup {
  std::string group;
  ledger::VerifiedLedger verified;
};

struct VerifiedStorage {
  std::vector<VerifiedGroup> groups;
  Verdict verdict;
};

// These two work on a running or stopped node. An empty `group` selects all groups. The verdict omits pruned blocks,
// state without a trie and Fabric channels, unless `skipped` has "history", "state" or "channels".
Result<StorageStatus> storage_status(const std::string& node_folder);
Result<VerifiedStorage> verify_storage(const std::string& node_folder, const std::string& group, const Notify& notify,
                                       const OnProgress& on_progress, const std::vector<std::string>& skipped = {});

// Moves a stopped node to the cluster `to`, or without it to RocksDB. Fails with refused if another directory of the
// node uses the cluster, or has left blocks there that this one lacks.
Result<node::MoveReport> move_storage(const std::string& node_folder, std::optional<node::TikvSettings> to,
                                      const OnProgress& on_progress);

// Rebuilds the missing journals of a stopped node. If the other member of its pair is on another machine, this
// requires two_primaries, because a running primary would lose its unflushed writes.
Result<node::BackedUpGroups> rebuild_journals(const std::string& node_folder, const node::RestoreOptions& options,
                                              const Notify& notify);

// Fails with refused if a running node has the ledger in TiKV open that a restore of `group`, or of all groups, would
// replace. That takes up to 20 s to find out.
Result<void> check_no_node_uses_lost_ledgers(const node::NodeConfig& config, const std::string& group);

struct PruneOptions {
  std::string removed_group = {};  // If set, all databases of this group are deleted, and no others.
  Risks accepted = {};
};

// Deletes the stopped node's databases in TiKV that it no longer uses, and returns their prefixes. A node that has
// moved to RocksDB needs `cluster`, and all its databases there are deleted. Fails with refused, and lists them,
// unless `options` confirms the deletion. It also fails if one has another directory's writes, or if a node has it
// open.
Result<std::vector<std::string>> prune_storage(const std::string& node_folder,
                                               const std::optional<node::TikvSettings>& cluster,
                                               const PruneOptions& options = {});

}  // namespace hanse::admin
