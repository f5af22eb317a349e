// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy`: installs, changes and upgrades an organisation's hosts over ssh.
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_deploy(Commands& commands);

// Adds the optional FILE argument that most verbs have.
void add_deployment_argument(Command& verb, std::string& path);

}  // namespace hanse::cli
