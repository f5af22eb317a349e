// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Contracts that tools look for at fixed addresses. A developer's chain begins with them.
#pragma once

#include <vector>

#include "protocol/ports/node_port.hpp"

namespace hanse::node {

std::vector<port::AccountOverride> known_contracts();

}  // namespace hanse::node
