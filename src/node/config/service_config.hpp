// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses the config.ini of an RPC, gateway or executor service, by the rules in node_config.hpp.
#pragma once

#include "access/site/config.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node {

// Reads folder/config.ini. Errors (io, bad_config) name file, line and key.
Result<site::ServiceConfig> load_service_config(const std::string& folder);
Result<site::ServiceConfig> parse_service_config(std::string_view text, const std::string& folder);
std::string to_text(site::ServiceConfig config);  // The inverse of parse_service_config().
ConfigValues config_values(site::ServiceConfig config);

std::string service_config_page();  // the last part of docs/reference/config.md

}  // namespace hanse::node
