// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Repairs SST files of payloads, transactions and receipts, which are most of a ledger and never change. While the node
// runs, the contents of the files are collected in the database `data.patch`: from the ledger where it is readable, and
// otherwise from other members. Before the ledger is next opened, they replace the damaged files.
#pragma once

#include "node/repair/block_fetcher.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::node::repair {

// Returns true if there are files, and they have only such entries of decided blocks.
bool can_patch(std::span<const kv::DamagedFile> files, const ledger::LedgerView& view);

// Errors: not_found (see BlockFetcher), corrupt (the ledger has other damage too), io.
Result<void> write_patch(const StorePlace& place, std::span<const kv::DamagedFile> files,
                         const ledger::LedgerView& view, BlockFetcher& fetcher);

// Applies and deletes the patch, if there is one. The database must be closed. An unfinished or outdated patch is only
// deleted, and the node then finds the damage again.
Result<void> apply_patch(const StorePlace& place, const Log& log);

}  // namespace hanse::node::repair
