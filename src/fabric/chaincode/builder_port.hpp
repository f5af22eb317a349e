// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The port on which chaincode that an external builder started registers. Builders expect to be given the real package
// id, which is no secret, so a client certificate identifies the chaincode, as in Fabric. The certificates come from a
// CA that exists only in this object, and are useless after a restart.
#pragma once
#include "crypto/x509/x509.hpp"
#include "fabric/chaincode/builder_settings.hpp"
#include "fabric/transport/transport.hpp"

namespace hanse::fabric {

struct RunCredentials {
  std::string chaincode_json;  // The input of bin/run. It contains a private key.
  Hash certificate_hash;
};

class BuilderPort {
 public:
  // Errors: those of GrpcServer::start(), and bad_certificate if the advertised host is invalid.
  static Result<BuilderPort> open(net::IoLoop& loop, const BuilderSettings& settings, net::GrpcMethods methods);

  // Issues a client certificate for one start of a chaincode.
  Result<RunCredentials> issue(const std::string& package_id, const std::string& msp_id) const;
  std::uint16_t port() const { return server_->port(); }

 private:
  x509::Identity ca_;
  std::string address_;
  std::unique_ptr<net::GrpcServer> server_;
};

}  // namespace hanse::fabric
