// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Stores a standby's full copy until it replaces the databases. Each copy is inside its database's directory, because
// that may be a volume of its own. One marker file commits all copies together.
//
//   data/HANSE-INCOMING   the copy; without the marker, it is unfinished and the old database is untouched
//   incoming-complete     the marker, in the process's directory; every copy is complete, verified and durable
//   data/HANSE-MOVING     the copy, after the old files have been deleted
//
// CURRENT is deleted first and moved last, so a half replaced database counts as missing (store_state.hpp).
#pragma once

#include "node/config/node_config.hpp"
#include "node/failover/pair.hpp"

namespace hanse::node {

// Opens or creates the database of a group or channel, at its usual path with `suffix` appended. It validates the name.
using OpenStore = std::function<Result<failover::SharedStore>(const std::string& name, const std::string& suffix)>;

failover::Staging staging_of(const NodeConfig& config, const OpenStore& open);

// Installs the copies if they were committed, and otherwise deletes them. Call it under the process's lock, before the
// databases are opened. It can be interrupted at any step and called again. Errors: io.
Result<void> finish_incoming_stores(const NodeConfig& config);

}  // namespace hanse::node
