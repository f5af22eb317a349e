// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console's methods for Fabric channels.
#pragma once
#include "fabric/service/service.hpp"
#include "server/console/methods.hpp"

namespace hanse::fabric {

// The methods refer to the service, so the console must stop first.
std::vector<console::Method> console_methods(const Service& service);

}  // namespace hanse::fabric
