// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Derives the files of a standby's directory from those of its node, and finds the copies that are out of date.
#pragma once

#include "admin/layout/site_folder.hpp"
#include "node/journal/staged_files.hpp"
#include "node/revocation/revocations.hpp"

namespace hanse::admin {

// Returns the standby's copies of the node's files, config.ini last. The standby keeps its own addresses, site files
// and log settings.
Result<node::FileWrites> files_for(const node::NodeConfig& home, const node::NodeConfig& own);
// Fails if the node has an access policy that is not valid.
Result<void> check_policy_can_be_copied(const node::NodeConfig& home);

// Returns the record of revocations of a process, merged with its local standby's. Errors: those of read_revocations().
Result<node::Revocations> merged_revocations(const std::string& folder);
// Returns the writes that merge `added` into the directory's record. files_for() leaves the record out, because it is
// never replaced. Errors: as above.
Result<node::FileWrites> record_writes(const std::string& folder, const node::Revocations& added);
// Fails if either member has left the pair: a standby that continues alone must keep its own files.
Result<node::NodeConfig> load_paired_standby(const node::NodeConfig& home);

// Returns true if the standby's file differs. Comments and the order of keys in config.ini do not count.
bool is_stale_copy(const node::FileWrite& file, const node::NodeConfig& own);
// Returns the standby's files that differ from those of its node, if that is on this machine.
std::vector<std::string> stale_files(const LocalProcess& standby);

}  // namespace hanse::admin
