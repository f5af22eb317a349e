// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Console users and their sessions. Passwords are stored as scrypt hashes and tokens as SHA-256 hashes. Sessions
// survive a node restart. Thread-safe.
#pragma once

#include "management/console/database.hpp"
#include "management/console/login_throttle.hpp"
#include "management/console/visitor.hpp"

namespace hanse::console {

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

std::string new_token();

}  // namespace hanse::console
