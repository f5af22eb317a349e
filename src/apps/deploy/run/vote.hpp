// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Votes on other organisations' proposals.
#pragma once

#include "apps/deploy/plan/plan.hpp"

namespace hanse::deploy {

struct VoteRequest {
  std::uint64_t proposal = 0;
  std::string group;  // If empty, the first group is meant.
  bool disagrees = false;
  Risks accepted = {};
};

// Casts the organisation's vote, and returns a description of the proposal and its votes. Unless an outage is accepted,
// it fails if the proposal would cost the group its quorum.
Result<std::string> vote_on_proposal(const Deployment& deployment, const VoteRequest& request);

}  // namespace hanse::deploy
