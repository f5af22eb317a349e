// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records backups, restores, key exports and changes of encryption in the audit log. As with other commands, only a
// node with an access policy has such a log. The work is already done, so a failure to record it is only a warning.
#pragma once

#include <string>

#include "access/auth/audit/audit_event.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

void audit_storage_command(const std::string& node_folder, auth::AuditEvent event, const Notify& notify);

// Records that `action` has copied `file` to `to`, in the log of the node whose directory contains `file`, if any.
void audit_file_export(const std::string& action, const std::string& file, const std::string& to, const Notify& notify);

}  // namespace hanse::admin
