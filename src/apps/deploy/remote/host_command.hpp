// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The agent's side of running a `hanse` command on a process's directory.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

constexpr unsigned kCommandSecondsMax = 7 * 86'400;  // A command may read the whole ledger.

struct CommandOutput {
  int status = -1;  // the exit status, which may be kIncompleteStatus
  std::string output, errors;
};

// Runs the binary of the process's own release, as the owner of the process's directory. No shell sees the arguments.
// The command is killed if the connection ends.
struct CommandRequest {
  static constexpr std::string_view kName = "command";
  using Response = CommandOutput;
  std::string process;
  std::vector<std::string> arguments;
  std::size_t directory_index = 0;  // This argument is replaced with the process's directory.
  std::string output_directory;     // If it is set and missing, it is created for that owner.
};

// Errors: not_found (the process is not installed), bad_request, io, too_large.
Result<CommandOutput> run_host_command(const HostLayout& layout, const CommandRequest& request);

}  // namespace hanse::deploy
