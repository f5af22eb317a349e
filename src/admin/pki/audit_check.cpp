// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/audit_check.hpp"

#include <algorithm>

#include "access/auth/audit/audit_trails.hpp"

namespace hanse::admin {

Result<CheckedAuditLogs> check_audit_logs(const std::string& directory, const std::vector<auth::AuditHead>& heads,
                                          const std::vector<std::string>& skipped) {
  const std::string own = heads.empty() ? "" : TRY(auth::find_own_audit_log(directory));
  const auto logs = TRY(auth::find_audit_logs(directory));
  CheckedAuditLogs checked;
  for (const std::string& log : logs) {
    auth::AuditVerifyOptions options;
    if (log == own) options.heads = heads;
    const auto result = TRY(auth::verify_audit_log(log, options));
    checked.logs.push_back({log, result, options.heads.size()});
    if (result.problem) checked.verdict.fail();
    else if (result.records == 0) checked.verdict.omit(log + " has no records");
    else if (result.first_sequence > 1 && std::ranges::count(skipped, "history") == 0)
      checked.verdict.omit(fmt::format("{} has no records before {}; to verify only the rest, pass `--skip history`",
                                       log, result.first_sequence));
  }
  return checked;
}

}  // namespace hanse::admin
