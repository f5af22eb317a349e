// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A chain from the requests of the organisations that begin it. Each of them assembles it by itself: the same requests
// give the same genesis, in whatever order they are named and whichever machine reads them. A value.
#pragma once

#include "management/admin/chain/chain_config.hpp"
#include "management/admin/chain/invitation.hpp"
#include "management/admin/chain/node_request.hpp"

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

// Every organisation has one vote in the committee, however many nodes it has. Chain and groups of `plan` are those
// that every request must name; its time and its counts of nodes do not matter. Errors: bad_config, which names the
// files that do not fit together.
Result<Assembly> assemble(ChainPlan plan, std::vector<SavedRequest> requests);

}  // namespace hanse::admin
