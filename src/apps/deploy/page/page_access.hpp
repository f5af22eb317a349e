// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides who may use the deployment page. Loopback is not enough, because every local user and every web site in the
// operator's browser can reach it. The printed link contains a token that can be exchanged once for a session. The
// session travels in the Authorization field; a cookie would also be sent to other users' servers on other ports.
#pragma once

#include <atomic>

#include "base/result.hpp"
#include "net/http/http_message.hpp"

namespace hanse::deploy::page {

// Rejects a request that names another host (DNS rebinding) or that comes from another origin. Any port is accepted in
// the Host field, so that the page works through an ssh tunnel. Errors: refused.
Result<void> check_same_origin(const net::HttpRequest& request);

// All functions are thread-safe.
class PageAccess {
 public:
  PageAccess();

  const std::string& link_token() const { return link_token_; }
  // Returns the session token. Errors: refused (the token is wrong, or has been used).
  Result<std::string> open_session(std::string_view link_token);
  bool is_session(std::string_view token) const;

 private:
  const std::string link_token_, session_token_;
  std::atomic<bool> is_link_used_ = false;
};

}  // namespace hanse::deploy::page
