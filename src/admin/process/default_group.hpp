// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The group of a command that names none: group0, or group 1 on a chain that was created with --fisco2.
#pragma once

#include <string>
#include <vector>

#include "net/client/server_url.hpp"

namespace hanse::admin {

std::string default_group(const std::vector<std::string>& group_ids);
// Requests the groups from a FISCO BCOS port. Returns group0 if that fails, and the caller's own request reports why.
std::string query_default_group(const net::ServerUrl& native_url);

}  // namespace hanse::admin
