// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates the directory of a CA, either new or from a Fabric CA server's. The directory must be absent or empty, and
// appears only when it is complete.
#pragma once

#include "crypto/x509/x509.hpp"
#include "fabric/ca/fabric_ca_files.hpp"

namespace hanse::fabric::ca {

// The CA from which an intermediate CA enrols.
struct Parent {
  std::string url;
  std::string name;     // Needed only if the server has several CAs.
  std::string ca_file;  // Verifies the server's TLS certificate. If empty, the system's CAs do.
  std::string id, password;
};

struct NewAuthority {
  Settings settings;  // A key in a token is generated unless it exists.
  std::string organisation = {};
  std::string admin_id = "admin", admin_password = {};
  std::vector<std::string> affiliations = {};
  Parent parent = {};                           // Without a URL, the CA is a root.
  std::optional<x509::Identity> existing = {};  // If set, the CA uses this certificate and key.
  bool is_durable = true;
};

// Errors: io, bad_config, those of the token, and unreachable or refused for the parent.
Result<void> create_authority(const NewAuthority& plan);

// Empty members keep what the configuration file says.
struct ImportOptions {
  std::string source, folder;
  std::optional<std::string> name;
  std::optional<std::uint32_t> port;
  std::string listen_host;
  std::vector<std::string> hosts;
  std::string certificate_file, chain_file;
  std::string key;  // a file or a pkcs11: URI
  bool is_plain = false;
};

struct ImportedAuthority {
  Settings settings;
  ImportCounts counts;
  std::vector<std::string> warnings;
};

// Errors: io, bad_config, bad_key, corrupt, not_supported.
Result<ImportedAuthority> import_authority(const ImportOptions& options);

}  // namespace hanse::fabric::ca
