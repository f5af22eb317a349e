// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The user's names for contracts, with their ABIs. Each node URL and group has its own names. An entry also has the
// hash of the contract's code, because the same URL may later serve another chain, as it does with `hanse dev`.
#pragma once

#include "client/requests/contract_calls.hpp"
#include "client/shell/named_files.hpp"
#include "codec/abi_type.hpp"

namespace hanse::shell {

struct NamedContract {
  std::string address, code_hash;
  std::vector<abi::Declaration> functions;
  std::string abi_text;
};

NamedFiles contract_files(const client::Endpoint& endpoint);

// Creates or replaces a name. `abi` is any text that parse_abi() accepts, or empty. Errors: not_found (the address has
// no code), bad_encoding, and those of NamedFiles and of the node.
Result<void> add_contract(const client::Endpoint& endpoint, const std::string& name, const std::string& address,
                          const std::string& abi);

Result<NamedContract> load_contract(const client::Endpoint& endpoint, const std::string& name);  // Works offline.
// Fails with not_found if the chain has other code at the contract's address.
Result<void> check_code(const client::Endpoint& endpoint, const std::string& name, const NamedContract& contract);

// Finds a function by its name and number of arguments, or by its signature. Errors: not_found, bad_request (several).
Result<abi::Declaration> find_function(const NamedContract& contract, const std::string& text,
                                       std::size_t argument_count);

// Lets the request use names in its arguments, and the ABIs of all named contracts.
void attach_names(client::ContractRequest& request);

// Calls attach_names(), and replaces the target's name with its address. If the target has a saved ABI, it replaces the
// function with its full signature. Returns false if the ABI says that the function changes state.
Result<bool> resolve_names(client::ContractRequest& request, bool is_transaction);

}  // namespace hanse::shell
