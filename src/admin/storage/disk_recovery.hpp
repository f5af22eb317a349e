// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Recovers a group that has lost more disks than it tolerates. Every function locks the nodes that it works on, and
// fails if one of them is running.
#pragma once

#include "base/notify.hpp"
#include "node/stores/recovery/quorum_recovery.hpp"

namespace hanse::admin {

struct RecoveryRequest {
  std::string folder, group, to;
  std::vector<std::string> files;
  node::StatementRequest request;
};

struct AppliedStatements {
  std::vector<node::SignedStatement> statements;  // in the order of the files
  ordering::RecoveryPoint point;
  std::string node_name, next_step;
};

// Returns the name by which the other sealers refer to this node's lost consensus log.
Result<std::string> name_lost_log(const RecoveryRequest& options, const Notify& notify);
// Writes what an intact node may have voted for to the file `to`.
Result<node::SignedStatement> collect_statement(const RecoveryRequest& options, const Notify& notify);
// Applies the statements in `files` to a node that has lost its disk.
Result<AppliedStatements> apply_statements(const RecoveryRequest& options, const Notify& notify);
// Runs all steps for a chain in one directory, and returns a line for each group.
Result<std::vector<std::string>> recover_chain(const RecoveryRequest& options, const Notify& notify);
// Declares that a stopped node's databases are the newest, so that its next start does not wait for peers that it
// rejects. Fails with refused without absent_members, or if a copy within reach has later or different blocks.
Result<void> resume_without_rejected_peers(const RecoveryRequest& options, const Notify& notify);

}  // namespace hanse::admin
