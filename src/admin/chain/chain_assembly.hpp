// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds a chain from the requests of its founding organisations. Each of them runs this pure function independently:
// the same requests give the same genesis in any order and on any machine.
#pragma once

#include "admin/chain/invitation.hpp"
#include "admin/chain/node_request.hpp"
#include "admin/layout/chain_config.hpp"

namespace hanse::admin {

struct SavedRequest {
  std::string file;  // stands in errors
  NodeRequest request;
};
Result<std::vector<SavedRequest>> load_requests(const std::vector<std::string>& files);

struct Assembly {
  std::vector<NodeRequest> nodes;  // by organisation and node, as the sealers stand in each genesis
  Invitation chain;                // the peers are all of them
};

// Gives each organisation one committee vote, however many nodes it has. Every request must name the chain and groups
// of `plan`, whose time and node counts are ignored. Errors: bad_config, which names the conflicting files.
Result<Assembly> assemble(ChainPlan plan, std::vector<SavedRequest> requests);

}  // namespace hanse::admin
