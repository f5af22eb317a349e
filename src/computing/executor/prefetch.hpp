// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads transactions into the CPU's caches before they are used. Other threads decoded them, and they are scattered in
// memory, so a loop over a block would otherwise stall several times on each.
#pragma once

#include <algorithm>
#include <span>

#include "protocol/transaction.hpp"

namespace hanse::executor {

// Prefetches the first few cache lines. GCC drops calls of a function that only prefetches, unless it is inlined.
[[gnu::always_inline]] inline void prefetch(const void* data, std::size_t size) {
  constexpr std::size_t kLineBytes = 64, kBytesMax = 512;
  if (size == 0) return;
  const auto* bytes = static_cast<const char*>(data);
  const std::size_t last = std::min(size, kBytesMax) - 1;
  for (std::size_t offset = 0; offset < last; offset += kLineBytes) __builtin_prefetch(bytes + offset);
  __builtin_prefetch(bytes + last);
}

// Prefetches later transactions and their input for a loop that has reached `index`.
[[gnu::always_inline]] inline void prefetch_after(std::span<const Transaction* const> transactions, std::size_t index) {
  constexpr std::size_t kDistance = 3;
  if (index + 2 * kDistance >= transactions.size()) return;
  prefetch(transactions[index + 2 * kDistance], sizeof(Transaction));
  const Bytes& input = transactions[index + kDistance]->input;
  prefetch(input.data(), input.size());
}

}  // namespace hanse::executor
