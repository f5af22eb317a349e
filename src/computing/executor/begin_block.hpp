// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The system calls that Ethereum makes before a block's first transaction, as far as they apply without a beacon chain:
// - EIP-2935: the contract that serves the last 8,191 block hashes receives the parent's hash.
// - EIP-4788: the beacon roots contract exists but receives no root, so every query reverts as for an unknown
//   timestamp. Without code at that address, a query would succeed with an empty root.
// The deposit, withdrawal and consolidation contracts (EIP-6110, 7002, 7251) are absent, because funds sent to them
// would be lost. Sealers whose suspension has ended also regain their vote here, without a transaction.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "storage/state/journal.hpp"

namespace hanse::executor {

// Must be the journal's first change. Does nothing for a finished block, and skips the contracts without the feature.
void begin_block(const BlockContext& context, state::Journal& journal);

Bytes row_read_at_beginning(BlockNumber number);  // Returns the one key read here that depends on the block.

}  // namespace hanse::executor
