// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A child that shares this process's terminal, and that ends with its owner.
#pragma once

#include <map>

#include "os/process.hpp"

namespace hanse {

class ForegroundProgram {
 public:
  ForegroundProgram() = default;
  ForegroundProgram(const ForegroundProgram&) = delete;
  ForegroundProgram& operator=(const ForegroundProgram&) = delete;
  ~ForegroundProgram() { finish(); }

  // `variables` replace those of this process; an empty value removes a variable. Errors: not_found, io.
  Result<void> start(const std::vector<std::string>& argv, const std::map<std::string, std::string>& variables);

  // Reaps the program if it has ended, and returns whether it has.
  bool poll_exit();

  // Terminates a running program and its descendants. Returns the exit status as a shell reports it, or 0 if no program
  // was started.
  int finish();

 private:
  pid_t child_ = 0;
  std::optional<int> status_;
};

}  // namespace hanse
