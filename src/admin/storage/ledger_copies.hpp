// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the copies of a ledger that are within a command's reach, for find_newest_history(). It takes no lock and
// changes nothing. A copy that cannot be read is returned with its error.
#pragma once

#include "admin/storage/newest_history.hpp"
#include "node/config/node_config.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::admin {

// Looks at the node, its local standby and the other nodes in the same parent directory: their databases, whether
// running, stopped, set aside or in TiKV, and their [archive] and [backup] directories. It also looks at `backup` and
// the backups next to it. Copies with another genesis are left out. Databases come first, and the node's own before
// others.
LedgerCopies find_ledger_copies(const node::NodeConfig& config, const node::GroupFolder& group,
                                const std::string& backup = {});

// Returns a backup's copy of each group and channel, by its section of backup.ini. `node_database` is any database of
// the node whose keys decrypt the backup. Errors: those of reading backup.ini.
Result<std::map<std::string, LedgerCopy>> read_backup_copies(const std::string& backup,
                                                             const std::string& node_database);

// Returns the flushed blocks of a database in TiKV, as a copy that was set aside.
LedgerCopy read_tikv_copy(const kv::TikvCluster& cluster, const std::string& prefix);

// Returns the form in which LedgerCopy::path has a directory.
std::string path_of_copy(const std::string& directory);

}  // namespace hanse::admin
