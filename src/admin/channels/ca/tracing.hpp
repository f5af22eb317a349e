// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the owner of a pseudonym. The input may come from the suspect, who would like it to name another user.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::fabric::ca {

struct TraceOptions {
  std::string file;  // A PEM certificate or, with `tx_id`, a block.
  std::string tx_id;
  std::string folder, auditor_key_file;  // Exactly one of these is set.
  std::string issuer_file;               // The CA's certificate. It is required with `auditor_key_file`.
};

// Returns the ID of the certificate's owner, or of the transaction's creator.
// Errors: io, bad_request, bad_encoding, bad_certificate, bad_signature, bad_key, not_found.
Result<std::string> trace_certificate(const TraceOptions& options);

}  // namespace hanse::fabric::ca
