// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns a parse error into a message that names the wrong argument and suggests a correction.
#pragma once

#include <string>

namespace CLI {
class App;
class ParseError;
}  // namespace CLI

namespace hanse::cli {

struct UsageError {
  std::string command;  // "hanse chain new", as much of it as was found
  std::string text;
};

// `root` has just thrown `problem`.
UsageError usage_error(const CLI::App& root, const CLI::ParseError& problem);

// Trims whitespace from the option values of all commands, and rejects invalid values before a command runs.
//
// Call this after declaring all options and before parsing.
void check_values(CLI::App& app);

}  // namespace hanse::cli
