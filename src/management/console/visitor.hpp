// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Identifies the sender of a request, as far as the request alone allows.
#pragma once

#include "access/net/http/http_message.hpp"
#include "node/folder/console_config.hpp"

namespace hanse::console {

using Role = node::ConsoleRole;

struct Visitor {
  std::string name;  // Empty if not logged in.
  Role role = Role::none;
  std::string address;  // The client's IP address.
  std::string token;
};

std::string address_of(const net::HttpRequest& request);  // without its port

// Returns true if the connection is safe for passwords and tokens: it uses TLS or comes from this machine.
bool is_private(const net::HttpRequest& request, const std::string& listen_host);

bool is_cross_site(const net::HttpRequest& request);  // True if the browser attributes it to another site.

// Returns true if a user of this machine made the request. Returns false for requests with proxy forwarding headers,
// cross-site requests, and foreign host names (DNS rebinding).
bool is_local(const net::HttpRequest& request);

}  // namespace hanse::console
