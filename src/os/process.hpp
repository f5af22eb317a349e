// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Another program, run to its end without a shell. What it reads and writes is in memory, so a full disk does not keep
// anybody from being told of it.
#pragma once

#include <chrono>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::console {

struct Program {
  std::vector<std::string> words;  // the first is looked for in PATH
  std::string input;
  std::string secret_input;  // to be read from /dev/fd/3: other users of the machine can see `words`
  std::chrono::seconds time_max{60};
};

struct ProgramEnd {
  bool succeeded = false;
  std::string output, errors;  // the first MiB of each
};

// Errors: not_found (no such program), io, timeout (it was killed, also for `stop`).
Result<ProgramEnd> run_program(const Program& program, const std::stop_token& stop);

}  // namespace hanse::console
