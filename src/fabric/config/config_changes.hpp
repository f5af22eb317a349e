// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Describes a change of a channel's configuration for the administrators who sign it. Nothing in the change is left
// out: whatever cannot be decoded is shown by its size and hash.
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

// Returns one printable entry per changed element, such as "changes /Channel/Orderer/BatchSize". An entry continues
// with a line that starts with "  - " for each old value, and with "  + " for each new one.
std::vector<std::string> describe_changes(const ConfigGroup& from, const ConfigGroup& to);

}  // namespace hanse::fabric
