// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "admin/process/node_client.hpp"

namespace hanse::admin {

// Returns the result of getSyncStatus from the native port at `url`. Errors: bad_encoding, and those of the request.
Result<nlohmann::json> query_sync_status(const net::ServerUrl& url, const std::string& group);

}  // namespace hanse::admin
