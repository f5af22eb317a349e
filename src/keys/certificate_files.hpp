// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Loads certificates and revocation lists from PEM files. Errors name the path: bad_certificate, and those of
// read_pem_file().
#pragma once

#include "crypto/x509/x509_revocation.hpp"

namespace hanse::x509 {

// Returns the first certificate in the file.
Result<Certificate> load_certificate(const std::string& path);
// Returns all certificates in the file. There is at least one.
Result<std::vector<Certificate>> load_certificates(const std::string& path);
// Returns the first certificate, and the others that are not CA certificates.
Result<std::vector<Certificate>> load_own_certificates(const std::string& path);
Result<std::vector<RevocationList>> load_revocation_lists(const std::string& path);

}  // namespace hanse::x509
