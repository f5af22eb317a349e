// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's commands. The program's main joins them with the others.
#pragma once
#include "management/cli/command.hpp"
#include "management/cli/dev/dev.hpp"

namespace hanse::fabric {

void add_channel(cli::Commands& commands);    // new, join, update, list, prove
void add_chaincode(cli::Commands& commands);  // run, deploy, invoke, query
cli::DevExtension dev_extension();            // --fabric

}  // namespace hanse::fabric
