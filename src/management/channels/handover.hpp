// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves all channels of an orderer from Fabric to Hanse and back (docs/operate/hand-over-ordering.md). The Hanse node
// must be stopped.
#pragma once
#include "fabric/handover/orderer_import.hpp"
#include "management/channels/snapshots.hpp"

namespace hanse::fabric {

struct HandoverOptions {
  PeerChoice node;
  std::string ledger_directory;                   // The Fabric orderer's FileLedger.Location.
  std::string wal_directory, snapshot_directory;  // Its Consensus.WALDir and SnapDir. Only the export uses them.
  std::vector<std::string> channel_ids;           // If empty, all channels of the source.
};

// Errors: in_use (the Hanse node is running), not_found, those of orderer_import.hpp.
Result<std::vector<CopiedChannel>> import_orderer(const HandoverOptions& options, const OnProgress& on_progress);
// Errors: in_use (either orderer is running), not_found, those of orderer_export.hpp.
Result<std::vector<CopiedChannel>> export_orderer(const HandoverOptions& options, const OnProgress& on_progress);

}  // namespace hanse::fabric
