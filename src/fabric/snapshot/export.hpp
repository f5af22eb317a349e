// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes a snapshot of a peer's ledger. A view never changes, so the peer can keep committing blocks meanwhile.
#pragma once
#include <stop_token>

#include "fabric/ledger/view.hpp"

namespace hanse::fabric {

// Writes the snapshot of `view` into an existing, empty directory, syncs it, and returns its hash in hex. After an
// error, the directory is incomplete. If an encryption.ini applies to the directory, the binary files are encrypted;
// their hashes are always those of the plaintext. Errors: io, corrupt, timeout (`stop` was requested), and those of
// load_node_keys().
Result<std::string> export_snapshot(const LedgerView& view, const std::string& directory, const std::stop_token& stop);

}  // namespace hanse::fabric
