// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the coin movements of a decided block without executing it, if its transactions can move nothing but their
// values and fees. That is true of coin transfers, and of calls to functions that call no other contract.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "protocol/assets/coin_movement.hpp"

namespace hanse::executor {

// Returns what replay_coins would return for the same arguments, or nothing if the block must be executed again.
// Errors: those of reading `parent`.
Result<std::optional<BlockCoins>> direct_coins(const BlockContext& context, const state::StateReader& parent,
                                               std::span<const Transaction> ran, std::span<const Receipt> receipts);

}  // namespace hanse::executor
