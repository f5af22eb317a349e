// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An MSP as cryptogen and Fabric CA leave it in a folder: cacerts/, signcerts/, keystore/, config.yaml and the rest.
#pragma once
#include <filesystem>
#include <set>

#include "fabric/msp/signatures.hpp"

namespace hanse::fabric {

// Those that count, in the order in which they are read. Of signcerts/ the first is used.
std::set<std::filesystem::path> msp_files_in(const std::filesystem::path& folder);

// Errors name the file: io, bad_encoding, bad_config, bad_key.
Result<FabricMspConfig> read_msp_folder(const std::string& msp_id, const std::string& folder);
// Fabric CA leaves a node's MSP folder without TLS authorities. They are then those beside its TLS certificate.
Result<FabricMspConfig> read_node_msp(const std::string& msp_id, const std::string& folder,
                                      const std::string& tls_cert_file);
Result<Signer> read_signer(const std::string& msp_id, const std::string& folder);

}  // namespace hanse::fabric
