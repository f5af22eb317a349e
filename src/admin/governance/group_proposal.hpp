// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How the committee of one group agrees on the id and the genesis of another (docs/internals/wire/genesis.md). The
// proposal abolishes three accounts for which nobody has a key: one spells the id, and two the digest of the genesis.
// The contracts of every release allow one open proposal about an account and abolish it only once, so an id has one
// winner, and no node has to execute anything new.
#pragma once

#include "admin/governance/governance.hpp"
#include "protocol/genesis.hpp"

namespace hanse::admin {

std::vector<ProposedChange> founding_changes(const Genesis& genesis);
std::optional<std::string> founding_words(const ProposedChange& change);  // none: it is about a real account

// Returns the latest proposal for this genesis, whatever its status, or nothing if the id is free. Errors: refused (a
// proposal for another genesis has the id).
Result<std::optional<NumberedProposal>> find_founding(client::GroupClient& group, const Committee& committee,
                                                      const Genesis& genesis);

}  // namespace hanse::admin
