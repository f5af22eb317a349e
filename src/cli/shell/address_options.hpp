// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Addresses on the command line: names in place of them, and checksums when they are printed.
#pragma once

#include "cli/parser/typed_command.hpp"
#include "cli/shell/profile_options.hpp"

namespace hanse::cli {

// Replaces account and contract names in the options that expect addresses, and prints a note for each. It leaves
// other words for the command to reject. Errors: those of AddressBook::resolve() and find_local_group().
Result<Argv> replace_address_names(const TypedCommand& command, Argv argv);

// Adds EIP-55 checksums to the addresses in a command's text output, if that output is a table or prose. Output that
// scripts also read gets them only on a terminal. Data, such as a table's rows or a contract's text, is never changed.
std::string add_checksums(const std::string& path, const Argv& argv, std::string text, bool is_terminal);

}  // namespace hanse::cli
