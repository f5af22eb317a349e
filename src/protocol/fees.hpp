// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a transaction pays for gas. Admission and execution share these rules.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse {

// Returns the price that the transaction pays for a unit of gas. The base fee is zero, so an EIP-1559 transaction pays
// its tip. A native transaction without a price pays the group's.
U256 effective_gas_price(const GroupConfig& config, const Transaction& tx);

// Returns underpriced or gas_price_too_high if a transaction cannot run at this price.
std::optional<Code> price_rejection(const GroupConfig& config, const U256& price);

// Returns the gas limit that the transaction runs with. With Feature::execution_v2, a native transaction without a
// limit gets as much gas as `balance` pays for, but no less than its intrinsic gas.
std::uint64_t affordable_gas_limit(const GroupConfig& config, const Transaction& tx, const U256& balance);

// Returns whether `balance` covers value + gas limit × fee cap. Groups without a price charge no gas.
bool can_pay(const GroupConfig& config, const Transaction& tx, const U256& balance);

}  // namespace hanse
