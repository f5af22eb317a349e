// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Remembers the last access policy that the audit log describes, so that the log also names the changes that a restart
// applies. Use it from one thread at a time.
#pragma once

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/policy/policy.hpp"
#include "access/auth/policy/policy_files.hpp"

namespace hanse::auth {

std::string last_policy_file(const std::string& process_directory);
// Returns the policy that a process last had in force, with a hash for its wallet secret. Errors: io, if it had none.
Result<Policy> read_last_policy(const std::string& process_directory);

class PolicyHistory {
 public:
  // Reads the copy that the previous run left in the process's directory.
  explicit PolicyHistory(const std::string& process_directory);

  // Records how a policy differs from the previous one, and returns that description. `policy` is parsed from `files`.
  std::string record(PolicyFiles files, Policy policy, AuditLog& audit);

 private:
  const std::string path_;
  std::optional<Policy> previous_;  // Its wallet secret is replaced by a hash.
  bool has_recorded_ = false;
};

}  // namespace hanse::auth
