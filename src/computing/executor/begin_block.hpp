// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Ethereum's forks since London do at the beginning of a block, before its first transaction, as far as it means
// something without a beacon chain:
// - EIP-2935: the contract that tells the hashes of the last 8,191 blocks is told that of the parent.
// - EIP-4788: the contract of beacon roots is there and told of none, so that it reverts whatever it is asked, as for a
// time
//   that it does not know. A call of an address without code would succeed, with nothing for a root.
// The contracts of deposits, withdrawals and consolidations (EIP-6110, 7002, 7251) are not there: what they took would
// be lost.
// Sealers whose suspension is over also get their vote back here, whether or not anybody sends a transaction about it.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "storage/state/journal.hpp"

namespace hanse::executor {

// Before anything else of the journal. Nothing where the block is over; without the feature no contracts.
void begin_block(const BlockContext& context, state::Journal& journal);

Bytes row_read_at_beginning(BlockNumber number);  // the one that differs from block to block

}  // namespace hanse::executor
