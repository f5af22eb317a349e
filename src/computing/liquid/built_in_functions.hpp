// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of the built-in contracts that can be called in SCALE, with the result types that FISCO BCOS's clients
// expect. The contracts themselves use only the Solidity ABI, in which all integers have the same width.
#pragma once

#include "computing/liquid/functions.hpp"

namespace hanse::liquid {

// Returns null if the address is not a built-in contract or a table, or if it has no such function in SCALE.
const FoundFunction* find_built_in_function(Suite suite, const Address& contract, const Selector& selector);

}  // namespace hanse::liquid
