// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access policy that `hanse client init` writes.
#pragma once

#include <string>

namespace hanse::admin {

// With `only_logs`, denials are recorded but the requests are served.
std::string starter_policy(bool only_logs);

}  // namespace hanse::admin
