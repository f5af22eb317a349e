// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restores archived blocks to a ledger, newest file first. Entries below first_whole are never served, so they are
// written during verification; first_whole is lowered once the entire file is verified. A ledger that started from a
// snapshot also gains the missing headers, certificates, proposals, transaction locations, hashes and log filters.
#pragma once

#include "node/archive/check.hpp"
#include "node/archive/files.hpp"

namespace hanse::node::archive {

// After an error, the files already restored stay in the ledger, and the message says so. Errors: not_found (the
// archive has a gap), wrong_genesis, corrupt, io.
Result<Moved> restore_archive(ledger::Ledger& ledger, const Origin& origin, const std::string& folder,
                              const BeforeMove& before_move = {}, const OnProgress& on_progress = {});

}  // namespace hanse::node::archive
