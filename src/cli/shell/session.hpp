// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state of `hanse shell`. Each command runs as a child process, so Ctrl-C or a crash ends only that command.
#pragma once

#include "cli/shell/profile_options.hpp"

namespace hanse::cli {

class ShellSession {
 public:
  ShellSession(std::vector<CommandEntry> table, shell::Profile profile)
      : table_(std::move(table)), profile_(std::move(profile)) {}

  // Runs a line and returns its exit code. The command prints its own output and errors.
  Result<int> run_line(std::string_view line, bool wants_json);
  bool has_ended() const { return has_ended_; }
  std::string prompt() const;
  // Returns the words that may follow `before`. It does not contact the node.
  std::vector<std::string> complete(std::string_view before, std::string_view word) const;

 private:
  Argv expand_short_form(Argv argv) const;
  Result<void> use(const Argv& argv);
  std::vector<std::string> account_names() const;
  std::vector<std::string> function_names(const std::string& contract, bool are_read_only) const;

  const std::vector<CommandEntry> table_;
  shell::Profile profile_;
  bool has_ended_ = false;
};

}  // namespace hanse::cli
