// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A command checks everything by default. `--skip NAME` narrows its question, so that the remaining checks can pass.
#pragma once

#include "cli/parser/options.hpp"

namespace hanse::cli {

// `skipped` must outlive the command.
inline Option* add_skip_option(Command& command, std::vector<std::string>& skipped,
                               const std::vector<std::string>& names) {
  return command.add_option("--skip", skipped, "checks to leave out of the verdict, separated by commas")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->one_of_ignoring_case(names);
}

}  // namespace hanse::cli
