// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client's credentials, in the layout that SDKs expect: ca.crt, sdk.crt and sdk.key for TLS; sm_ca.crt, sm_sdk.crt,
// sm_sdk.key, sm_ensdk.crt and sm_ensdk.key for TLCP. A chain's directory has sdk/ for development and clients/NAME/
// for each client.
#pragma once

#include <string>
#include <vector>

#include "crypto/suite.hpp"

namespace hanse::admin {

struct ClientFile {
  std::string name, text;
  unsigned mode = 0;
};

std::string client_folder(const std::string& chain_folder, const std::string& name);
std::vector<std::string> client_bundles(const std::string& chain_folder);  // each ca.crt and sm_ca.crt
// Returns the client's certificates concatenated. Unreadable files are skipped.
std::string read_client_certificates(const std::string& folder);

// Splits these PEM texts (crypto/x509/x509.hpp) into a client's files. Any text may be empty.
std::vector<ClientFile> client_files(std::string_view authorities, std::string_view certificates,
                                     std::string_view keys);
Result<std::string> read_client_keys(const std::string& folder);  // as one text

// A client has a bundle for each suite; any other bundle takes both.
bool belongs_in(const std::string& bundle, Suite suite);

}  // namespace hanse::admin
