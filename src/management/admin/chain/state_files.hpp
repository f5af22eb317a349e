// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Files of node/development/state_file.hpp, as anvil names them: where the path is a folder, state.json within it.
#pragma once

#include <string>

#include "node/development/state_file.hpp"

namespace hanse::admin {

std::string state_file(const std::string& path);
Result<node::SavedState> read_state(const std::string& path);              // errors name the file
Result<void> write_state(const std::string& path, std::string_view text);  // whole, or not at all

}  // namespace hanse::admin
