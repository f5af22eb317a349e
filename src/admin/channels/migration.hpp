// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Moves a Fabric peer to Hanse (docs/operate/migrate-from-fabric.md). No function writes to the Fabric peer.
#pragma once
#include "admin/channels/snapshots.hpp"
#include "admin/layout/chain_files.hpp"
#include "fabric/migration/comparison.hpp"
#include "fabric/migration/history_check.hpp"
#include "fabric/migration/importer.hpp"

namespace hanse::fabric {

struct NodeFromFabricOptions {
  std::string folder;                   // A new chain directory.
  std::string core_file, orderer_file;  // Exactly one must be set.
  std::string environment_file;
  std::vector<std::string> assignments;
  std::string reference_peer;
  admin::ChainPlan chain{.groups = {{"group0"}}, .node_count = 1, .governed = true};
};

struct NodeFromFabric {
  std::string node_folder;
  std::vector<std::string> used, ignored, warnings;
};

// Creates a peer with the settings of a core.yaml, or an orderer with those of an orderer.yaml. Writes nothing unless
// the keys and certificates can be read. Errors: bad_config, bad_encoding, bad_certificate, bad_key, io.
Result<NodeFromFabric> create_node_from_fabric(const NodeFromFabricOptions& options);

struct MigrationOptions {
  PeerChoice peer;
  std::string channel_id;
  std::string source_directory, source_address;  // Exactly one must be set.
};

struct MigrationReport {
  std::uint64_t first_block = 0, height = 0, tx_count = 0;
  std::vector<MigrationFinding> findings;

  // Fails on a blocker. Omits the blocks that the source lacks, unless `skipped` has "history".
  Verdict verdict(const std::vector<std::string>& skipped) const;
};

// Reads the whole channel from the source. The Hanse peer need not be running. Errors: those of ledger_source.hpp.
Result<MigrationReport> check_migration(const MigrationOptions& options, const OnProgress& on_progress);

struct ImportedChannel {
  ImportSummary ledger;
  std::size_t package_count = 0;  // The peer installs these packages at its next start.
};

// Errors: in_use (the node is running), those of importer.hpp.
Result<ImportedChannel> import_channel(const MigrationOptions& options, const OnProgress& on_progress);

// Compares the running Hanse peer with the source. Errors: those of comparison.hpp.
Result<Comparison> compare_channel(const MigrationOptions& options, std::uint64_t first_block,
                                   const OnProgress& on_progress);

}  // namespace hanse::fabric
