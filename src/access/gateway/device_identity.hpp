// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The identity of a node whose keys may be in devices: no loop of the network waits for one.
#pragma once

#include "access/gateway/hello.hpp"
#include "keys/device/device_requests.hpp"

namespace hanse::gateway {

// As identity_of() of hello.hpp. The proofs of all groups are asked for at once; without one of them there is no hello.
// `requests` outlives the gateway, and is closed before that stops.
NodeIdentity identity_of(std::string chain_id, std::function<NodeKeys()> keys, DeviceRequests& requests);

}  // namespace hanse::gateway
