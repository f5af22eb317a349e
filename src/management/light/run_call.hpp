// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Calls and estimates, run here upon proven state in the context that a node gives them.
#pragma once

#include "management/light/proven_chain.hpp"

namespace hanse::light {

// The EVM looks at the time only where it touches an account, so gas bounds a loop that touches none. It is geth's cap.
constexpr std::uint64_t kCallGasMax = 50'000'000;

// `is_late` ends the run with a timeout. Errors: those of ProvenState and of the executor.
Result<port::CallContract::Reply> run_call(ProvenChain& chain, const port::CallContract& call,
                                           const std::atomic<bool>& is_late);

// As run_call, with the least gas limit that is enough in `gas_used`; where none is, the reply says why.
Result<port::CallContract::Reply> run_estimate(ProvenChain& chain, port::CallContract call,
                                               const std::atomic<bool>& is_late);

}  // namespace hanse::light
