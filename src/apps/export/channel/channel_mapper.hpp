// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns a channel's blocks into rows. Each table has its own cursor, so a table that is enabled later is backfilled.
#pragma once

#include <set>

#include "apps/export/model/mapper.hpp"
#include "base/config_file.hpp"

namespace hanse::exporter {

struct ChannelMapperOptions {
  std::set<std::string> tables;  // not empty
};

// Reads [tables]. Errors: bad_config.
Result<ChannelMapperOptions> read_channel_mapper_options(ConfigFile& file);
// Mirrors ignore `from_block`, because the current state depends on every block. Errors: corrupt.
Result<std::unique_ptr<Mapper>> make_channel_mapper(const ChannelMapperOptions& options, BlockNumber from_block,
                                                    const State& state);

}  // namespace hanse::exporter
