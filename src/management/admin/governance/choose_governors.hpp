// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who is to govern a group that gets a committee: accounts that somebody names, or the owner of each sealer with a key
// in that node's folder, as `hanse chain new` makes it.
#pragma once

#include "management/admin/governance/local_group.hpp"

namespace hanse::admin {

// The account that governs for a node's owner. Its key is made where there is none.
Result<Address> governing_account(const node::GroupFolder& group);

// `named`: ADDRESS or ADDRESS:WEIGHT each; without names the owners of all sealers. Refused: not all of them are in the
// folder.
Result<std::vector<Governor>> choose_governors(const LocalGroup& group, std::span<const std::string> named);

}  // namespace hanse::admin
