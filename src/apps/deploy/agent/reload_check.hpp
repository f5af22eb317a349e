// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out whether a running node or service uses the settings, certificates and policy in its directory. A process
// that rejects a reloaded file keeps its old one and stays ready, so the health checks do not show this.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::deploy {

// Returns a text that changes with each reload. It is empty if the process does not publish its settings.
std::string reload_mark(const std::string& directory);

// Gives the process `timeout` to finish its reload. `earlier_mark` is from before that reload, or empty. The error says
// what is not in force, and why.
Result<void> check_files_in_force(const std::string& directory, std::chrono::seconds timeout,
                                  const std::string& earlier_mark = {});

// Checks the one file that a node starts without if it is invalid: the console's sign-in settings.
Result<void> check_optional_files(const std::string& directory);

// Returns the keys of config.ini whose values the running process does not use. Call it through run_as_owner().
std::vector<std::string> find_unapplied_keys(const std::string& directory);

}  // namespace hanse::deploy
