// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "management/cli/command.hpp"

namespace hanse::cli {

void add_key(Commands& commands);  // new, link, show, check

}  // namespace hanse::cli
