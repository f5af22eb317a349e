// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <functional>
#include <string>

namespace hanse {

// Receives a warning or a progress line that cannot wait for the result. It is called on the caller's thread.
using Notify = std::function<void(const std::string& line)>;

}  // namespace hanse
