// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is wrong with a command line that the parser refused, for the person who typed it: the wrong word, and what to
// write in its place.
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
