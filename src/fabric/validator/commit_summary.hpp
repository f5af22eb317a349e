// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The result of validating a block, as peers report it to each other. A commit hash covers the validation codes and the
// writes of all blocks so far, so two peers that differ once differ at every later block.
#pragma once
#include "fabric/wire/block.hpp"

namespace hanse::fabric {

struct CommitSummary {
  std::uint64_t block = 0;
  std::string commit_hash;  // May be empty: a Fabric peer that joined before version 1.4.2 has none.
  std::string codes;        // The transaction filter. Empty if it is unknown.
  bool operator==(const CommitSummary&) const = default;
};

// Returns the summary that the sending peer has put into the block's metadata. The block may lack its data.
CommitSummary summary_in(const Block& block);

// Returns what the other peer has that this peer does not, or "" if the summaries agree as far as they are known.
std::string describe_difference(const CommitSummary& theirs, const CommitSummary& own);

}  // namespace hanse::fabric
