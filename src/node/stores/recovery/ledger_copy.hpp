// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies a group's ledger out of and into a database of either engine.
#pragma once

#include "node/stores/open_store.hpp"
#include "storage/kv/copy_store.hpp"

namespace hanse::node {

// Must copy a group's local database to copy_folder() (recovery/backup.hpp), whether or not the node is running.
using CopyLocalStore = std::function<Result<void>(const GroupFolder&)>;
using UseStore = std::function<Result<void>(std::unique_ptr<kv::KvStore>)>;

// Calls `use` with the group's database as of one moment. Writes to it are discarded. A ledger in TiKV is read from
// the cluster, and only its journal is copied.
Result<void> with_ledger_copy(const NodeConfig& config, const GroupFolder& group, const CopyLocalStore& copy,
                              const UseStore& use);

// Creates the database of `place` from `source`, and compares the two. The directory must not contain a database.
// On TiKV, the new database then replaces the node's previous one.
Result<kv::StoreDigest> import_ledger(const StorePlace& place, const kv::Snapshot& source,
                                      const OnProgress& on_progress = {});

}  // namespace hanse::node
