// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds a node's newest backup without reading its data.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace hanse::admin {

struct BackupSummary {
  std::string path;
  std::int64_t time_ms = 0;
  // The node's ID by group. A channel appears as ROLE/NAME, with an empty ID.
  std::map<std::string, std::string> ledgers;
  std::string recovery_certificate;  // Empty if the node had none.
};

// Considers the verified backups in `directory` that have one of these node IDs, by group, and have lost no file. It
// computes no checksums. An unreadable directory has no backups.
std::optional<BackupSummary> find_newest_backup(const std::string& directory,
                                                const std::map<std::string, std::string>& node_ids);

}  // namespace hanse::admin
