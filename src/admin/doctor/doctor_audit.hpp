// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "admin/doctor/doctor.hpp"

namespace hanse::admin {

// Reports unacknowledged losses in the audit logs of the processes in `folder`, whether or not they are running.
void look_at_audit_logs(const std::string& folder, Findings& out);

}  // namespace hanse::admin
