// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads an MSP directory as cryptogen and Fabric CA write it: cacerts/, signcerts/, keystore/, config.yaml and so on.
#pragma once
#include <filesystem>
#include <set>

#include "fabric/msp/signatures.hpp"

namespace hanse::fabric {

// Returns the relevant files of a directory in reading order. Only the first file in signcerts/ is used.
std::set<std::filesystem::path> msp_files_in(const std::filesystem::path& folder);

// Reads the public part of an MSP. Errors name the file: io, bad_encoding, bad_config, bad_key.
//
// If `warnings` is given, it skips what Fabric's nodes skip, and appends a warning for each: a file without PEM, and a
// NodeOU certificate that cannot be read. A revocation list in DER format is always an error.
Result<FabricMspConfig> read_msp_folder(const std::string& msp_id, const std::string& folder,
                                        std::vector<std::string>* warnings = nullptr);
// Like read_msp_folder(). If the MSP has no TLS CAs, as with Fabric CA, uses those in `tls_ca_file`, or if that
// is empty, those next to the TLS certificate.
Result<FabricMspConfig> read_node_msp(const std::string& msp_id, const std::string& folder,
                                      const std::string& tls_cert_file, const std::string& tls_ca_file,
                                      std::vector<std::string>* warnings = nullptr);
// If keystore/pkcs11.uri exists, the signer uses the token that it names, and ignores the other keys.
Result<Signer> read_signer(const std::string& msp_id, const std::string& folder);

}  // namespace hanse::fabric
