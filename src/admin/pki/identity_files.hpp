// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The TLS identities in a chain's or an organisation's directory: the CA in ca/, a client in sdk/ and each node in
// node<i>/conf/.
#pragma once

#include <optional>
#include <string>

#include "crypto/x509/x509.hpp"
#include "node/journal/folder_writer.hpp"

namespace hanse::admin {

constexpr std::int64_t kCertificateDays = 3650;
constexpr const char* kClientAuthority = "conf/clients-ca.crt";  // Used if clients have different CAs than nodes.

// Creates a CA and writes ca/ and sdk/.
Result<x509::Identity> write_authority(node::FolderWriter& writer, std::string_view name, x509::Validity validity,
                                       Suite suite, x509::KeyType type = x509::KeyType::p256);
// Errors: io, which says who can issue certificates instead.
Result<x509::Identity> load_authority(const std::string& folder);

// Writes conf/ below the directory `node`, which may be an empty string. `trusted` lists the CAs that the node accepts.
Result<void> write_node_identity(node::FolderWriter& writer, const std::string& node, const x509::Identity& authority,
                                 std::string_view name, std::string_view trusted, x509::Validity validity);

// Returns the path below ca/ at which the CA keeps its copy of the certificate, if the certificate has a usable name.
std::optional<std::string> issued_file_name(std::string_view certificate);
// Copies the certificate of a new node into `folder`/ca, so that the CA can revoke the node after it has moved to its
// machine. Errors: io.
Result<void> record_node_certificate(const std::string& folder, const std::string& node_folder);

}  // namespace hanse::admin
