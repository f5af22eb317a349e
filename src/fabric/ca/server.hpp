// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves an Authority over HTTP or HTTPS. One thread does the network I/O, one owns the Authority, and the others hash
// passwords, so that a burst of enrolments does not delay other requests. When too many requests wait for the Authority
// or for a hash, further ones get status 503.
#pragma once

#include <atomic>

#include "fabric/ca/authority.hpp"
#include "net/http/http_server.hpp"

namespace hanse::fabric::ca {

class Server {
 public:
  // Fails if the key cannot sign. Errors: those of Authority::open(), and io if the port is taken.
  static Result<std::unique_ptr<Server>> start(const Settings& settings, const Log& log);
  ~Server();

  // Returns the address for clients, with the first of the certificate's hosts.
  std::string url() const;

 private:
  struct Pending;

  explicit Server(Authority authority);
  void admit(net::HttpRequest request, net::HttpReply reply);
  void handle(Pending pending);

  Authority authority_;
  std::atomic<std::size_t> waiting_count_ = 0, hashing_count_ = 0;
  net::IoPool network_{1};
  net::IoLoop worker_;
  net::IoPool hashers_;
  std::unique_ptr<net::HttpServer> http_;
};

// Returns a text such as "expired on …" if the certificate is not valid now or expires within 30 days, and else "".
std::string describe_validity_problem(std::string_view pem, std::int64_t now_s);

}  // namespace hanse::fabric::ca
