// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds and runs the Solidity compilers that are installed on the node's machine. Nothing is downloaded.
#pragma once

#include <stop_token>

#include "management/console/json.hpp"

namespace hanse::console {

struct Compiler {
  std::string version;  // "0.8.26"
  std::string path;     // A native solc, or a soljson file that needs Node.js.
};

// Returns the first X.Y.Z in a text such as "v0.8.26+commit.8a97fa7a", or an empty string.
std::string version_in(std::string_view text);

// Returns the bundled compiler and those up to two levels below `directories`, newest first. A file's name must contain
// its version and, for an SM compiler, "-gm".
std::vector<Compiler> find_compilers(const std::vector<std::string>& directories, bool is_sm);
std::vector<std::string> developer_compiler_directories();  // Where Hardhat and Foundry keep this user's compilers.

// Compiles standard JSON in a sandbox. Source errors are part of the output.
// Errors: not_supported, execution_failed, timeout, io.
Result<Json> run_compiler(const Compiler& compiler, const Json& input, const std::stop_token& stop);

}  // namespace hanse::console
