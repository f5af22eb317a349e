// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ca.ini, the configuration of a CA (docs/operate/fabric-ca.md), and the names of the other files in its directory.
#pragma once

#include "fabric/ca/records.hpp"
#include "fabric/ca/rejections.hpp"

namespace hanse::fabric::ca {

inline constexpr const char* kSettingsFile = "ca.ini";
inline constexpr const char* kCertificateFile = "ca-cert.pem";
inline constexpr const char* kChainFile = "ca-chain.pem";  // Only an intermediate CA has it.
inline constexpr const char* kKeyFile = "ca-key.pem";
inline constexpr const char* kDatabaseFile = "ca.db";
inline constexpr const char* kRevocationFile = "crl.pem";  // It exists from the first revocation on.
// A link with this name in a node's directory lets the node follow the CA's revocations, and its console administer it.
inline constexpr const char* kLinkInNode = "fabric-ca";

// Paths are relative to `folder`.
struct Settings {
  std::string folder;

  // [ca]
  std::string name;
  std::string key = kKeyFile;  // a file or a pkcs11: URI

  // [server]
  std::string listen_host = "127.0.0.1";
  std::int64_t port = 7054;
  bool has_tls = true;
  std::vector<std::string> hosts = {"localhost", "127.0.0.1"};  // for the certificate that the CA issues to itself
  std::string tls_cert, tls_key, client_ca;
  std::int64_t list_max = 20'000;

  // [registry]
  std::int64_t max_enrollments = kUnlimited, password_attempts = 10, password_cost = 10;
  bool allows_identity_removal = false, allows_affiliation_removal = false, reenrolls_expired = false;

  // [validity]
  std::int64_t enrollment_hours = 8760, tls_hours = 8760, ca_hours = 43'800, crl_hours = 24;

  // [pseudonyms]
  std::int64_t pseudonyms_max = 0;  // unexpired ones per identity
  std::int64_t pseudonym_period_hours = 24;
  std::vector<std::string> pseudonym_attributes;
  std::string auditor_key;
  bool revokes_expired_pseudonyms = false;

  std::string path(const std::string& file) const;
  bool operator==(const Settings&) const = default;
};

// Errors name the file, line and key: io, bad_encoding, bad_config.
Result<Settings> load_settings(const std::string& folder);
Result<Settings> parse_settings(std::string_view saved, const std::string& folder);

// Returns a ca.ini that lists every key.
std::string format_settings(Settings settings);

}  // namespace hanse::fabric::ca
