// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a whole ledger to find missing or altered entries, such as those of a region that TiKV has lost.
#pragma once

#include "base/progress.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {

struct VerifiedLedger {
  BlockNumber number = 0;  // The last block.
  Hash block;
  std::optional<Hash> state_root;  // Unset if the group has no state trie, so that its state could not be checked.
  std::uint64_t state_entry_count = 0;
  BlockNumber first_kept = 1;  // The ledger lacks the transactions and receipts of earlier blocks.
};

// Checks the chain of headers, that each kept block has its other parts, and the latest state against the state root.
// It does not check signatures or the state of earlier blocks. The ledger must not advance meanwhile. Fails with
// corrupt, or with a read error.
Result<VerifiedLedger> verify_ledger(const LedgerView& view, const OnProgress& on_progress = {});

}  // namespace hanse::ledger
