// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One request to a key service, on a connection of its own, while the caller waits. Keys are read below the access
// layer and before its threads exist, and its client speaks no TLS.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::encryption {

struct HttpServer {
  bool has_tls = true;
  std::string host;  // without brackets
  std::uint16_t port = 0;
};

struct HttpAnswer {
  int status = 0;
  std::string body;
};

constexpr std::size_t kAnswerSizeMax = 64u << 10;

// What has come so far (RFC 9112). None: more is to come. Errors: bad_frame.
Result<std::optional<HttpAnswer>> parse_answer(std::string_view bytes, bool is_closed);

// Sends `request` as it is. Without `ca_file` the system's authorities count. Errors: unreachable, timeout (after ten
// seconds), bad_certificate, bad_frame, too_large.
Result<HttpAnswer> exchange(const HttpServer& server, const std::string& ca_file, std::string_view request);
// The same with the host's numeric addresses given. They are tried in order, each for its share of the time.
Result<HttpAnswer> exchange_at(const std::vector<std::string>& addresses, const HttpServer& server,
                               const std::string& ca_file, std::string_view request);

// Returns the file with the system's CAs in the Linux distribution that is installed at `root`.
std::optional<std::string> find_ca_bundle(const std::string& root);

}  // namespace hanse::encryption
