// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What people are shown of a node's channels: the methods behind the console's pages.
#pragma once
#include "fabric/service/problems.hpp"
#include "management/console/methods.hpp"

namespace hanse::fabric {

std::vector<console::Method> methods_for(const Roles& roles);

}  // namespace hanse::fabric
