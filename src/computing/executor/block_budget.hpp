// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The two limits that end a block, both of them consensus rules: gas, and the bytes of logs and output.
#pragma once

#include <atomic>

#include "protocol/group_config.hpp"
#include "storage/state/journal.hpp"

namespace hanse::executor {

template <class Counter>
class BasicBlockBudget {
 public:
  // Creates the combined budget of `blocks` blocks.
  explicit BasicBlockBudget(const GroupConfig& config, std::uint64_t blocks = 1)
      : gas_max_(blocks * config.block_gas_limit), size_max_(blocks * kReceiptsSizeMax) {}

  void charge(const Receipt& receipt) {
    std::uint64_t size = receipt.output.size();
    for (const LogEntry& log : receipt.logs) size += state::size_of(log);
    gas_ += receipt.gas_used;
    if (size > 0) size_ += size;
  }
  bool is_exceeded() const { return gas_ > gas_max_ || size_ > size_max_; }
  // Charges the transaction at `index` and returns whether the block keeps it. Call it in order. The first transaction
  // is always kept, because it could otherwise never run.
  bool admits(std::size_t index, const Receipt& receipt) {
    charge(receipt);
    return index == 0 || !is_exceeded();
  }

 private:
  static constexpr std::uint64_t kReceiptsSizeMax = 32u << 20;

  const std::uint64_t gas_max_, size_max_;
  Counter gas_{0}, size_{0};
};

using BlockBudget = BasicBlockBudget<std::uint64_t>;
using SharedBudget = BasicBlockBudget<std::atomic<std::uint64_t>>;  // charged by several threads

}  // namespace hanse::executor
