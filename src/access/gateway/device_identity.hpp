// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The identity of a node whose keys may be in signing devices. No I/O loop blocks on a device.
#pragma once

#include "access/gateway/hello.hpp"
#include "keys/device/device_requests.hpp"

namespace hanse::gateway {

// Like identity_of() in hello.hpp. It requests the proofs of all groups concurrently, and sends no hello if any fails.
// `requests` must outlive the gateway and be closed before the gateway stops.
NodeIdentity identity_of(std::string chain_id, std::function<NodeKeys()> keys, DeviceRequests& requests);

}  // namespace hanse::gateway
