// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the coin movements of a decided block by executing it again, so that normal execution records nothing.
//
// Call frames give the payments, and receipts give the fees. The result is then compared with every balance that the
// block changed. What no frame explains, such as a committee's mint, is reported as a mint or a burn in the transaction
// that caused it. The movements therefore always add up to the balances.
#pragma once

#include "computing/executor/execute_block.hpp"
#include "protocol/assets/coin_movement.hpp"

namespace hanse::executor {

// `ran` and `receipts` are those of the block. The result has a gap if a transaction ends differently than its receipt
// says. Errors: those of reading `parent`.
Result<BlockCoins> replay_coins(const BlockContext& context, const state::StateReader& parent,
                                std::span<const Transaction> ran, std::span<const Receipt> receipts);

}  // namespace hanse::executor
