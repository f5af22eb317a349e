// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

// Adds `backup`, `rebuild` and `recover` to the noun `deploy`.
void add_deploy_rebuild(Commands& commands, Command& noun);

}  // namespace hanse::cli
