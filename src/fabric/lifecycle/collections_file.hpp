// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Private collections in the file that `peer lifecycle chaincode --collections-config` takes.
#pragma once
#include "base/result.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

// Gives what `peer` makes of the same file, since approvals agree only if their bytes do. Errors begin with `name`:
// bad_encoding, bad_config.
Result<CollectionConfigs> parse_collections(std::string_view saved, std::string_view name);

}  // namespace hanse::fabric
