// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The contracts of FISCO BCOS that every group has built in, as C++: addresses, functions and return codes are the
// original's, so that its clients find them. They read and write rows of native tables through the journal, and a
// revert takes that back with everything else.
#pragma once

#include <optional>
#include <vector>

#include "computing/precompiled/deadline.hpp"
#include "computing/vm/evm.hpp"
#include "protocol/group_config.hpp"

namespace hanse::precompiled {

// For an EVM: which addresses are built in, and how to run them. `config` is in force in the block and outlives that.
vm::Contracts contracts(const GroupConfig& config);

// Where calls of a built-in contract meet, besides in their sender: tables, whole contracts, and addresses that stand for
// rows, by the end of their names. Two rows may have one, which only keeps their calls from running beside each other. None: it is no such call.
std::optional<std::vector<Address>> conflict_keys(Suite suite, const Transaction& call);

// Before the first transaction of a block: sealers whose suspension ends with it seal again from the next one on.
void end_suspensions(const GroupConfig& config, const Moment& now, state::Journal& journal);
// After that: a candidate that has not claimed its seat in time gives way to the next one.
void end_missed_turn(const GroupConfig& config, BlockNumber number, TimeMs time_ms, state::Journal& journal);

// What the contracts of a block have made of the group's configuration, by what the block changed; none: nothing.
std::optional<GroupConfig> next_config(const GroupConfig& config, const state::StateDiff& diff);

}  // namespace hanse::precompiled
