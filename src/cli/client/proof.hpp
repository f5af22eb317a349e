// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The output that `hanse proof` and `hanse archive prove` share.
#pragma once

#include "cli/command.hpp"
#include "client/requests/proof_client.hpp"

namespace hanse::cli {

// Renders what was proved. `written_file` is the new proof file, or empty if none was written.
Result<Answer> render_proof(const Result<client::VerifiedProof>& verified, const std::string& written_file);

}  // namespace hanse::cli
