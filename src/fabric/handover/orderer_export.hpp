// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Appends the blocks of a Hanse orderer to a stopped Fabric orderer's block files, so that Fabric can resume ordering.
//
// Fabric indexes appended blocks when it starts. It takes a last block without consenter metadata for a migration
// between consensus types, and starts a new cluster there. Its old write-ahead log and snapshots would contradict that
// cluster, so they are renamed before the first block is written.
#pragma once
#include "fabric/handover/orderer_import.hpp"

namespace hanse::fabric {

struct OrdererExport {
  std::string channel_id;
  std::string ledger_directory;                   // The Fabric orderer's FileLedger.Location.
  std::string wal_directory, snapshot_directory;  // Its Consensus.WALDir and Consensus.SnapDir.
};

// Writes nothing if the result has an obstacle. An interrupted export can be repeated. Errors: those of BlockFiles,
// not_found (the store has no block, or a directory is wrong), wrong_genesis (the files have another chain),
// not_supported (Fabric would reject a block), io.
Result<CopiedChannel> export_ordered_blocks(const OrdererExport& target, kv::KvStore& store,
                                            const OnProgress& on_progress);

}  // namespace hanse::fabric
