// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Values as people type them, of all commands: blanks around them go, and what cannot be meant is refused before the
// command runs.
#pragma once

namespace CLI {
class App;
}

namespace hanse::cli {

// After all options are declared, before the line is parsed.
void check_values(CLI::App& app);

}  // namespace hanse::cli
