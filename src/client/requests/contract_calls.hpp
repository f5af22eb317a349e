// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys and calls contracts with arguments given as text.
#pragma once

#include <optional>
#include <string>

#include "base/bytes.hpp"
#include "base/notify.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/account_store.hpp"
#include "client/requests/group_client.hpp"

namespace hanse::client {

struct KnownContract {
  std::string name, address;
  std::string abi;  // As abi::parse_abi() accepts it, or empty.
};

struct ContractRequest {
  Endpoint endpoint;
  std::string accounts = default_account_folder();
  std::string from, value = "0";
  std::string file, contract, constructor;  // deploy
  std::string artifact;                     // deploy: if set, it is used instead of the file's content
  std::string abi_file, path;               // deploy, WebAssembly only
  std::string address, function, data;      // call, send
  std::vector<std::string> arguments;
  bool checks_code = false;                  // send
  std::uint64_t gas_limit_max = UINT64_MAX;  // send; see Order
  Risks accepted = {};                       // send; see accepting_client.hpp
  std::vector<KnownContract> known;          // Their ABIs decode errors and events.
  AddressFinder find_address;                // If set, address arguments and a call's `from` may be names.
  Tracking tracking = {};                    // deploy, send. The default directory is the user's.
};

struct CallOutput {
  Bytes bytes;
  std::vector<std::string> values;  // one for each output type in the signature
  std::vector<std::string> checksummed_values;
};

// Deploys the contract in `file` and waits for its block. Errors: execution_failed if it reverts.
Result<Outcome> contract_deploy(const ContractRequest& options, const Notify& notify);
// Sends a transaction and waits for its block. Errors: execution_failed, and refused with `checks_code`.
Result<Outcome> contract_send(const ContractRequest& options);
// Returns true if the request has calldata, and the node says that the address has no code.
bool calls_no_contract(const ContractRequest& options);
// Calls a function without a transaction and decodes its output.
Result<CallOutput> contract_call(const ContractRequest& options);

// FISCO BCOS's built-in contracts report an error as a negative result, while the transaction succeeds.
//
// Returns a text such as "key already exists (-51506)", or nothing unless the output is one negative number.
std::optional<std::string> refusal_in(BytesView output);

}  // namespace hanse::client
