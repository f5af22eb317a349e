// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Inspects, lists and verifies certificate files, wherever they are stored.
#pragma once

#include "base/verdict.hpp"
#include "client/key_tools/certificate_details.hpp"

namespace hanse::key_tools {

// Errors: io, too_large, bad_encoding, bad_certificate.
Result<std::vector<CertificateDetails>> inspect_certificates(const std::string& file);

struct FoundCertificate {
  std::string file;
  CertificateDetails details;
};

struct CertificateListing {
  std::vector<FoundCertificate> certificates;  // by expiry, earliest first
  std::vector<std::string> problems;           // files that could not be read

  // Omits the files that could not be read, and fails if a certificate expires by the deadline.
  Verdict verdict(std::optional<std::int64_t> deadline_s) const;
};

// Searches directories recursively for files named *.crt, *.cer, *.cert, *.der or *.pem.
CertificateListing find_certificates(const std::vector<std::string>& paths);

struct VerificationRequest {
  std::string file;  // may also contain intermediate CAs
  std::vector<std::string> root_files, intermediate_files, revocation_files;
  std::string host;
  std::vector<std::string> skipped = {};
};

struct Verification {
  std::vector<VerifiedChain> chains;
  Verdict verdict;  // Omits each certificate that no current list covers, unless `skipped` has "revocation".
};

// Returns a chain for each certificate in the file that is not a CA, or for the first one if all are CAs.
// Like a node, it also reads the given CAs' revocation lists from crl.pem next to each CA file.
// Errors: those of inspect_certificates() and verify_chain().
Result<Verification> verify_certificates(const VerificationRequest& request, std::int64_t now_s);

}  // namespace hanse::key_tools
