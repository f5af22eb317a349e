// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Controls one process's unit through systemctl.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"

namespace hanse::deploy {

struct UnitStatus {
  bool is_active = false, is_starting = false;
  std::uint64_t crashes = 0;
  bool has_failed = false;  // It has exited, whether or not systemd will restart it.
  bool is_enabled = false;
  pid_t pid = 0;
  std::string invocation;  // It changes with every start.
};

// Every function fails with the errors of run_tool().
class Unit {
 public:
  Unit(const HostLayout& layout, const std::string& process);

  Result<UnitStatus> status() const;
  // Returns the content of the unit file, or an empty string if there is none.
  Result<std::string> text() const;
  // Writes the unit file and enables it. An empty text disables the unit and removes the file.
  Result<void> install(const std::string& text) const;
  // Enables the unit without a file of its own, which suits the template that a package has installed.
  Result<void> enable() const;
  Result<void> start() const;  // It does not wait for the process.
  Result<void> stop() const;
  Result<void> reload() const;
  // Returns the last lines that the process wrote to the journal, or an empty string.
  std::string journal_tail() const;

 private:
  Result<std::string> systemctl(std::vector<std::string> arguments) const;

  bool is_user_unit_;
  std::string name_, file_;
};

// Makes the login user's systemd instance run without a session. Errors: refused, which names the fix.
Result<void> enable_lingering();

}  // namespace hanse::deploy
