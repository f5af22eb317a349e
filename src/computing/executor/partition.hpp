// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Predicts which transactions of a block can run side by side, from the parties that they name. The prediction decides
// how long a block takes and never what comes out: run_parts.hpp checks what the parts really touched.
#pragma once

#include <functional>
#include <span>
#include <unordered_map>
#include <vector>

#include "computing/executor/conflict_fields.hpp"
#include "computing/executor/gas_history.hpp"
#include "protocol/transaction.hpp"

namespace hanse::executor {

// What earlier blocks of one chain taught: in which contracts calls conflict, and whether parts pay off at all.
class Contention {
 public:
  bool pays_off(BlockNumber number) const { return number >= again_at_; }
  bool is_contended(const Address& contract, BlockNumber number) const;
  // Parts of this block conflicted in `contract`: its calls stay in one part for a while.
  void add_conflict(const Address& contract, BlockNumber number);
  // This block took longer in parts than it would have serially: attempts back off exponentially.
  void mispredicted(BlockNumber number);
  // A block gained from its parts: the next back-off is shorter.
  void predicted() {
    if (mispredictions_ > 0) --mispredictions_;
  }

 private:
  std::unordered_map<Address, BlockNumber> contended_until_;
  BlockNumber again_at_ = 0;
  int mispredictions_ = 0;
};

// The conflict keys that a call's contract declares for it; none when it declares nothing.
using Declared = std::function<std::optional<std::vector<ConflictKey>>(const Transaction& call)>;

// At most `parts_max` lists of rising indices into `transactions`, of about the same expected gas. Transactions that
// name one party are in one part. Parties are the receiver of value and the declared conflict keys, or else the sender
// and the addresses in the first words of the input. Empty when parts would not be much quicker than serial order.
std::vector<std::vector<std::uint32_t>> partition(std::span<const Transaction* const> transactions,
                                                  std::size_t parts_max, const Contention& contention,
                                                  const GasHistory& gas_history, BlockNumber number,
                                                  const Declared& declared);

}  // namespace hanse::executor
