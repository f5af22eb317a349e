// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends a webhook the rows of exported blocks again. A replay is a second export to the same receiver, with its own
// state. It only reads the first export's state, so both can run at the same time.
#pragma once

#include "apps/export/service/config.hpp"

namespace hanse::exporter {

struct Replay {
  ExportConfig config;
  BlockNumber last_block = 0;
};

// Creates the replay's state in `directory`, which must be empty, and returns what to run. The default last block is
// the last exported one. Errors: not_supported for other sinks, bad_request for blocks that are not exported.
Result<Replay> create_replay(const ExportConfig& config, BlockNumber first_block, std::optional<BlockNumber> last_block,
                             const std::string& directory);

}  // namespace hanse::exporter
