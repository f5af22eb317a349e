// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a group from removing the last member that has its old blocks. New members could then no longer join by replay,
// and nobody could serve the old receipts.
#pragma once

#include <set>

#include "admin/process/node_client.hpp"

namespace hanse::admin {

// Queries the node at `url`, which has reported `members`, and fails like the checks in quorum_check.hpp if blocks are
// at risk.
Result<void> check_history_kept(const net::ServerUrl& url, const std::string& group, const GroupMembers& members,
                                const std::set<NodeId>& leaving);

}  // namespace hanse::admin
