// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tells the service manager that started this process how it does, as sd_notify(3) describes: one datagram to the
// socket that NOTIFY_SOCKET names. Without one nothing happens.
#pragma once

#include <string_view>

#include "base/result.hpp"

namespace hanse::admin {

// "READY=1", "STOPPING=1". Errors: io, after a second at most; a node runs as well without being heard.
Result<void> sd_notify(std::string_view state);

}  // namespace hanse::admin
