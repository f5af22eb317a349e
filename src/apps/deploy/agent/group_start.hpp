// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts another group on a running node, as `hanse group join` does once the group has been approved.
#pragma once

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

// This file is in a node's directory while the node's groups are being changed.
constexpr const char* kSiteJournalFile = "site.journal";

// Call it through run_as_owner(). Errors: those of check_joinable() and apply_group_change(); in_use (a pair runs).
Result<void> start_added_group(const std::string& directory, const AddGroupRequest& request);

}  // namespace hanse::deploy
