// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes accounts, code and storage in anvil's state format: JSON, optionally gzipped. The blocks,
// transactions and historical states that newer versions of anvil also save are ignored.
#pragma once

#include <string>
#include <vector>

#include "protocol/ports/node_port.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

struct SavedState {
  std::vector<port::AccountOverride> accounts;
  std::uint64_t timestamp_s = 0;  // The time of the last block before saving, or 0 if unknown.
};

constexpr std::size_t kStateBytesMax = 1u << 30;  // Also limits the decompressed size.

// Errors: bad_request (names what is wrong), too_large.
Result<SavedState> parse_state(BytesView saved);
// Returns the Ethereum accounts of the latest state. The format does not include the tables of built-in contracts.
Result<std::string> state_text(const ledger::LedgerView& view);
Bytes gzipped(BytesView data);

}  // namespace hanse::node
