// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse storage`: status, verify, move, rebuild-journal and prune.
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_storage(Commands& commands);

}  // namespace hanse::cli
