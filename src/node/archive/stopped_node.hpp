// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Archives of a group in the folder of a node, whose lock the caller holds. The console's index is removed before the
// first whole block changes: the node builds it again from there.
#pragma once

#include "node/archive/moved.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node::archive {

struct Extent {
  std::optional<BlockNumber> below;  // the first block that stays
  BlockNumber keep = 0;              // without `below`: how many of the last blocks do
};

struct Outcome {
  std::string group;
  Moved moved;
  std::uint64_t store_bytes_before = 0, store_bytes_after = 0;
};

// `group` may be empty where the node has only one.
Result<Outcome> archive_group(const NodeConfig& config, const std::string& group, const std::string& to, Extent extent);
Result<Outcome> restore_group(const NodeConfig& config, const std::string& group, const std::string& from);

}  // namespace hanse::node::archive
