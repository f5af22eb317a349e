// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Repairs any damage by executing all blocks again, into the database `data.rebuilding`. The blocks come from the
// damaged ledger where it is readable, and otherwise from other members. Each must give the header that its certificate
// names. The damaged database stays in use until the new one has reached its head and received its votes.
#pragma once

#include "node/repair/block_fetcher.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::node::repair {

// What remains readable of a database that cannot be opened as a ledger.
struct DamagedLedger {
  std::shared_ptr<const ledger::LedgerView> view;  // Only its blocks can be read. The archiver shares it.
  std::optional<kv::WriteBatch> votes;             // Absent if they, or the head, may be incomplete.
};
Result<DamagedLedger> open_damaged_ledger(const StorePlace& place);

// Returns true if all of the ledger's blocks are its own or in its archive, and can be executed.
bool can_rebuild(const StorePlace& place, const ledger::LedgerView& view, bool has_archive);
bool is_rebuilding(const StorePlace& place);
// Fails with io if the disk has no room for a second database, which also holds the archived blocks at first.
Result<void> check_room(const StorePlace& place, const std::string& archive_folder);

// Continues the new ledger up to the head of the view that `damaged` returns, and marks it as ready to install. Without
// `fetcher`, it ends before the first unreadable block. Errors: not_found (see BlockFetcher), io, corrupt (a block
// gives another result).
Result<void> rebuild(const StorePlace& place, const std::function<std::shared_ptr<const ledger::LedgerView>()>& damaged,
                     BlockFetcher* fetcher, const std::stop_token& stop);

// Completes a ledger that is ready, and hands it to install_fetched_store(). The database must be closed. If its votes
// are unreadable, it is kept as `data.damaged-…`, and the node does not vote until that is safe.
Result<void> finish_rebuild(const StorePlace& place, const Log& log);

}  // namespace hanse::node::repair
