// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy console`: serves the deployment page until it is interrupted.
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_deploy_console(Commands& commands, Command& noun);

}  // namespace hanse::cli
