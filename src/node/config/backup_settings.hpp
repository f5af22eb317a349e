// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The section [backup] of a node's config.ini (docs/operate/backup-and-archive.md). It is not part of NodeConfig, which
// is fixed at startup, because a running node follows these keys without a restart. node_config.cpp defines the keys
// and these functions.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.hpp"

namespace hanse::node {

struct BackupSettings {
  std::string directory;  // Empty: there is no schedule.
  std::int64_t every_s = 86'400;
  std::uint32_t keep = 7;

  bool operator==(const BackupSettings&) const = default;
};

// Reads the section from the text of folder/config.ini. Errors: bad_config, bad_encoding.
Result<BackupSettings> parse_backup_settings(std::string_view text, const std::string& folder);
// Returns the section with an absolute directory, or an empty text if there is no schedule.
std::string backup_section(BackupSettings settings);

}  // namespace hanse::node
