// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The contract module of Etherscan's API, as Hardhat and Foundry use it. Each action is translated to a method of
// /api/v1, so it has that method's role, validation and audit record.
#pragma once

#include <functional>
#include <optional>

#include "net/http/http_message.hpp"

namespace hanse::console {

// Returns the group of /groups/ID/api, an empty string for /api, and nothing for other paths.
std::optional<std::string> etherscan_group(std::string_view path);

using ApiCaller = std::function<net::HttpResponse(const net::HttpRequest&)>;
// Like Etherscan, it reports errors in the body, with HTTP status 200.
net::HttpResponse answer_etherscan(const net::HttpRequest& request, const std::string& group, const ApiCaller& api);

}  // namespace hanse::console
