// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Orders the steps of processes that depend on each other, so that changing a node's mode or its services never leaves
// the node without peers for longer than one restart.
//
// - A new service starts before its node restarts. If the node still has the service's port, the agent starts the
//   service as a companion of that restart, and rolls both back together.
// - A service that is no longer listed stops last, unless a listed process needs its port and displaces it.
// - A node of release 0.4.0 does not reload its list of peers, so of any two nodes, the one that started later must
// know
//   an address of the other. A node therefore restarts when it loses the last address that it had when it started.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Returns the step that starts or restarts the process, or null.
Step* find_start(Plan& plan, const std::string& process);

// Returns why the node still needs a service that the file no longer lists, or an empty string. `role` may be the name
// in the service's certificate.
std::string reason_to_keep(const Context& context, const std::string& node_name, std::string_view role, Plan& plan);

// Returns true if the running node will keep none of the P2P addresses that it started with.
bool changes_all_addresses(const Context& context, const Process& node);

// Returns the addresses that `node` must also dial while this organisation's nodes move to new addresses. `configured`
// is its current list, which is kept meanwhile so that the node is not reloaded after every move.
std::set<std::string> transitional_peers(const Context& context, const Process& node, std::set<std::string> configured);

// Adjusts the steps of plan_processes().
void coordinate_sites(const Context& context, Plan& plan);

}  // namespace hanse::deploy
