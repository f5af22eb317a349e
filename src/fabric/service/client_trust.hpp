// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The CAs that a port with client_auth trusts. As in Fabric, they include the TLS CAs of all organisations on the
// role's channels, so they change with each join and configuration update. Used on the loop only.
#pragma once
#include "fabric/service/credentials.hpp"

namespace hanse::fabric {

class ClientTrust {
 public:
  // `server` must outlive this object.
  ClientTrust(net::GrpcServer& server, const Credentials& own, Log log)
      : server_(server), tls_(own.tls), own_cas_(own.client_cas), log_(std::move(log)) {}

  // Makes new connections trust the CAs of `configs`, ignoring null entries. Cheap if they have not changed.
  void update(std::vector<ConfigPtr> configs);

 private:
  net::GrpcServer& server_;
  const TlsIdentity tls_;
  const std::string own_cas_;
  const Log log_;
  std::vector<ConfigPtr> configs_;
};

}  // namespace hanse::fabric
