// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse new`, `hanse contract compile` and `hanse contract library`.
#pragma once

#include "cli/command.hpp"

namespace hanse::projects {
struct CompilerOptions;
}

namespace hanse::cli {

void add_new_project(Commands& commands);
void add_contract_compile(Commands& commands, Command& contract);
void add_contract_library(Commands& commands, Command& contract);
void add_compiler_options(Command& command, projects::CompilerOptions& options);

}  // namespace hanse::cli
