// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

// Adds `hanse export` with init, run, status and verify.
void add_export(Commands& commands);

}  // namespace hanse::cli
