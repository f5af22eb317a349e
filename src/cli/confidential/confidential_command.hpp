// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_confidential(Commands& commands);

}  // namespace hanse::cli
