// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a program shows nodes, in a folder that its SDK takes: ca.crt, sdk.crt and sdk.key for TLS; sm_ca.crt,
// sm_sdk.crt, sm_sdk.key, sm_ensdk.crt and sm_ensdk.key for TLCP. A chain's folder has one for development, sdk/, and
// one for each client at clients/NAME/.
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
// As one text; what cannot be read is left out.
std::string read_client_certificates(const std::string& folder);

// The parts of these texts (crypto/x509/x509.hpp), each in its file. A text may be empty.
std::vector<ClientFile> client_files(std::string_view authorities, std::string_view certificates,
                                     std::string_view keys);
Result<std::string> read_client_keys(const std::string& folder);  // as one text

// A client has a bundle for each suite; any other bundle takes both.
bool belongs_in(const std::string& bundle, Suite suite);

}  // namespace hanse::admin
