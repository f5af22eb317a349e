// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that keep a node from starting a second history beside a ledger that it already has. They change nothing.
#pragma once

#include "node/folder/node_config.hpp"

namespace hanse::node {

// Errors: bad_config, if [storage] engine or the group's line in [groups] leads away from the group's ledger.
Result<void> check_ledger_location(const NodeConfig& config, const GroupFolder& group);

// Errors: bad_config, if `hanse restore` was interrupted in this node's directory.
Result<void> check_no_partial_restore(const NodeConfig& config);

}  // namespace hanse::node
