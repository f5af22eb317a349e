// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures the host that the agent runs on.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/check/check_messages.hpp"

namespace hanse::deploy {

// Takes up to two seconds for each disk, on which it writes a file that has no name. Errors: bad_request.
Result<HostFacts> inspect_host(const HostLayout& layout, const InspectRequest& request);

}  // namespace hanse::deploy
