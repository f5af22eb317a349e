// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives a standby's fabric.ini from its node's. Both serve the same ports, because only the primary listens.
#pragma once

#include <map>
#include <string>

#include "base/result.hpp"

namespace hanse::admin {

struct StandbyChannelFiles {
  std::string settings;                       // Empty if the node has no fabric.ini.
  std::map<std::string, std::string> copies;  // From the node's path to the standby's. A missing source means "delete".
};

// Keys and certificates inside the node's directory are copied. Those outside it, and builders, get absolute paths. The
// standby keeps its own listen_host. Errors: io, bad_config, bad_encoding.
Result<StandbyChannelFiles> standby_channel_files(const std::string& node_folder, const std::string& standby_folder);

}  // namespace hanse::admin
