// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads the test vectors that independent implementations produced (tests/privacy/README.md).
#pragma once

#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "base/check.hpp"
#include "testing/source_dir.hpp"

namespace hanse::privacy {

struct KeptCase {
  std::string answer;  // "no", "yes", or a value
  std::vector<std::string> arguments;
};

// Returns the vectors of one kind. The first is always a valid case.
inline std::vector<KeptCase> kept_cases(std::string_view kind) {
  std::ifstream file(std::string(kSourceDir) + "/tests/privacy/vectors/cases.txt");
  std::vector<KeptCase> cases;
  for (std::string line, word; std::getline(file, line);) {
    std::istringstream words(line);
    if (words >> word; word != kind) continue;
    words >> cases.emplace_back().answer;
    while (words >> word) cases.back().arguments.push_back(word);
  }
  CHECK(!cases.empty() && cases.front().answer != "no");
  return cases;
}

}  // namespace hanse::privacy
