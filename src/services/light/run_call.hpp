// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs calls and gas estimates locally on verified state, in the same block context that a node would use.
#pragma once

#include "services/light/proven_chain.hpp"

namespace hanse::light {

// This is geth's gas cap. The EVM checks the deadline only on account access, so gas must bound loops without one.
constexpr std::uint64_t kCallGasMax = 50'000'000;

// `is_late` ends the run with a timeout. Errors: those of ProvenState and of the executor.
Result<port::CallContract::Reply> run_call(ProvenChain& chain, const port::CallContract& call,
                                           const std::atomic<bool>& is_late);

// Behaves like run_call(), but returns the lowest sufficient gas limit in `gas_used`, or the reason that none suffices.
Result<port::CallContract::Reply> run_estimate(ProvenChain& chain, port::CallContract call,
                                               const std::atomic<bool>& is_late);

}  // namespace hanse::light
