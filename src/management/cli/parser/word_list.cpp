// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/parser/word_list.hpp"

#include <CLI/CLI.hpp>

namespace hanse::cli {

// Words in brackets are left whole only without extra arguments, and then a positional takes its least number of words.
// So that is the largest there is, and TakeAll keeps CLI11 from asking for so many.
void add_word_list(CLI::App& app, const std::string& name, std::vector<std::string>& words,
                   const std::string& description) {
  app.add_option(name, words, description)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)
      ->expected(CLI::detail::expected_max_vector_size - 1, CLI::detail::expected_max_vector_size)
      ->allow_extra_args(false);
}

}  // namespace hanse::cli
