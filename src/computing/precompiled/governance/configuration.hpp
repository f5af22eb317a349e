// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The group's configuration as a block's transactions change it. The one in force belongs to the block and never
// changes within it. What they make of it for the next block is a row of the state, so that a revert undoes it like
// everything else and two transactions that change it build upon one another; where that row is there when the block
// ends, it ends the epoch.
#pragma once

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled {

// For the next block, as the transactions before this call left it.
Result<GroupConfig> planned_config(Call& call);
// Whether plan_config would take it.
Result<void> check_plan(Call& call, const GroupConfig& next);
// Refused (with a text to revert with): it is not sound, or no account that may call here could pay to change it again.
Result<void> plan_config(Call& call, GroupConfig next);
// The same for what sealers decide, which leaves prices alone: whoever brings it may be poor.
Result<void> plan_config_of_sealers(Call& call, GroupConfig next);
// Changes the plan outside any call, where a block begins.
void change_planned_config(const GroupConfig& config, state::Journal& journal, void (*change)(GroupConfig&));

// Returns the value to pass to change_setting(). A flag that is newer than 0.4.0 is known only to a call whose input
// contains "accept:irreversible", which that release never writes. Otherwise the value is withheld, so the flag is
// rejected as an unknown key, exactly as 0.4.0 rejects it: both releases agree on the block, now and in a replay.
std::string_view confirmed_value(const Call& call, std::string_view key, std::string_view value);

// Where calls that read or change it meet.
constexpr Address kConfigMeeting = built_in(0x1000);

}  // namespace hanse::precompiled
