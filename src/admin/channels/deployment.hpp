// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Deploys and runs chaincode on the peers in a directory, and sets up the channel of `hanse dev --fabric`.
#pragma once
#include "admin/channels/channel_setup.hpp"
#include "admin/channels/organisations.hpp"
#include "base/notify.hpp"

namespace hanse::fabric {

struct Deployment {
  std::string folder, source;
  ChaincodePlan plan;
  std::vector<std::string> signers = {};  // As for LocalNetwork::open().
};

// Installs, approves and commits the package in the file `source`, or the built-in one if `source` is "sample".
Result<DefinitionArgs> deploy_chaincode(const Deployment& options);

// Builds and defines the chaincode in the directory `source`, and runs one process per peer until a stop signal
// arrives. Fails if a process exits. The calling process must have no other thread, because that could receive the
// signal.
Result<void> run_chaincode(Deployment options, const Notify& report);

// Creates the organisations and the default channel of a development chain unless they exist. Call it before the start.
Result<void> prepare_development(const std::string& home, const NetworkPlan& plan);

// Deploys the sample as "basic" on the default channel unless that name is defined. Returns the channel's
// configuration.
Result<ConfigPtr> deploy_sample(LocalNetwork& network);

}  // namespace hanse::fabric
