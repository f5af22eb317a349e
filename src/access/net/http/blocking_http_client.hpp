// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A blocking HTTP/1.1 client with one persistent connection, optionally over mutual TLS or an SM protocol. It has no
// thread of its own, and is not thread-safe.
#pragma once

#include <chrono>

#include "access/net/address.hpp"
#include "access/net/http/http_parse.hpp"
#include "access/net/tls/tls.hpp"

namespace hanse::net {

class BlockingHttpClient {
 public:
  // Without `tls`, the connection is plain.
  BlockingHttpClient(HttpUrl url, std::shared_ptr<const TlsContext> tls, HttpLimits limits);
  ~BlockingHttpClient();

  // Posts JSON. The request must be idempotent: it is sent again if a reused connection turns out to be closed.
  // Errors: unreachable, timeout, bad_frame, and those of TlsEngine. Their texts do not name the server.
  Result<HttpResponse> post(std::string_view body, std::chrono::milliseconds timeout);

 private:
  class Connection;
  Result<HttpResponse> send(std::string_view request, std::chrono::steady_clock::time_point deadline);

  const HttpUrl url_;
  const std::shared_ptr<const TlsContext> tls_;  // shared with the connection's engine
  const HttpLimits limits_;
  std::unique_ptr<Connection> connection_;
};

}  // namespace hanse::net
