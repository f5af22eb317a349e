// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The `protos.Snapshot` service, which `peer snapshot` calls. Only the peer's administrators may use it.
#pragma once
#include "fabric/peer/peer.hpp"

namespace hanse::fabric {

net::GrpcMethods snapshot_methods(Peer& peer);  // `peer` must outlive the calls.

}  // namespace hanse::fabric
