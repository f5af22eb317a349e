// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The mapper for groups. It uses the State keys below mapping/.
#pragma once

#include "apps/export/mapping/options.hpp"
#include "apps/export/model/mapper.hpp"

namespace hanse::exporter {

// `from_block` is the first block of the fixed tables, and of contracts without their own. next_block() advances by one
// with each block, and is below the stored blocks while something is backfilled.
// Errors: bad_config if the options are invalid or contradict the state, or if the state is unreadable.
Result<std::unique_ptr<Mapper>> make_group_mapper(const MappingOptions& options, const LedgerInfo& ledger,
                                                  BlockNumber from_block, const State& state);

}  // namespace hanse::exporter
