// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The changes of a proposal as one types them: `setting tx_count_limit 2000 and remove-node 04ab…`.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::admin {

// Errors: bad_request, which says what the change takes.
Result<std::vector<precompiled::ProposedChange>> read_changes(std::span<const std::string> words);

// Returns the settings that give a group the features of a new one, in an order in which they can be applied.
std::vector<std::string> protection_keys();

std::vector<std::string> names_of_changes();
std::string help_of_changes();  // each with its values

}  // namespace hanse::admin
