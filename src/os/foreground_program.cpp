// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/foreground_program.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "os/private_files.hpp"

namespace hanse {

Result<void> ForegroundProgram::start(const std::vector<std::string>& argv,
                                      const std::map<std::string, std::string>& variables) {
  std::vector<std::string> environment;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string variable = *entry;
    if (!variables.contains(variable.substr(0, variable.find('=')))) environment.push_back(variable);
  }
  for (const auto& [name, value] : variables)
    if (!value.empty()) environment.push_back(fmt::format("{}={}", name, value));
  const SharedFiles shared;  // The program is the user's own, so it gets the user's umask.
  const auto child = spawn_process({.argv = argv, .environment = std::move(environment)});
  if (!child) return fail(child.error(), "cannot run {}: {}", argv.front(), child.error().text);
  child_ = *child;
  return {};
}

bool ForegroundProgram::poll_exit() {
  if (child_ != 0 && !status_) status_ = wait_for_exit(child_, std::chrono::seconds(0));
  return status_.has_value();
}

int ForegroundProgram::finish() {
  constexpr int kSignalBase = 128;
  if (child_ == 0) return 0;
  if (!poll_exit()) {
    signal_process_tree(child_, SIGTERM);
    status_ = wait_for_exit(child_, std::chrono::seconds(10));
  }
  if (!status_) {
    signal_process_tree(child_, SIGKILL);
    status_ = kill_and_reap(child_);
  }
  return WIFSIGNALED(*status_) ? kSignalBase + WTERMSIG(*status_) : WEXITSTATUS(*status_);
}

}  // namespace hanse
