// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/config/memory_budget.hpp"

#include <algorithm>

#include "base/check.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kMiB = 1u << 20;
constexpr std::size_t kDefaultMbMin = 384, kDefaultMbMax = 16 * 1024;
constexpr std::size_t kEvenPartMax = 66 * kMiB;
constexpr std::size_t kRestOfProcess = 80 * kMiB;
constexpr std::size_t kRestOfGroup = 16 * kMiB;
constexpr std::size_t kCodePart = 16;                // one in so many
constexpr std::size_t kShareMin = 64 * kMiB;         // of a group: 16 MiB a part, so that the pool takes the largest transaction
constexpr std::size_t kMemoryOfTransaction = 1024;   // decoded, in the pool's orders and among the bodies, encoded form aside
constexpr std::size_t kFormsOfBytes = 2;             // the bytes of a transaction stand there encoded and decoded
constexpr std::size_t kFromPeers = 2;                // peers may bring that many times what clients may (txpool.hpp)
constexpr std::size_t kRounding = 2 * kMiB;          // budgets are whole MiB

MemoryShare share_of(std::size_t bytes) {
  const std::size_t quarter = bytes / 4;
  const std::size_t part = std::min(quarter, kEvenPartMax);
  const std::size_t excess = quarter - part;
  return {.store = {.cache_bytes = part + excess / 4, .write_buffer_bytes = part + excess / 4},
          .pool = quarter,
          .spare_bodies = part - part / 4,
          .latest_rows = part / 4,
          .state = 3 * excess - excess / 4 * 2};
}
std::size_t bytes_of(const MemoryShare& share) { return 4 * share.pool; }

}  // namespace

std::size_t memory_budget_mb_min(std::size_t group_count) {
  const std::size_t without_code = kRestOfProcess + group_count * (kRestOfGroup + kShareMin);
  return (without_code * kCodePart / (kCodePart - 1) + kMiB - 1) / kMiB;
}

std::size_t memory_budget_mb_default(std::size_t group_count, std::size_t machine_bytes) {
  const std::size_t for_one_group = std::clamp(machine_bytes / 8 / kMiB, kDefaultMbMin, kDefaultMbMax);
  return for_one_group + memory_budget_mb_min(group_count) - memory_budget_mb_min(1);
}

MemoryBudget MemoryBudget::divide(std::size_t total_mb, std::size_t group_count) {
  CHECK(group_count > 0 && total_mb >= memory_budget_mb_min(group_count));
  MemoryBudget budget{.total = total_mb * kMiB, .group_count = group_count};
  budget.rest = kRestOfProcess + group_count * kRestOfGroup;
  budget.code = budget.total / kCodePart;
  budget.of_group = share_of((budget.total - budget.rest - budget.code) / group_count);
  return budget;
}

std::optional<MemoryShare> MemoryBudget::share_beside(std::span<const MemoryShare> running) const {
  CHECK(running.size() < group_count);
  std::size_t taken = rest + code + (group_count - running.size() - 1) * kShareMin;
  for (const MemoryShare& share : running) taken += bytes_of(share);
  if (taken + kShareMin > total + kRounding) return std::nullopt;
  return share_of(std::max(kShareMin, std::min(total - taken, bytes_of(of_group))));
}

txpool::PoolLimits bounded(txpool::PoolLimits limits, const MemoryShare& share) {
  const std::size_t half = share.pool / 2;
  limits.count_max = std::min(limits.count_max, half / kFromPeers / kMemoryOfTransaction);
  limits.bytes_max = std::min(limits.bytes_max, half / kFormsOfBytes);
  return limits;
}

}  // namespace hanse::node
