// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the newest history (newest_history.hpp) means for a command that lets a node sign blocks again. These functions
// only decide. `copies` is the result of find_ledger_copies().
#pragma once

#include "admin/storage/newest_history.hpp"
#include "base/notify.hpp"
#include "node/stores/recovery/restore_backup.hpp"

namespace hanse::admin {

// Implements node::CheckHistory for a node that resumes from the copy at `path`.
//
// Fails with refused if that copy has forked. Unless `is_silent`, it also fails if the node would sign over blocks that
// it cannot fetch from a member, or if one of its own copies is unreadable. Otherwise it returns the last block of any
// member for which the node would not wait by itself.
Result<BlockNumber> check_resumed_copy(LedgerCopies copies, const std::string& path, const GroupConfig& known,
                                       bool is_silent, const node::RestoreOptions& options, const Notify& notify);

// Returns the copies that have later blocks than every database. It returns none if no database can be read.
LedgerCopies find_copies_ahead(const NewestHistory& history, const LedgerCopies& copies);

// Fails with refused if the databases among `copies` have forked, or if the group would continue from them although
// another copy has later blocks. data_loss accepts only the latter.
Result<void> check_databases_are_newest(const LedgerCopies& copies, Risks accepted);

// Does the same for the node's own database alone, which must also be readable.
Result<void> check_own_database_is_newest(LedgerCopies copies, Risks accepted);

// Returns the forks among the databases alone.
std::vector<Fork> find_database_forks(LedgerCopies copies);

inline constexpr const char* kHistoryRunbook = "docs/operate/newest-history.md";

}  // namespace hanse::admin
