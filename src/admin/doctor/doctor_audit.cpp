// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/doctor/doctor_audit.hpp"

#include <algorithm>

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "admin/layout/site_folder.hpp"

namespace hanse::admin {

void look_at_audit_logs(const std::string& folder, Findings& out) {
  const Processes processes = processes_in(folder).value_or(Processes());
  for (const LocalProcess& process : processes) {
    const std::string log = auth::audit_directory(process.folder);
    const std::string prefix = &process == &processes.front() ? "" : process.name + ": ";
    const auto loss = auth::find_audit_loss(log);
    if (!loss) {
      out.push_back({false, "access_control", prefix + "cannot check the audit log: " + loss.error().text,
                     "run the command as the user that owns the directory"});
      continue;
    }
    const auto is_reported = [&](const Finding& finding) { return finding.text.ends_with(*loss); };
    if (!loss->empty() && std::ranges::none_of(out, is_reported))
      out.push_back({true, "access_control", prefix + *loss, auth::audit_loss_fix(log)});
  }
}

}  // namespace hanse::admin
