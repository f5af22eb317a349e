// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

// Adds `node enrol`, `node approve` and `node configure`.
void add_node_enrolment(Commands& commands, Command& node);

}  // namespace hanse::cli
