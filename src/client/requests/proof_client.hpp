// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Requests proofs from a node and verifies proof files.
#pragma once

#include "client/requests/group_client.hpp"
#include "protocol/proof/verifier.hpp"

namespace hanse::client {

struct ProofRequest {
  std::string file, genesis_file, fingerprint;
  Endpoint endpoint;
  std::string block = "latest", account, table, key, transaction, receipt, payment_id;
  std::vector<std::string> slots;
  std::optional<std::uint32_t> event;
  bool is_numeric = false;
};

struct VerifiedProof {
  proof::Proven proven;
  std::string fingerprint;  // of the genesis
};

// Requests a proof and verifies that it proves what was requested. `text` receives the proof as JSON.
Result<VerifiedProof> fetch_proof(ProofRequest request, std::string& text);
// Verifies a proof's JSON against `genesis_file` or `fingerprint`. One of the two is required.
Result<VerifiedProof> check_proof_text(const ProofRequest& request, std::string_view text);

// Calls fetch_proof(), and writes the proof to the new file `file`.
Result<VerifiedProof> make_proof_file(const ProofRequest& request);
// Calls check_proof_text() with the content of `file`.
Result<VerifiedProof> check_proof_file(const ProofRequest& request);

}  // namespace hanse::client
