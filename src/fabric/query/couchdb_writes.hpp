// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The public writes that Fabric's peers reject if their state database is CouchDB.
#pragma once
#include <string_view>

#include "base/result.hpp"

namespace hanse::fabric {

// Fails with bad_request if the key is empty or starts with "_", or if the value is a JSON object with a field that
// starts with "_" or is named "~version".
Result<void> check_couchdb_write(std::string_view key, std::string_view value);

// Fails with bad_request if the key is empty or starts with "_". Fabric's peers cannot even read such a key.
Result<void> check_couchdb_key(std::string_view key);

// Checks the fields of a value as Go decodes it, which includes malformed text and deep nesting. Only endorsement may
// use this check, because peers must keep validating blocks alike.
Result<void> check_couchdb_fields(std::string_view value);

}  // namespace hanse::fabric
