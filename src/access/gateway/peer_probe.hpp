// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out which of a node's peers it would reject with other CA certificates or revocation lists. An open session
// cannot tell, because its peer may have renewed its certificate since. The probe reads each peer's hello and sends
// none, so it does not disturb the node's own sessions.
#pragma once

#include "access/gateway/hello.hpp"

namespace hanse::gateway {

// Dials all `addresses` concurrently with `current`, and blocks for at most three seconds. Returns each node id that a
// peer proved, and whether `next` accepts that peer's certificate. Peers that do not respond are left out.
std::map<NodeId, bool> probe_peers(const std::vector<std::string>& addresses,
                                   const std::shared_ptr<const net::TlsContext>& current,
                                   const std::shared_ptr<const net::TlsContext>& next);

}  // namespace hanse::gateway
