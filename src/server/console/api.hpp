// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handles a request under /api/v1/: authenticates the user, checks the role and arguments, runs the handler and writes
// the audit trail. Errors have the same format as the CLI's: {"error": {"code", "text"}}.
#pragma once

#include "server/console/methods.hpp"

namespace hanse::console {

inline constexpr std::string_view kApiPath = "/api/v1/";

// A request that presents `owner_token` has the admin role. An empty `owner_token` disables this.
net::HttpResponse answer_api(const Services& services, const std::string& owner_token, const net::HttpRequest& request);

}  // namespace hanse::console
