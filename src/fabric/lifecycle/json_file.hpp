// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the hand-written JSON files of a chaincode as Fabric's tools do.
#pragma once
#include "base/result.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {

// Accepts every encoding that decode_text() does. Fails with bad_encoding, naming the file, line and column.
Result<Json> parse_json_file(std::string_view saved, std::string_view name);

// Finds a member case-insensitively, as Go does. Returns null if the member is absent or JSON null.
const Json* member_of(const Json& object, std::string_view name);

// Returns a string member, or "" if the member is absent or has another type.
std::string text_member(const Json& object, std::string_view name);

// Like parse_json_file(), but requires an object and fails with bad_request in Fabric's wording.
Result<Json> parse_object_file(std::string_view saved, std::string_view name);

}  // namespace hanse::fabric
