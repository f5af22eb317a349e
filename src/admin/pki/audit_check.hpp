// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies the audit logs of a process, a site or a chain.
#pragma once

#include "access/auth/audit/audit_search.hpp"
#include "base/verdict.hpp"

namespace hanse::admin {

struct CheckedAuditLog {
  std::string directory;
  auth::AuditVerification result;
  std::size_t head_count = 0;  // The saved heads that it was compared with.
};

struct CheckedAuditLogs {
  std::vector<CheckedAuditLog> logs;
  Verdict verdict;
};

// Verifies every log in `directory`. `heads` apply to the directory's own log. The verdict omits an empty log, and
// records that were archived or removed, unless `skipped` has "history". Errors: those of find_own_audit_log() and
// verify_audit_log().
Result<CheckedAuditLogs> check_audit_logs(const std::string& directory, const std::vector<auth::AuditHead>& heads,
                                          const std::vector<std::string>& skipped);

}  // namespace hanse::admin
