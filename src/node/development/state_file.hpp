// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Accounts with their code and storage, in the form in which anvil saves them: JSON, plain or within gzip. Blocks,
// transactions and earlier states, which newer versions of anvil save too, are passed over.
#pragma once

#include <string>
#include <vector>

#include "protocol/ports/node_port.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

struct SavedState {
  std::vector<port::AccountOverride> accounts;
  std::uint64_t timestamp_s = 0;  // of the block that they were saved after; 0: the file does not say
};

constexpr std::size_t kStateBytesMax = 1u << 30;  // also when it is unzipped

// Errors: bad_request (names what is wrong), too_large.
Result<SavedState> parse_state(BytesView saved);
// The Ethereum accounts of the latest state; the tables of built-in contracts are no part of the form.
Result<std::string> state_text(const ledger::LedgerView& view);
Bytes gzipped(BytesView data);

}  // namespace hanse::node
