// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recognises proxies and failed inner calls from the bytes of code and receipts.
#pragma once

#include "protocol/block.hpp"

namespace hanse::console {

// Returns the delegate if the code is an EIP-7702 delegation.
std::optional<Address> delegate_in(BytesView code);

// Returns the target if the code does nothing but copy its input before it delegates to a fixed address. That covers
// ERC-1167 with or without appended arguments, and its shorter variants.
std::optional<Address> clone_target_in(BytesView code);

// Returns true for the proxy of a Safe, which stores its implementation in slot 0.
bool is_safe_proxy(BytesView code);

// Returns true if the code contains the number of ERC-1967's implementation slot.
bool uses_erc1967_slot(BytesView code);

// Counts the inner calls that a receipt reports as failed, in the events of Safe, ERC-4337, ERC-7579 and ERC-2771
// contracts or in the result of Multicall3. Only a trace shows the failures that other contracts catch.
std::size_t count_reported_failures(Suite suite, BytesView input, const Receipt& receipt);

}  // namespace hanse::console
