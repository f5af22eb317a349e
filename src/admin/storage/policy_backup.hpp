// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up a node's access policy as policy/access.ini, and the public files that it names below policy/files/.
//
// Nothing tells which credentials were revoked after a backup, so a restore puts them into force only if the
// operator vouches for them. Otherwise it saves the policy next to the missing file for review, and installs a version
// that has only the roles, the contracts and the audit settings.
#pragma once

#include "admin/storage/backup_files.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

// Returns false if the node has no policy. Errors: io.
Result<bool> back_up_policy(const node::NodeConfig& config, BackupWriter& writer);

// Returns true if restore_policy() would write a file. For both, `backup` is from open_backup_parts().
bool lacks_policy_of(const std::string& backup, const node::NodeConfig& config);
// Never replaces a file. Returns false if it wrote none. Errors: io.
Result<bool> restore_policy(const std::string& backup, const node::NodeConfig& config, bool trusts_credentials,
                            const Notify& notify);

}  // namespace hanse::admin
