// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// FISCO BCOS's SDKs choose between the Solidity ABI and SCALE by one flag of the group, isWasm. A group here runs both
// kinds of contract, so a second port serves the same groups with the flag set, and shows contracts by their paths.
#pragma once

#include <map>

#include "access/port/caller.hpp"
#include "protocol/ports/node_port.hpp"

namespace hanse::rpc::fisco {

// Paths as clients write them, without "/apps".
using ContractPaths = std::map<Address, std::string>;

// Replies with the paths of those contracts that have one.
void find_paths(const port::Caller<port::NodePort>& node, std::vector<Address> addresses,
                port::OneReply<ContractPaths> reply);

// Returns a caller that forwards to `node`, sets `is_wasm` in group information and adds paths to logs.
port::Caller<port::NodePort> with_wasm_view(port::Caller<port::NodePort> node);

}  // namespace hanse::rpc::fisco
