// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The `discovery.Discovery` service, from which Fabric's older SDKs learn a channel's peers, orderers and endorsement
// plans. It authenticates the client and copies what the peer knows on the loop. A job computes the answer, because
// planning for a large policy can take a fraction of a second.
#pragma once
#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

// `peer` and `jobs` must outlive the calls.
net::GrpcMethods discovery_methods(Peer& peer, node::Jobs& jobs);

}  // namespace hanse::fabric
