// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who asks, as far as the request alone tells.
#pragma once

#include "access/net/http/http_message.hpp"
#include "node/folder/console_config.hpp"

namespace hanse::console {

using Role = node::ConsoleRole;

struct Visitor {
  std::string name;  // empty: nobody has logged in
  Role role = Role::none;
  std::string address;  // of its machine
  std::string token;
};

std::string address_of(const net::HttpRequest& request);  // without its port

// Whether passwords and tokens are safe on its way: it came with TLS, or from this machine.
bool is_private(const net::HttpRequest& request, const std::string& listen_host);

bool is_cross_site(const net::HttpRequest& request);  // a browser says that another site's page caused it

// Whether a user of this machine made it. Not so where a proxy says that it forwards it, where another site's page
// caused it, or where a name of somebody else's was pointed at this machine.
bool is_local(const net::HttpRequest& request);

}  // namespace hanse::console
