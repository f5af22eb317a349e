// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rows that WebAssembly contracts add to the state (docs/internals/storage/keys.md).
#pragma once

#include "storage/state/state.hpp"

namespace hanse::state {

// Maps a contract's address to the canonical path at which it was deployed.
constexpr std::string_view kContractPathTable = "contract_paths";
// Holds the storage of all Liquid contracts, under liquid_row_key().
constexpr std::string_view kLiquidTable = "liquid";
// Longer storage keys are replaced by their hash.
constexpr std::size_t kLiquidPlainKeySizeMax = 128;

Bytes liquid_row_key(Suite suite, const Address& contract, BytesView storage_key);
// Returns the contract that owns this key of the state, or nothing if the key is not in Liquid storage.
std::optional<Address> liquid_contract_in(BytesView state_key);

}  // namespace hanse::state
