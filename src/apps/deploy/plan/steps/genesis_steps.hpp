// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses each group's genesis, and saves it in the organisation's directory before any node starts, so that losing
// every host cannot found a second chain. A saved genesis comes first, then one that a host has, then the invitation's.
// A new chain is founded only if there is none of these.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// `own` has the requests of this organisation's founding nodes, once all of them exist. The result is empty while an
// input is missing. Errors: bad_config, wrong_genesis.
Result<std::vector<Genesis>> plan_geneses(const Context& context,
                                          const std::optional<std::vector<admin::NodeRequest>>& own, Plan& plan);

// Returns the genesis that the directory, a host or the invitation has, if any. Errors: bad_config, wrong_genesis.
Result<std::optional<Genesis>> find_known_genesis(const Context& context, const std::string& group);

std::string saved_genesis_file(const std::string& group);

}  // namespace hanse::deploy
