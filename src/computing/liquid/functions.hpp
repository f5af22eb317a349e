// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the types of the function that a selector names, so that a call can be converted.
#pragma once

#include "computing/liquid/abi_json.hpp"
#include "computing/precompiled/contract.hpp"

namespace hanse::liquid {

using Selector = FixedBytes<4>;

struct FoundFunction {
  AbiFunction function;
  bool has_text_addresses = false;  // addresses are strings in SCALE
};

Selector selector_of(Suite suite, std::string_view signature);

// Liquid has no address type, so it calls f(address) with the selector of f(string). Returns that selector, or nothing
// if the function has no address parameter.
std::optional<Selector> text_address_selector(Suite suite, const AbiFunction& function);

// Validates and stores the ABI of a new contract, and stores each function's types in a row of their own.
Result<Abi> register_abi(precompiled::Call& call, const Address& contract, std::string_view json);

// Searches the built-in contracts, the registered types, the contract's stored ABI, and the ABI of the link `name`, in
// that order. Anyone can create a link, so its ABI applies only to calls through that link.
Result<FoundFunction> find_function(precompiled::Call& call, const Address& contract, const Selector& selector,
                                    std::string_view name);

}  // namespace hanse::liquid
