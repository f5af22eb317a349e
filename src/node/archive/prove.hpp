// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The proof of a transaction, its receipt or an event (docs/PROOFS.md), from an archive alone.
#pragma once

#include "protocol/proof/proof.hpp"

namespace hanse::node::archive {

struct ProofRequest {
  Hash transaction;
  bool with_receipt = false;
  std::optional<std::uint32_t> event;  // its place in the receipt
  std::optional<BlockNumber> block;    // none: the files are read until it is found, the newest first
};

// The proof holds against the genesis that it carries, which is the file's. Errors: not_found, not_supported (a block
// without tries), too_large, corrupt, io.
Result<proof::Proof> prove(const std::string& folder, const ProofRequest& request);

}  // namespace hanse::node::archive
