// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The keys and certificates that fabric.ini names, read and checked as a node needs them to start.
#pragma once
#include "fabric/service/settings.hpp"

namespace hanse::fabric {

struct Credentials {
  Msp msp;
  Signer signer;
  TlsIdentity tls;
  std::shared_ptr<const net::TlsContext> server_tls;  // Shared with the server.
  std::string client_cas;  // The PEM CAs that client_auth trusts besides the channels'. Empty if it is off.
  std::vector<std::string> warnings = {};  // One for each part of the MSP directory that was skipped.
};

struct OrdererCredentials : Credentials {
  Signer by_tls;
  std::shared_ptr<const net::TlsContext> admin_tls;  // Shared with the server.
};

// Reads and checks the files of a role. Errors name the file: io, bad_encoding, bad_config, bad_certificate, bad_key.
Result<Credentials> read_credentials(const RoleSettings& role);
Result<OrdererCredentials> read_orderer_credentials(const Settings& settings);

struct CertificateValidity {
  std::string file;
  std::int64_t from_s = 0, until_s = 0;
  bool is_own = false;  // False for a CA certificate.
};

// Returns the validity periods of the node's certificates and their CAs. Skips files that cannot be read.
std::vector<CertificateValidity> certificate_validities(const Settings& settings);

}  // namespace hanse::fabric
