// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Generates one Fabric organisation per node of a local chain. Directories and names follow Fabric's test network, so
// that Fabric's samples find their keys.
#pragma once
#include <span>

#include "fabric/config/genesis.hpp"

namespace hanse::fabric {

struct NetworkPlan {
  // Node i uses four ports from first_port + 2000 * i: orderer, peer, chaincode and osnadmin.
  std::uint16_t first_port = 7050;
  bool is_development = false;
  bool uses_sm2 = false;  // Applies to identities and their CAs. TLS keys are always P-256.
};

// Returns true if no node has a fabric.ini, or if write_organisations() was interrupted.
bool needs_organisations(const std::string& chain_folder, std::span<const std::string> node_folders);

// Writes `organizations/` and a fabric.ini for each node, or finishes an interrupted call with that call's plan.
// Errors: bad_config (ports), io.
Result<void> write_organisations(const std::string& chain_folder, std::span<const std::string> node_folders,
                                 const NetworkPlan& plan);

}  // namespace hanse::fabric
