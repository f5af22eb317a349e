// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds and runs the Solidity compilers that are installed on this machine. Nothing is downloaded.
#pragma once

#include <nlohmann/json.hpp>
#include <stop_token>

#include "base/result.hpp"
#include "crypto/suite.hpp"

namespace hanse::solidity {

using Json = nlohmann::json;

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

struct CompilerLimits {
  std::stop_token stop;
  std::chrono::seconds timeout{60};
  std::size_t output_bytes = 16u << 20;
  // A server substitutes a parser that limits depth and size, because its clients influence the output.
  Result<Json> (*parse)(std::string_view) = [](std::string_view text) -> Result<Json> {
    return Json::parse(text, nullptr, false);
  };
};

// Compiles standard JSON in a sandbox. Source errors are part of the output.
// Errors: not_supported, execution_failed, timeout, io, bad_request (the compiler is for the other suite).
Result<Json> run_compiler(const Compiler& compiler, const Json& input, Suite suite, const CompilerLimits& limits);

}  // namespace hanse::solidity
