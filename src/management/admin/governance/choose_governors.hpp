// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Selects the governors of a new committee: named accounts, or each sealer's owner, whose key is in the node's
// directory as `hanse chain new` creates it.
#pragma once

#include "management/admin/governance/local_group.hpp"

namespace hanse::admin {

// Returns the governor account of a node's owner, and creates its key if it is missing.
Result<Address> governing_account(const node::GroupFolder& group);

// Each entry of `named` is ADDRESS or ADDRESS:WEIGHT. If it is empty, the owners of all sealers are chosen. Errors:
// refused (a sealer is not in the directory).
Result<std::vector<Governor>> choose_governors(const LocalGroup& group, std::span<const std::string> named);

}  // namespace hanse::admin
