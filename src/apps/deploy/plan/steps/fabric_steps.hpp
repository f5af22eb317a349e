// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans Fabric's administrators, the public files in the organisation's directory, and the channels. The nodes' own
// files and certificates are planned like those of any process.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

void plan_fabric(const Context& context, Plan& plan);

}  // namespace hanse::deploy
