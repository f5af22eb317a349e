// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes accounts, code and storage in anvil's state format: JSON, optionally gzipped. The blocks,
// transactions and historical states that newer versions of anvil also save are ignored. The additional member
// `table_rows` holds Liquid storage, ABIs and BFS.
#pragma once

#include <string>
#include <vector>

#include "protocol/ports/node_port.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

struct TableRow {
  std::string table;
  Bytes key;
  std::optional<Bytes> value;  // A row without a value is deleted.
};

struct SavedState {
  std::vector<port::AccountOverride> accounts;
  std::uint64_t timestamp_s = 0;  // The time of the last block before saving, or 0 if unknown.
  std::vector<TableRow> rows;
};

constexpr std::size_t kStateBytesMax = 1u << 30;  // Also limits the decompressed size.

// Errors: bad_request (names what is wrong), too_large.
Result<SavedState> parse_state(BytesView saved);
// Returns the accounts and contract data of the latest state, without governance and permissions.
Result<std::string> state_text(const ledger::LedgerView& view);
// Returns the writes that restore `saved`, in order. A saved BFS replaces the current one: indexes cannot be merged.
Result<std::vector<TableRow>> rows_to_restore(const ledger::LedgerView& view, std::vector<TableRow> saved);
Bytes gzipped(BytesView data);

}  // namespace hanse::node
