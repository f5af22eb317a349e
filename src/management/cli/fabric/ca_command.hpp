// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Registers `hanse ca`. Its logic is in management/channels/ca.
#pragma once
#include "management/cli/command.hpp"

namespace hanse::fabric {

void add_ca(cli::Commands& commands);  // Adds ca new, import, run, password and trace.

}  // namespace hanse::fabric
