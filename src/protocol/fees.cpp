// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/fees.hpp"

#include <algorithm>
#include <bit>

#include "protocol/limits.hpp"

namespace hanse {
namespace {

bool covers(const GroupConfig& config, const Transaction& tx, const U256& balance, std::uint64_t gas) {
  if (config.gas_price.is_zero()) return tx.value <= balance;
  U256 cost = std::max(tx.gas_price, config.gas_price);
  return multiply_by(cost, gas) && add_to(cost, tx.value) && cost <= balance;
}

}  // namespace

U256 effective_gas_price(const GroupConfig& config, const Transaction& tx) {
  if (config.gas_price.is_zero()) return {};
  if (tx.kind == TransactionKind::native) return tx.gas_price.is_zero() ? config.gas_price : tx.gas_price;
  return tx.type < 2 ? tx.gas_price : std::min(tx.gas_price, tx.max_priority_fee);
}

std::optional<Code> price_rejection(const GroupConfig& config, const U256& price) {
  if (price < config.gas_price) return Code::underpriced;
  if ((price.limbs[2] | price.limbs[3]) != 0) return Code::gas_price_too_high;  // the EVM's prices have 128 bits
  return std::nullopt;
}

std::uint64_t affordable_gas_limit(const GroupConfig& config, const Transaction& tx, const U256& balance) {
  const std::uint64_t limit = usable_gas_limit(config, tx);
  if (tx.gas_limit != 0 || !config.features.has(Feature::execution_v2) || covers(config, tx, balance, limit))
    return limit;
  std::uint64_t gas = 0;
  for (std::uint64_t bit = std::bit_floor(limit); bit != 0; bit >>= 1)
    if (covers(config, tx, balance, gas | bit)) gas |= bit;
  return std::min(limit, std::max(gas, intrinsic_gas(tx)));
}

bool can_pay(const GroupConfig& config, const Transaction& tx, const U256& balance) {
  return covers(config, tx, balance, affordable_gas_limit(config, tx, balance));
}

}  // namespace hanse
