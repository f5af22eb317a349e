// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads what a Fabric CA server keeps on disk: its configuration file and its SQLite database.
#pragma once

#include "fabric/ca/registry.hpp"
#include "fabric/ca/settings.hpp"

namespace hanse::fabric::ca {

inline constexpr const char* kFabricConfigFile = "fabric-ca-server-config.yaml";

// Paths are relative to the server's home directory.
struct FabricConfig {
  Settings settings;
  std::string certificate_file, key_file, chain_file, keystore, database_file;
  std::string tls_certificate_file, tls_key_file;
  bool expects_tls_certificate = false;      // The file enables TLS or names a certificate.
  std::vector<std::string> client_ca_files;  // Set only if clients need a certificate.
  std::vector<std::string> warnings;         // One for each setting that Hanse does not take over.
};

// Errors: bad_encoding, bad_config, and not_supported for LDAP and other databases than SQLite.
Result<FabricConfig> parse_fabric_config(std::string_view saved);

struct ImportCounts {
  std::size_t identities = 0, affiliations = 0, certificates = 0;
  std::size_t foreign_certificates = 0;  // Those that the CA's key did not sign.
};

// Copies a consistent snapshot of the database into an empty registry. It does not change the source, and the server
// may be running. `authority` is the CA's PEM certificate. Errors: io, corrupt, bad_certificate.
Result<ImportCounts> import_fabric_database(const std::string& path, Registry& registry, std::string_view authority);

}  // namespace hanse::fabric::ca
