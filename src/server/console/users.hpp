// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Console users and their sessions. Passwords are stored as scrypt hashes and tokens as SHA-256 hashes. Sessions
// survive a node restart. Thread-safe.
#pragma once

#include "net/http/http_message.hpp"
#include "node/config/console_config.hpp"
#include "server/console/database.hpp"
#include "server/console/login_throttle.hpp"

namespace hanse::console {

using Role = node::ConsoleRole;

inline constexpr std::string_view kOwnerName = "(hanse console)";  // The command's name in the audit log.
bool imitates_owner(std::string_view user_name);

// Identifies the sender of a request, as far as the request alone allows.
struct Visitor {
  std::string name;  // Empty if not logged in.
  Role role = Role::none;
  std::string address;  // The client's IP address.
  std::string token;
  std::string external_name;  // The short name under which an identity provider knows the user.
  bool is_external = false;   // The user logged in through an identity provider.
  bool is_owner = false;      // The request has the token that `hanse console` reads from the node's directory.
};

bool is_loopback(const std::string& host);  // Accepts only numeric addresses.

std::string address_of(const net::HttpRequest& request);  // without its port

// Returns true if the connection is safe for passwords and tokens: it uses TLS or comes from this machine.
bool is_private(const net::HttpRequest& request, const std::string& listen_host);

bool is_cross_site(const net::HttpRequest& request);  // True if the browser attributes it to another site.

// Returns true if a user of this machine made the request. Returns false for requests with proxy forwarding headers,
// cross-site requests, and foreign host names (DNS rebinding).
bool is_local(const net::HttpRequest& request);

class Users {
 public:
  explicit Users(Database& database) : database_(database) {}

  // Without a password only the role changes. A new password ends the user's sessions. Errors: bad_request.
  Result<void> save(const std::string& name, Role role, const std::string& password);
  // Returns a session token. Errors: refused (identical for an unknown name and a wrong password), rate_limited.
  Result<std::string> log_in(const std::string& name, const std::string& password, const std::string& address,
                             TimeMs now_ms, TimeMs until_ms);
  Result<void> log_out(const std::string& token);
  // Returns the session's user name and role. The role is `none` if the token is unknown or expired.
  Result<Visitor> visitor_with(const std::string& token, TimeMs now_ms);

 private:
  Database& database_;
  std::mutex throttle_mutex_;
  LoginThrottle throttle_;
};

std::string stored_token(const std::string& token);  // Returns the hash under which a session is stored.

}  // namespace hanse::console
