// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans encryption at rest, and checks that a node's keys are where the file says. A new node gets both when its keys
// are created. Nothing here decrypts a node or replaces a key.
#pragma once

#include "apps/deploy/plan/process_files.hpp"

namespace hanse::deploy {

// Blocks each process whose keys or key service contradict the file.
void check_protection(const Context& context, Plan& plan);

// Makes the step encrypt the process's data, unless that has been done.
void plan_encryption(const Context& context, const Process& process, InstallRequest& install, FileChanges& changes);

// Returns a line for each way in which a new node's or standby's keys will be protected.
std::vector<std::string> describe_protection(const Process& process);

}  // namespace hanse::deploy
