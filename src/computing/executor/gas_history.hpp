// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The gas that calls used in earlier blocks, by contract and selector: the weight by which parts are balanced. It is a
// direct-mapped cache of 64 KiB. Functions that share an entry evict each other, which only unbalances parts.
#pragma once

#include <cstdint>
#include <vector>

#include "protocol/transaction.hpp"

namespace hanse::executor {

class GasHistory {
 public:
  static constexpr std::uint64_t kTransferGas = 21'000;     // of a transaction without input, and the least weight
  static constexpr std::uint64_t kUnknownCallGas = 50'000;  // about a token transfer

  // A moving average. It is at most 2^32, so that the sum over a block cannot overflow.
  std::uint64_t expected_gas(const Transaction& tx) const;
  void record(const Transaction& tx, std::uint64_t gas_used);

 private:
  struct Entry {
    std::uint64_t function = 0;  // hash of contract and selector; 0: unused
    std::uint64_t gas = 0;
  };
  std::vector<Entry> entries_;  // empty until the first call is recorded
};

}  // namespace hanse::executor
