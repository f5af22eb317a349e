// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a trusted program on untrusted input. The program has limited time, memory and output, a lower priority, none
// of this process's environment, and no sockets. If the kernel has Landlock, it can also write no files, and can read
// only the system's programs and libraries and the listed paths.
#pragma once

#include "os/process.hpp"

namespace hanse {

struct SandboxedProgram {
  std::vector<std::string> argv;            // argv[0] is an absolute path.
  std::vector<std::string> readable_paths;  // Files or directories. Those that do not exist are ignored.
  std::string_view input;
  std::chrono::seconds timeout{60};
  std::size_t memory_bytes = std::size_t{2} << 30, output_bytes = 16u << 20;
};

bool can_restrict_files();

// Blocks until the program ends. Errors: io, not_supported (no seccomp), timeout (also because of `stop`).
Result<ProgramResult> run_sandboxed(const SandboxedProgram& program, const std::stop_token& stop);

}  // namespace hanse
