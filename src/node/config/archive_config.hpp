// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The section [archive] of config.ini. It applies to all groups and channels (node/archive/archiver.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hanse::node {

struct ArchiveConfig {
  std::string directory;
  std::optional<std::int64_t> keep_blocks;  // If unset, the node keeps all blocks.
  std::vector<std::string> exporters;       // The host:port of each exporter's monitoring port.
  bool backfill = false;
  std::int64_t keep_s = 0;  // A group's blocks stay at least this long.

  bool is_enabled() const { return keep_blocks || backfill; }
  bool operator==(const ArchiveConfig&) const = default;
};

}  // namespace hanse::node
