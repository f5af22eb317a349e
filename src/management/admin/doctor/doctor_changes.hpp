// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks of `hanse doctor` for changes that were interrupted or are not in force yet.
#pragma once

#include "management/admin/doctor/doctor.hpp"

namespace hanse::admin {

// Reports interrupted commands in the directory of a chain, an organisation, a CA or a node.
Findings find_interrupted_changes(const std::string& folder);

// Reports revocations of the local CA that the node lacks, and access lists that would cost a group its quorum.
void look_at_pending_trust(const node::NodeConfig& config, Findings& out);

}  // namespace hanse::admin
