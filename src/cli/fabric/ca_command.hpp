// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Registers `hanse ca`. Its logic is in admin/channels/ca.
#pragma once
#include "cli/command.hpp"

namespace hanse::fabric {

void add_ca(cli::Commands& commands);  // Adds ca new, import, run, password and trace.

}  // namespace hanse::fabric
