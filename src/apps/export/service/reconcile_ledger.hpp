// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Supplies the ledger's rows to `hanse reconcile`, from an export's sink or directly from a source.
#pragma once

#include <chrono>

#include "apps/export/service/config.hpp"
#include "apps/reconcile/ledger.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

// Reads `[chain] export`, or else the sections of read_source_config(), and rejects keys that are still unread. Paths
// are relative to `directory`.
Result<std::unique_ptr<reconcile::Ledger>> open_ledger(ConfigFile& rules, const std::string& directory,
                                                       const SourceOverride& node = {});
// Reads the sink if the configuration has one. That works while the node is down, for periods that the export has
// passed. `head_timeout` limits the wait for a quorum's confirmation; idle sealers report every two seconds.
Result<std::unique_ptr<reconcile::Ledger>> open_ledger(
    ExportConfig config, std::chrono::milliseconds head_timeout = std::chrono::seconds(6));

}  // namespace hanse::exporter
