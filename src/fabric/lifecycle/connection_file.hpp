// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// connection.json, which tells a peer how to reach a chaincode that runs as a service.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/result.hpp"

namespace hanse::fabric {

inline constexpr std::int64_t kDefaultDialTimeoutMs = 3'000;

struct ServiceAddress {
  std::string address, domain, root_cert, client_cert, client_key;
  bool needs_tls = false, needs_client_auth = false;
  std::optional<std::int64_t> dial_timeout_ms = kDefaultDialTimeoutMs;  // Not set if the file's value is invalid.
};

// Parses the file, substituting `variables` for {{.name}}. Installed packages are parsed at every start, so further
// rules belong in check_connection(). Errors: bad_request.
Result<ServiceAddress> parse_connection(std::string_view saved,
                                        const std::map<std::string, std::string>& variables = {});

// Applies the rules that a package must satisfy to be installed. Errors: bad_request.
Result<void> check_connection(const ServiceAddress& service);

}  // namespace hanse::fabric
