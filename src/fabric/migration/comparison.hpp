// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares the blocks, validation codes and commit hashes of two peers.
#pragma once
#include "base/progress.hpp"
#include "base/verdict.hpp"
#include "fabric/migration/ledger_source.hpp"

namespace hanse::fabric {

struct Comparison {
  std::uint64_t first_block = 0, last_block = 0;  // If the peers differ, `last_block` is the first such block.
  std::string commit_hash;                        // Of `last_block` at `own`.
  bool other_has_commit_hash = false;
  std::string difference;  // What the other peer has instead, or "".
  Verdict verdict =
      {};  // Omits the state without commit hashes, and the blocks from `first` on that a peer has pruned.
};

// Compares all blocks from `first` on that both have. Errors: not_found (there are none), those of the sources.
Result<Comparison> compare_ledgers(LedgerSource& own, LedgerSource& other, std::uint64_t first,
                                   const OnProgress& on_progress);

}  // namespace hanse::fabric
