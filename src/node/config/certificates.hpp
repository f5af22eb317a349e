// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lists the expiry times of a node's TLS certificates, trusted CAs and revocation lists. A running node reports the
// files as it last loaded them; `hanse doctor` reports their current contents.
#pragma once

#include "node/config/node_config.hpp"
#include "node/group/peers/network.hpp"

namespace hanse::node {

// Describes the certificate in `file` that expires first. `folder` is the directory of the process that presents it.
Result<NetworkFacts::Certificate> own_certificate(const std::string& file, const std::string& folder);

// Returns the entries in file order. An error names the file that cannot be read.
Result<std::vector<NetworkFacts::Certificate>> certificates_of(const NodeConfig& config);

}  // namespace hanse::node
