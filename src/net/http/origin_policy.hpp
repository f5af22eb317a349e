// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Which web pages may call an HTTP port. A browser sends requests to any address that a page names, so a port on
// loopback is not private by itself. The Origin field identifies a foreign page. The Host field exposes DNS rebinding,
// where a page's own host name resolves to this server.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "net/http/http_message.hpp"

namespace hanse::net {

// A list that is not set counts as empty. Patterns ignore case and may contain one `*`, which matches any text.
struct OriginPolicy {
  std::optional<std::vector<std::string>> origins;  // such as https://app.example.com
  std::optional<std::vector<std::string>> hosts;    // IP addresses and localhost are always allowed

  // Allows no web page, and no host name but localhost.
  static OriginPolicy local_only();
};

bool is_origin_pattern(const std::string& text);
bool is_host_pattern(const std::string& text);

// Checks an HTTP request or a WebSocket handshake. Errors: refused, which names the origin or host.
Result<void> check_request(const OriginPolicy& policy, const HttpRequest& request);

// Returns the CORS fields that let a page of this origin read a response, or nothing if the policy does not list it.
std::vector<HttpField> cors_fields(const OriginPolicy& policy, std::string_view origin);

}  // namespace hanse::net
