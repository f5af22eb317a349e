// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy agent`: serves the requests of messages.hpp on standard input and output, one at a time. It always
// finishes the current request, even if the connection is lost, so a failed change is still rolled back.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"

namespace hanse::deploy {

// Returns when the input ends or falls silent. `unit_directory` is derived if it is empty. Errors: bad_config.
Result<void> run_agent(HostLayout layout);

}  // namespace hanse::deploy
