// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds steps of docs/operate/upgrade.md that an operator has yet to take. None of them prevents a node from running,
// so none changes the exit code of `hanse doctor`.
#pragma once

#include <functional>

#include "access/auth/policy/policy.hpp"
#include "admin/doctor/doctor.hpp"

namespace hanse::admin {

// Warns if the node or standby in `folder` schedules backups to a directory that is missing. A running primary reports
// that only after a backup has failed, and a standby only after a takeover. Adds nothing if `out` already has a finding
// about backups.
void look_at_backup_directories(const std::string& folder, Findings& out);

// Warns if the files of the node in `folder` grant a role to everyone on its machine, which release 0.4.0 honours.
void look_at_local_roles(const std::string& folder, Findings& out);

// Warns about each role that is denied `call`, but can make the same call with `callAtBlock`.
void look_at_denied_calls(const auth::Policy& policy, Findings& out);

// Returns whether a group has enabled feature_tx_identity_v2 since its genesis, or nothing if that is unknown.
using IdentityQuery = std::function<std::optional<bool>(const std::string& group_id)>;
// Answers that question from the node's native port.
std::optional<bool> query_identity_feature(const node::NodeConfig& config, const std::string& group_id);
// Returns a note for each group that is known to lack the protection from transaction variants.
std::vector<std::string> find_unprotected_groups(const node::NodeConfig& config, const IdentityQuery& is_enabled);

}  // namespace hanse::admin
