// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

// Adds list, inspect and verify, which work on any certificate files.
void add_certificate_inspection(Commands& commands, Command& certificate);

}  // namespace hanse::cli
