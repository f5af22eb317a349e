// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a file may name a vendor's library, which this process would then load and run.
#pragma once

#include <optional>

#include "base/result.hpp"

namespace hanse {

// Returns a `refused` error if another user could have changed the file. key_file.cpp defines this function.
std::optional<Error> reason_to_distrust(const std::string& path);

}  // namespace hanse
