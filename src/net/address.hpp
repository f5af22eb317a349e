// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Addresses as people write them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse::net {

struct HostPort {
  std::string host;
  std::uint16_t port = 0;
};
// "127.0.0.1:30300", "node.example:30300", "[::1]:30300"; the host comes without brackets. Errors: bad_config.
Result<HostPort> parse_host_port(std::string_view text);
std::string to_text(const HostPort& address);  // which parse_host_port reads back

// Where a client of this machine reaches who listens there: a wildcard is no address to go to.
std::string reachable_host(const std::string& listen_host);

struct HttpUrl {
  std::string host;
  std::uint16_t port = 80;
  std::string target = "/";
  bool is_https = false;
};
Result<HttpUrl> parse_url(std::string_view text);  // "[http|https|ws|wss://]host[:port][/path]". Errors: bad_config.

}  // namespace hanse::net
