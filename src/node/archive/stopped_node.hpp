// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Archives and restores a group in a node's directory. The caller must hold the node's lock. The console's index is
// deleted before first_whole changes, and the node rebuilds it from that block.
#pragma once

#include "node/archive/files.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node::archive {

struct Extent {
  std::optional<BlockNumber> below;  // the first block that stays
  BlockNumber keep = 0;              // The number of recent blocks to keep, if `below` is absent.
};

struct Outcome {
  std::string group;
  Moved moved;
  std::uint64_t store_bytes_before = 0, store_bytes_after = 0;
  bool is_on_tikv = false;  // The sizes are then those of the journal.
};

// `group` may be empty where the node has only one.
Result<Outcome> archive_group(const NodeConfig& config, const std::string& group, const std::string& to, Extent extent,
                              const OnProgress& on_progress = {});
Result<Outcome> restore_group(const NodeConfig& config, const std::string& group, const std::string& from,
                              const OnProgress& on_progress = {});

}  // namespace hanse::node::archive
