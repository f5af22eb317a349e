// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <algorithm>
#include <cctype>
#include <string>

namespace hanse {

// Returns the word as a POSIX shell must read it, for commands that a message asks people to run.
inline std::string quote_for_shell(const std::string& word) {
  const auto is_plain = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("-_./:=,@+").contains(c);
  };
  if (!word.empty() && std::ranges::all_of(word, is_plain)) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + "'";
}

}  // namespace hanse
