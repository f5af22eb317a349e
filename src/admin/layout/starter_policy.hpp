// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access policy of a new node, and the one that `hanse client init` writes.
#pragma once

#include <string>

namespace hanse::admin {

// With `only_logs`, denials are recorded but the requests are served.
std::string starter_policy(bool only_logs);

// Returns the starter policy, which here also accepts every client certificate of the node's CA.
std::string new_node_policy();

}  // namespace hanse::admin
