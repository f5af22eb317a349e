// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves all channels of an orderer from Fabric to Hanse and back (docs/operate/hand-over-ordering.md). The Hanse node
// must be stopped.
#pragma once
#include "admin/channels/snapshots.hpp"
#include "fabric/handover/orderer_import.hpp"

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

// Fails with refused if the orderer that is stopped, of either kind, has more blocks than the `height` of the one that
// is running. Fabric's files are those of the latest import or export.
Result<void> check_no_blocks_are_left_behind(const LocalNode& orderer, const std::string& channel_id,
                                             std::uint64_t height);

}  // namespace hanse::fabric
