// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The limits that a group with the feature adjustable_limits can raise above Ethereum's: the size of a contract, and
// the gas limit that a transaction may declare. Both are stored only in GroupConfig::settings.
#pragma once

#include "protocol/transaction.hpp"

namespace hanse {

constexpr std::string_view kCodeSizeLimitKey = "code_size_limit", kDeclaredGasLimitKey = "declared_gas_limit";
constexpr std::size_t kCodeSizeLimitMax = 1u << 20;

// Returns the value of one of the two keys, or zero if the group has not set it.
std::uint64_t adjusted_limit(const GroupConfig& config, std::string_view key);

// Returns the size of the largest contract that a transaction of this kind can create. Init code may be twice as long.
std::size_t code_size_limit(const GroupConfig& config, TransactionKind kind);

// Returns the highest gas limit that the group accepts in a transaction. It is at least tx_gas_limit.
std::uint64_t declared_gas_limit(const GroupConfig& config);

// Returns the gas that a transaction runs with and must be able to pay for. An accepted limit above tx_gas_limit counts
// as tx_gas_limit, so that an endless loop still ends. A limit that is too high is returned unchanged, and so rejected.
std::uint64_t usable_gas_limit(const GroupConfig& config, const Transaction& tx);

}  // namespace hanse
