// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_audit(Commands& commands);  // verify, search

}  // namespace hanse::cli
