// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <unistd.h>

#include <iostream>

#include "cli/command.hpp"

namespace hanse::cli {

// Shows the details and asks. Returns true without asking if standard input is not a terminal.
inline bool confirm(const char* question, const std::string& details = "") {
  if (::isatty(STDIN_FILENO) == 0) return true;
  if (!details.empty()) print_notice(details);
  fmt::print(stderr, "{} [y/N] ", question);
  std::string line;
  std::getline(std::cin, line);
  return line.starts_with('y') || line.starts_with('Y');
}

}  // namespace hanse::cli
