// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A server that is ready to be dialled: its address, its TLS context and the credential to send. Thread-safe.
//
// The server's certificate must contain the URL's host or the configured server name. The one exception is an SDK
// directory. Node certificates contain no host, so there the server must present a node certificate from the
// directory's CA instead. That admits every node of the CA. It is safe for a client certificate, which a server cannot
// reuse, but not for a token. So the name is checked whenever a token would leave this machine.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>

#include "net/client/server_url.hpp"

namespace hanse::net {

class TlsContext;

// Returns the name that the server's certificate must contain, or an empty string for the exception above.
std::string required_server_name(const SplitUrl& split, const ClientCredentials& credentials);

class Endpoint {
 public:
  // Checks the settings and reads their files, without connecting. The result is shared by the clients of one server.
  // Errors: bad_config, and those of reading the files.
  static Result<std::shared_ptr<const Endpoint>> open(const ServerUrl& server);

  const HttpUrl& url() const { return split_.url; }
  const std::string& name() const { return name_; }                      // The redacted URL.
  const std::shared_ptr<const TlsContext>& tls() const { return tls_; }  // Null for a plain URL.
  CredentialSource source() const { return credentials_.source; }
  bool has_secret() const { return credentials_.has_token() || split_.has_secret(); }

  // Returns the value of the Authorization field, or an empty string. A token file is read again once a second.
  std::string authorization() const;
  // Reads the token file now, and returns true if the token has changed. While the file is missing or invalid, as it
  // may be during its replacement, the last token stays in use.
  bool reload_token() const;
  // Replaces this client's secrets in a text that the server sent.
  std::string hide_secrets(std::string text) const;

 private:
  using Clock = std::chrono::steady_clock;
  Endpoint(const ServerUrl& server, SplitUrl split);
  bool reload_token_locked() const;

  const SplitUrl split_;
  const ClientCredentials credentials_;
  const std::string name_;
  std::shared_ptr<const TlsContext> tls_;  // Each connection's engine shares it.
  mutable std::mutex mutex_;
  mutable std::string token_;
  mutable Clock::time_point token_read_at_;
};

}  // namespace hanse::net
