// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds a peer's ledger from a snapshot. The ledger has the state but no blocks and no key history. All private values
// are recorded as missing, so the peer fetches those that it may have from other peers.
#pragma once
#include <stop_token>

#include "base/progress.hpp"
#include "fabric/snapshot/format.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

// Reads and checks only the JSON files. Errors: io, and those of parse_metadata().
Result<SnapshotMetadata> read_snapshot_metadata(const std::string& directory);

// Checks the hash of every file, and then fills the empty `store`. After an error, the store must be discarded.
// Errors: io, corrupt, bad_request (it is encrypted), those of ChannelConfig::from(), timeout (`stop` was requested).
Result<void> import_snapshot(const std::string& directory, const SnapshotMetadata& metadata,
                             const std::shared_ptr<kv::KvStore>& store, const std::stop_token& stop,
                             const OnProgress& on_progress = {});

// The second half of import_snapshot(). `open` returns a file's content, or null if the snapshot does not list it.
using OpenSnapshotFile = std::function<std::unique_ptr<std::istream>(const std::string& name)>;
Result<void> import_records(const OpenSnapshotFile& open, const SnapshotMetadata& metadata,
                            const std::shared_ptr<kv::KvStore>& store, const std::stop_token& stop,
                            ProgressStage stage = {});

}  // namespace hanse::fabric
