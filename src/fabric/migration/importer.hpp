// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Replays another peer's ledger into the database of a stopped peer. Every block is verified and validated as if it
// came from an orderer, and is committed only if the result equals the source's. The database is a valid ledger after
// each block, so an import can be interrupted at any time and run again.
#pragma once
#include "base/progress.hpp"
#include "fabric/migration/ledger_source.hpp"

namespace hanse::fabric {

struct ImportTarget {
  std::string database;  // Is created if it does not exist.
  std::string channel_id, msp_id;
  bool follows_couchdb = false;
};

struct ImportSummary {
  std::uint64_t height = 0;
  std::string commit_hash;
  std::uint64_t block_count = 0, tx_count = 0;  // Added by this import.
  std::uint64_t private_value_count = 0;        // Read from the source, whether or not they were needed.
  std::uint64_t missing_value_count = 0;        // In the collections of this organisation, after the import.
};

// Adds the blocks that the database lacks, and the private values that it lacks for earlier blocks. Errors: refused (an
// invalid block, or a different result), not_supported (this peer cannot validate a block), wrong_genesis (another
// ledger), not_found (the source starts after the database ends), those of the source and of the database.
Result<ImportSummary> import_ledger(LedgerSource& source, const ImportTarget& target, const OnProgress& on_progress);

}  // namespace hanse::fabric
