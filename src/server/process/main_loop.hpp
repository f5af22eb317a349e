// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a node or a service in the calling process until SIGINT or SIGTERM; SIGHUP reloads it. Both functions lock the
// directory and block these signals, so call them before any thread starts.
#pragma once

#include "base/notify.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node {

using StartCheck = std::function<Result<void>(const NodeConfig&)>;

// Restarts the node within the process when one of its stores can recover in no other way.
// Once the directory is locked, and before the node first serves, an error from `check_may_start` ends the run.
Result<void> run_node(const std::string& folder, const StartCheck& check_may_start, const Notify& notify);
// Fails with bad_config if the directory belongs to another role.
Result<void> run_service(const std::string& folder, site::Role role, const Notify& notify);

}  // namespace hanse::node
