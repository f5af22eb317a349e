// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse {

// Loads a device vendor's library for the life of the process, and returns its handle for dlsym(). Errors: io.
Result<void*> load_vendor_library(const std::string& path);

}  // namespace hanse
