// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/gas_history.hpp"

#include <algorithm>

#include "storage/state/flat_map.hpp"

namespace hanse::executor {
namespace {

constexpr std::size_t kEntryCount = 4096, kSelectorSize = 4;
constexpr std::uint64_t kWeightMax = std::uint64_t{1} << 32;
// Digits of pi. The seed is fixed, so that a simulation divides its blocks alike in every run.
constexpr HashSeed kSeed{{0x243f6a8885a308d3, 0x13198a2e03707344, 0xa4093822299f31d0, 0x082efa98ec4e6c89,
                          0x452821e638d01377, 0xbe5466cf34e90c6c}};

// Never zero. Deployments count as calls of the zero address.
std::uint64_t function_of(const Transaction& tx) {
  const std::uint64_t selector = tx.input.size() < kSelectorSize ? 0 : read_be<std::uint32_t>(tx.input.data());
  return folded_product(state::SeededHash{kSeed}(tx.to.value_or(Address{})), selector ^ kSeed.words[5]) |
         std::uint64_t{1} << 63;
}

}  // namespace

std::uint64_t GasHistory::expected_gas(const Transaction& tx) const {
  if (tx.input.empty()) return kTransferGas;
  if (entries_.empty()) return kUnknownCallGas;
  const std::uint64_t function = function_of(tx);
  const Entry& entry = entries_[function % kEntryCount];
  return entry.function == function ? entry.gas : kUnknownCallGas;
}

void GasHistory::record(const Transaction& tx, std::uint64_t gas_used) {
  if (tx.input.empty()) return;  // the receivers of transfers would evict every contract
  entries_.resize(kEntryCount);
  const std::uint64_t function = function_of(tx), gas = std::clamp(gas_used, kTransferGas, kWeightMax);
  Entry& entry = entries_[function % kEntryCount];
  entry = {function, entry.function == function ? (7 * entry.gas + gas) / 8 : gas};
}

}  // namespace hanse::executor
