// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a `hanse` command on the directories of a deployment's processes, and combines the outcomes.
#pragma once

#include <span>

#include "apps/deploy/file/deployment.hpp"
#include "apps/deploy/remote/host_command.hpp"
#include "base/verdict.hpp"

namespace hanse::deploy {

struct ProcessOutput {
  std::string process, host;
  Result<CommandOutput> result;  // An error means that the command's outcome is unknown.
};

// Sends each request to the host of its process, which must be in the deployment. Only those hosts are contacted, in
// parallel. Returns the outputs in the order of the requests. Errors: those of Fleet::connect().
Result<std::vector<ProcessOutput>> run_on_hosts(Deployment deployment, std::span<const CommandRequest> requests);

// The verdict passes only if there is an output, and every command ran and exited with status 0.
Verdict verdict_of(std::span<const ProcessOutput> outputs);

std::string json_of(std::span<const ProcessOutput> outputs);

}  // namespace hanse::deploy
