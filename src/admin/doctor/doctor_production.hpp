// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that `hanse doctor --production` adds: the items of docs/operate/going-live.md that can be decided from a
// node's directory and the running node. A check that lacks its facts is listed as unchecked.
#pragma once

#include "admin/doctor/doctor.hpp"
#include "admin/process/node_client.hpp"
#include "protocol/committee.hpp"

namespace hanse::admin {

// Returns the names of the checks, in the order of the checklist.
std::vector<std::string> production_check_names();

// These return why a group is not fit for production, or an empty string.
std::string find_sealer_shortfall(const GroupMembers& members);
std::string find_committee_shortfall(const Committee& committee, Suite suite);

// Runs the checks that `skipped` does not name on the directory of a node, standby or service. Adds a finding, whose
// subject is the check's name, for each shortfall, and notes that list the passed and the skipped checks.
void look_at_production(const std::string& folder, const std::vector<std::string>& skipped, TimeMs now_ms,
                        Examined& out);

// Does what examine_folder() does, and runs these checks on each node. No finding is advisory.
Result<std::vector<Examined>> examine_for_production(const std::string& folder,
                                                     const std::vector<std::string>& skipped);

}  // namespace hanse::admin
