// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fabric's JoinBySnapshotStatus has no field for progress, so a joining peer tells commands on its machine through the
// file `joining` in its snapshot directory: "DONE TOTAL STAGE", in bytes. The file is only for display, so errors are
// ignored.
#pragma once
#include <optional>

#include "base/progress.hpp"

namespace hanse::fabric {

// Returns a callback that replaces the file at the start of each stage, and then a few times per second.
OnProgress make_join_progress_writer(const std::string& snapshot_directory);
// Returns nothing if the file is missing or malformed.
std::optional<Progress> read_join_progress(const std::string& snapshot_directory);
void remove_join_progress(const std::string& snapshot_directory);

}  // namespace hanse::fabric
