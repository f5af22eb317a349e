// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The settings that a new service takes from its node.
#pragma once

#include "node/config/node_config.hpp"
#include "node/config/service_config.hpp"

namespace hanse::admin {

// Returns a service with the settings and client ports that `node` has in Air mode. Its lists of nodes, groups and P2P
// ports are empty. It has no policy or client-facing TLS files, because it receives those from the running node.
site::ServiceConfig inherit_service_settings(const node::NodeConfig& node, site::Role role);

}  // namespace hanse::admin
