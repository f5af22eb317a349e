// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// When what a node's TLS rests on expires: its own certificates, the authorities that it trusts and their revocation
// lists. The node tells it as it read the files last, `hanse doctor` as they are.
#pragma once

#include "node/folder/node_config.hpp"
#include "node/group/peers/network.hpp"

namespace hanse::node {

// In the order of the files. Errors: a file that cannot be read, which is named.
Result<std::vector<NetworkFacts::Certificate>> certificates_of(const NodeConfig& config);

}  // namespace hanse::node
