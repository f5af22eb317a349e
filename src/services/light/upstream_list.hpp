// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the list of upstream nodes. They usually belong to different organisations, so each has its own credentials.
#pragma once

#include <span>
#include <vector>

#include "net/client/server_url.hpp"

namespace hanse::light {

// Pairs URLs from the command line with the options, completed from `defaults`. TLS settings apply to every https URL.
// Errors: bad_request, if one token would go to several nodes.
Result<std::vector<net::ServerUrl>> upstreams_from_options(std::span<const std::string> urls,
                                                           const net::ClientCredentials& options,
                                                           const net::ClientCredentials& defaults);

// Reads a file with one [upstream NAME] section per node, in order of preference. Errors: io, bad_config.
Result<std::vector<net::ServerUrl>> load_upstreams(const std::string& path);

}  // namespace hanse::light
