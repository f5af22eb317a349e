// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that keep a pair (node_pair.hpp) from getting two leaders, or a leader with stale databases, when its
// configuration changes. They change nothing, and fail with a message that says how to proceed.
#pragma once

#include "admin/layout/local_node.hpp"

namespace hanse::admin {

// Fails if the process and the other member on this machine could both lead, because one of them no longer takes part
// in the election. The caller holds the lock of its own directory.
Result<void> check_member_may_start(const node::NodeConfig& config);

// Fails unless the node's own process has the newest data of every group, and can continue without its standby.
Result<void> check_may_remove_standby(const LocalNode& home);

// Fails unless the member of a stopped pair that led last also has the newest data of `group`, which is to be started.
Result<void> check_pair_may_start_group(const LocalNode& home, const node::GroupFolder& group);

}  // namespace hanse::admin
