// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lookups in the list of contract functions that a confined client may execute.
#pragma once

#include <algorithm>
#include <span>

#include "protocol/ports/state_requests.hpp"

namespace hanse::port {

// Returns whether the list names at least one function of the contract.
inline bool lists_contract(std::span<const AllowedFunction> functions, const Address& contract) {
  return std::ranges::find(functions, contract, &AllowedFunction::contract) != functions.end();
}

// Returns whether the list allows a call with this input. An input that is shorter than a selector, which reaches the
// receive or fallback function, is allowed only if the whole contract is listed.
inline bool allows_call(std::span<const AllowedFunction> functions, const Address& contract, BytesView input) {
  constexpr std::size_t kSelectorSize = 4;
  const BytesView selector = input.first(std::min(input.size(), kSelectorSize));
  return std::ranges::any_of(functions, [&](const AllowedFunction& function) {
    return function.contract == contract &&
           (function.selector.empty() || std::ranges::equal(function.selector, selector));
  });
}

}  // namespace hanse::port
