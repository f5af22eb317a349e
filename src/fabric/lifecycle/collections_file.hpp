// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Private collections in the file that `peer lifecycle chaincode --collections-config` takes.
#pragma once
#include "base/result.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

// Produces the same bytes as Fabric's `peer` command, because approvals match only if their bytes do. Error messages
// start with `name`. Errors: bad_encoding, bad_config.
Result<CollectionConfigs> parse_collections(std::string_view saved, std::string_view name);

}  // namespace hanse::fabric
