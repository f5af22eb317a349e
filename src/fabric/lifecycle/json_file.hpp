// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The JSON files that people write for a chaincode, read as Fabric's tools read them.
#pragma once
#include "base/result.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {

// In any encoding that decode_text() knows. Errors begin with `name`: bad_encoding, with line and column.
Result<Json> parse_json_file(std::string_view saved, std::string_view name);

// As in Go, the name may be in any case, and a member that is null is absent.
const Json* member_of(const Json& object, std::string_view name);

}  // namespace hanse::fabric
