// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts between addresses and the names that Liquid uses for accounts: a BFS path, or 40 hex digits.
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::liquid {

// Resolves the recipient of a transaction or call: a deployed contract, a link, a table or a /sys name. The path need
// not be canonical. Returns nothing if it names no contract. Fails only if the state cannot be read.
Result<std::optional<Address>> resolve_path(const GroupConfig& config, std::string_view path, state::Journal& journal);

// The functions below charge gas to `call`.

// Like resolve_path, but also accepts a hex address, with or without "0x".
Result<std::optional<Address>> resolve_name(precompiled::Call& call, std::string_view name);
// Returns the path at which the contract was deployed, or else its address as lower-case hex digits.
Result<std::string> name_of(precompiled::Call& call, const Address& account);
// Enters a new contract in BFS and creates missing directories. Returns false if the path is in use or below a file.
Result<bool> add_contract_path(precompiled::Call& call, std::string_view path, const Address& contract);
// Returns the ABI of the link with this name, or an empty text if there is no such link to `contract`.
Result<std::string> abi_of_link(precompiled::Call& call, std::string_view name, const Address& contract);

}  // namespace hanse::liquid
