// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypts secrets for the holder of a P-256 key, as CMS AuthEnvelopedData (RFC 5083) with ECDH and AES-256-GCM. The
// recipient is named by a self-signed certificate, whose dates do not matter.
//
// The operator's recovery key is such a recipient. Nodes have only its certificate, so a node can put its keys into a
// backup, but cannot read the keys in any backup.
#pragma once

#include "crypto/x509/x509.hpp"

namespace hanse {

inline constexpr const char* kRecoveryKeyFile = "recovery.key";               // The key, followed by its certificate.
inline constexpr const char* kRecoveryCertificateFile = "conf/recovery.crt";  // In a node's directory.
inline constexpr const char* kRecoveryCertificateInBackup = "recovery.crt";

Result<x509::Identity> create_recipient(std::string_view name);
// Returns the envelope in base64. Errors: bad_certificate.
Result<std::string> seal_envelope(std::string_view secret, std::string_view certificate);
// `key` is PEM. Errors: bad_key (the envelope is damaged or for another recipient), bad_encoding.
Result<std::string> open_envelope(std::string_view envelope, std::string_view key);

// Returns the content of a new recovery key's file.
Result<std::string> create_recovery_key();
// Returns the public half of that content. Errors: bad_key.
Result<std::string> recovery_certificate_in(std::string_view key_file);

}  // namespace hanse
