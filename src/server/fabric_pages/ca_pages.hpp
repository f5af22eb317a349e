// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's methods for the Fabric CA that the node's directory links to.
#pragma once
#include "server/console/methods.hpp"

namespace hanse::fabric {

// Returns no methods if the node has no such link. Each call opens the CA's files, so the CA need not be running.
std::vector<console::Method> ca_methods(const std::string& node_folder);

}  // namespace hanse::fabric
