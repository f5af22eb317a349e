// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The TLS identities that lie in the folder of a chain or of an organisation: an authority in ca/, what it issued to
// clients in sdk/ and to each node in node<i>/conf/.
#pragma once

#include <optional>
#include <string>

#include "crypto/x509/x509.hpp"
#include "management/admin/pki/folder_writer.hpp"

namespace hanse::admin {

constexpr std::int64_t kCertificateDays = 3650;
constexpr const char* kClientAuthority = "conf/clients-ca.crt";  // of a node that lets in other clients than nodes

// ca/ and sdk/, of a new authority.
Result<x509::Identity> write_authority(FolderWriter& writer, std::string_view name, x509::Validity validity,
                                       Suite suite);
// Errors: io, which says who can issue certificates instead.
Result<x509::Identity> load_authority(const std::string& folder);

// conf/ below `node`, a folder's name or nothing. `trusted` are the authorities of all whom the node speaks with.
Result<void> write_node_identity(FolderWriter& writer, const std::string& node, const x509::Identity& authority,
                                 std::string_view name, std::string_view trusted, x509::Validity validity);

// Returns the path below ca/ at which the CA keeps its copy of the certificate, if the certificate has a usable name.
std::optional<std::string> issued_file_name(std::string_view certificate);
// Copies the certificate of a new node into `folder`/ca, so that the CA can revoke the node after it has moved to its
// machine. Errors: io.
Result<void> record_node_certificate(const std::string& folder, const std::string& node_folder);

}  // namespace hanse::admin
