// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Supplies the ledger's rows to `hanse reconcile`, from an export's sink or directly from a source.
#pragma once

#include "apps/export/service/config.hpp"
#include "apps/reconcile/ledger.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

// Reads `[chain] export`, or else the sections of read_source_config(), and rejects keys that are still unread. Paths
// are relative to `directory`.
Result<std::unique_ptr<reconcile::Ledger>> open_ledger(ConfigFile& rules, const std::string& directory,
                                                       const SourceOverride& node = {});
// Reads the sink if the configuration has one. That works while the node is down, for periods that the export has
// passed.
Result<std::unique_ptr<reconcile::Ledger>> open_ledger(ExportConfig config);

}  // namespace hanse::exporter
