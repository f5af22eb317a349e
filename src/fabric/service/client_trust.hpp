// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CAs that a port with client_auth trusts. As in Fabric, they include the TLS CAs of all organisations on the
// role's channels, so they change with each join and configuration update. Use it only on the loop.
#pragma once
#include "fabric/service/credentials.hpp"

namespace hanse::fabric {

class ClientTrust {
 public:
  ClientTrust(const Credentials& own, Log log) : tls_(own.tls), own_cas_(own.client_cas), log_(std::move(log)) {}

  // Makes new connections trust the CAs of `configs`, ignoring null entries. Cheap if they have not changed.
  void update(net::GrpcServer& server, std::vector<ConfigPtr> configs);

 private:
  const TlsIdentity tls_;
  const std::string own_cas_;
  const Log log_;
  std::vector<ConfigPtr> configs_;
};

}  // namespace hanse::fabric
