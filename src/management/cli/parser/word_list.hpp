// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A positional that takes any number of words, each as it stands: CLI11 by itself takes either one of them, or splits
// those in brackets.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace hanse::cli {

// `words` outlives the parsing.
void add_word_list(CLI::App& app, const std::string& name, std::vector<std::string>& words,
                   const std::string& description);

}  // namespace hanse::cli
