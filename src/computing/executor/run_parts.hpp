// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Executes the parts (partitions) of a block in parallel. Conflicting parts are merged and executed again until the
// results equal those of serial execution.
//
// Why they do: suppose that no part wrote a key that another one read. By induction over serial order, each transaction
// then reads there what it read in its part, because every earlier write to those keys was made by its own part. So it
// has the same receipt and makes the same writes. This holds up to the first transaction that no part ran, and it shows
// where the block's limits cut. A merged part may touch new keys, so each round compares all parts.
// Paying a fee does not read the proposer's balance, and fees add up in any order, so join_parts sums them.
//
// What it costs at worst: conflicts get two more rounds, which together repeat no more transactions than the block has.
// Then comes either one round for the cut or the caller's serial run. So n transactions take at most 3n runs, and none
// runs more than four times. A transaction may use more gas in a part than in serial order; therefore all rounds before
// that last one share the limits of two blocks, which each thread can overrun by one transaction. A part in another
// process is charged when it is over, and stops at the limits of one block by itself.
#pragma once

#include "computing/executor/run_part.hpp"

namespace hanse::executor {

struct PartsOutcome {
  std::vector<PartResult> results;      // for join_parts; empty when the block has to run serially
  std::vector<Address> contended;       // accounts in which parts conflicted
  std::uint64_t critical_path_gas = 0;  // of the heaviest part of each round, summed
};

// `partition` holds each index into `transactions` once, rising within each list; any such division is correct.
Result<PartsOutcome> run_parts(const BlockContext& context, std::span<const Transaction* const> transactions,
                               const state::StateReader& parent, std::vector<std::vector<std::uint32_t>> partition,
                               const ForEach& for_each);

// Executes the parts of one round as run_part does, locally or remotely, and returns their results in order. It charges
// `shared` if that is set. Remote results must have passed decode_part_result.
using RunRound = std::function<Result<std::vector<PartResult>>(std::span<const Part* const>, SharedBudget* shared)>;

// Like run_parts for a block of `count` transactions, but executes each round through `run`.
Result<PartsOutcome> run_rounds(const GroupConfig& config, std::size_t count,
                                std::vector<std::vector<std::uint32_t>> partition, const RunRound& run);

// The executor processes' capacity for one block.
struct RemoteExecution {
  std::size_t threads = 1;         // how many parts can run at once, here and there
  bool takes_whole_block = false;  // a block that cannot be divided goes to `run` as one part
  RunRound run;
};

}  // namespace hanse::executor
