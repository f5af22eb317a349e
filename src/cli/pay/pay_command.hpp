// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "cli/command.hpp"

namespace hanse::cli {

void add_pay(Commands& commands);

}  // namespace hanse::cli
