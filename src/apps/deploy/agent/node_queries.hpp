// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent's requests to a node on its host. They load the node's files, so call them through run_as_owner().
#pragma once

#include "apps/deploy/agent/messages.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::deploy {

// Adds the node's ID in each group and, if it is running, its problems and its view of each group. Errors: those of
// load_key_file(). A node that does not respond is reported in GroupState::error.
Result<void> observe_node(const std::string& directory, const std::vector<std::string>& groups, ProcessState& state);

Result<std::string> call_node(const std::string& directory, const CallRequest& request);

// Returns a text that is equal for two proposals if and only if they make the same changes.
std::string proposal_key(const std::vector<precompiled::ProposedChange>& changes);

}  // namespace hanse::deploy
