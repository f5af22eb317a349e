// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Implements sd_notify(3): sends one datagram to the service manager at NOTIFY_SOCKET, or nothing if that is unset.
#pragma once

#include <string_view>

#include "base/result.hpp"

namespace hanse {

// Sends a state such as "READY=1" or "STOPPING=1". Blocks for at most 1 s. Errors: io, which is harmless to the node.
Result<void> sd_notify(std::string_view state);

}  // namespace hanse
