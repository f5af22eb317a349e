// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The RPC and gateway services in front of a site's nodes. Neither has a database or a node key. Each starts without
// its nodes, dials them, and reports missing ones at /readyz. The caller handles signals and waits for shutdown.
#pragma once

#include "access/site/config.hpp"
#include "net/tls/tls.hpp"

namespace hanse::site {

// The CAs and the revocation lists that a port has in force, as PEM.
using PortTrust = std::pair<std::string, std::string>;

inline PortTrust trust_of(const net::TlsContext& tls) {
  return {tls.files().authorities.text, tls.files().revocation_lists.text};
}

class Service {
 public:
  // Returns once the service listens and is linked to the nodes that responded immediately. Fails with bad_config,
  // bad_certificate or io (naming a port that is in use).
  static Result<std::unique_ptr<Service>> start(const ServiceConfig& config);
  virtual ~Service() = default;  // An RPC service first completes the requests that it has accepted.

  // Reloads the TLS files, and reopens the log file if it was rotated. An error is logged, and then only
  // new revocation lists apply.
  virtual void reload() = 0;
  // Makes an RPC service serve the groups in `config` in addition to its current ones.
  virtual void add_groups(const ServiceConfig& /*config*/) {}
  virtual std::vector<PortTrust> trust() { return {}; }  // Of its ports for clients or peers. Thread-safe.
};

}  // namespace hanse::site
