// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Brings blocks back into a ledger, the newest file first. Rows below first_whole are answered to nobody, so they are
// written as they are checked, and first_whole falls once a file has held to its end. A ledger that began with a
// snapshot also gets what it never had: headers, certificates, proposals, places, hashes and log filters.
#pragma once

#include "node/archive/check.hpp"
#include "node/archive/moved.hpp"

namespace hanse::node::archive {

// After an error the ledger keeps the files that came back before it, and the text says so.
// Errors: not_found (a gap), wrong_genesis, corrupt, io.
Result<Moved> restore_archive(ledger::Ledger& ledger, const Origin& origin, const std::string& folder,
                              const BeforeMove& before_move = {});

}  // namespace hanse::node::archive
