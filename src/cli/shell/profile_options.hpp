// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies a connection profile to a command line by adding the options that the line lacks.
#pragma once

#include "cli/parser/command_table.hpp"
#include "client/shell/profile.hpp"

namespace hanse::cli {

using Argv = std::vector<std::string>;  // Without the program's name.

// Returns the command that `argv` begins with. That is the table's first entry if it begins with none.
const CommandEntry& find_command(const std::vector<CommandEntry>& table, const Argv& argv);
// Returns the value of a long option, given as `--name VALUE` or `--name=VALUE`.
std::optional<std::string> option_value(const Argv& argv, std::string_view name);

// Does nothing if the line has --rpc, so that a profile's credentials never go to another node.
Argv apply_profile(const CommandEntry& command, Argv argv, const shell::Profile& profile);

// Applies the profile of --profile or $HANSE_PROFILE, if the command takes one. Errors: bad_request (--profile together
// with --rpc), and those of load_profile().
Result<Argv> apply_named_profile(const CLI::App& root, Argv argv);

}  // namespace hanse::cli
