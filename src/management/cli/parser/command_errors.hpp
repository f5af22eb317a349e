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

}  // namespace hanse::cli
