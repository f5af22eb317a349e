// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CA setting of a client of etcd or TiKV. A file enables TLS. Without one, the client reaches only loopback
// addresses, unless the operator has chosen kNoTls.
#pragma once

#include <string>
#include <string_view>

#include "net/client/server_url.hpp"

namespace hanse::net {

inline constexpr std::string_view kNoTls = "none";

inline bool uses_tls(std::string_view ca_file) { return !ca_file.empty() && ca_file != kNoTls; }

inline bool may_connect(const std::string& host, std::string_view ca_file) {
  return !ca_file.empty() || is_loopback_host(host);
}

}  // namespace hanse::net
