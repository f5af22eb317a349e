// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys a contract file of any kind, and records its name and ABI.
#pragma once

#include "client/projects/compilation.hpp"
#include "client/requests/contract_calls.hpp"

namespace hanse::projects {

struct DeploymentOptions {
  CompilerOptions compiler;
  std::string name;  // For a Solidity file, the default is the contract's name.
  std::string console_url, console_token_file;
};

struct Deployment {
  client::Outcome outcome;
  std::string name;  // empty if none was saved
};

// Compiles a Solidity file for the group's suite first. Once the contract is deployed, a failure to record it is only
// reported through `notify`. Errors: those of compilation.hpp and contract_deploy().
Result<Deployment> deploy_contract(client::ContractRequest request, DeploymentOptions options, const Notify& notify);

}  // namespace hanse::projects
