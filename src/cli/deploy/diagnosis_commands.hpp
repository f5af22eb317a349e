// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The verbs of `hanse deploy` that find out what is wrong: check, logs and monitoring.
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_deploy_check(Commands& commands, Command& noun);
void add_deploy_logs(Commands& commands, Command& noun);
void add_deploy_monitoring(Commands& commands, Command& noun);

}  // namespace hanse::cli
