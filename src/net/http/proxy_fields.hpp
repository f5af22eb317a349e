// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Detects requests that a reverse proxy forwarded, which must not count as local even if they arrive over loopback.
#pragma once

#include "net/http/http_message.hpp"

namespace hanse::net {

inline bool has_proxy_field(const HttpRequest& request) {
  for (const char* const name : {"Forwarded", "X-Forwarded-For", "X-Real-IP", "Via"})
    if (!request.field(name).empty()) return true;
  return false;
}

}  // namespace hanse::net
