// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds out whether a running node or service uses the certificates and the access policy in its directory. A process
// that rejects a reloaded file keeps its old one and stays ready, so the health checks do not show this.
#pragma once

#include <chrono>
#include <string>

#include "base/result.hpp"

namespace hanse::deploy {

// Gives the process `timeout` to finish its reload. The error says what is not in force, and why.
Result<void> check_files_in_force(const std::string& directory, std::chrono::seconds timeout);

}  // namespace hanse::deploy
