// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Trims whitespace from the option values of all commands, and rejects invalid values before a command runs.
#pragma once

namespace CLI {
class App;
}

namespace hanse::cli {

// Call this after declaring all options and before parsing.
void check_values(CLI::App& app);

}  // namespace hanse::cli
