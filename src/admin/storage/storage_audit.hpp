// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the audit log for a backup, a restore, a key export or a change of encryption. As with other commands, only a
// node with an access policy has such a log. Both functions fail as CommandAudit::begin() does.
#pragma once

#include <string>

#include "admin/pki/command_audit.hpp"

namespace hanse::admin {

Result<void> begin_storage_audit(CommandAudit& audit, const std::string& node_folder, auth::AuditEvent event);

// Records that `action` will copy `file` to `to`, in the log of the node whose directory contains `file`, if any.
Result<void> begin_export_audit(CommandAudit& audit, const std::string& action, const std::string& file,
                                const std::string& to);

}  // namespace hanse::admin
