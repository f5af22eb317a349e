// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Contracts that tools expect at fixed addresses. They are predeployed on a development chain.
#pragma once

#include <vector>

#include "protocol/ports/node_port.hpp"

namespace hanse::node {

std::vector<port::AccountOverride> known_contracts();

}  // namespace hanse::node
