// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a command that changes access policies. It locks the directory, plans and validates the change for all nodes,
// commits the files through a journal, records the change in each node's audit log, updates the standbys, and waits
// until the running processes enforce the new policy. The next command completes these steps after a kill.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "admin/layout/policy_holders.hpp"
#include "admin/pki/certificate_files.hpp"
#include "node/config/config_edit.hpp"

namespace hanse::admin {

struct PolicyCommand {
  std::string folder;
  std::string verb;         // For example, "add".
  std::string client = {};  // The client that the command changes, if any.
};

// What a command will write. Nothing is written while it plans.
struct PolicyPlan {
  bool is_resumed = false;  // The same command was interrupted after it had written its files.
  bool revokes = false;     // It is incomplete unless every process confirms it, like the command "revoke".
  node::FileWrites files;
  std::map<std::string, std::string> originals;  // The bytes that each edited file had when it was read.
  std::map<std::string, std::string> summaries;  // For the audit log, by the directory of each changed holder.
  CertificateReport report;
  std::vector<std::string> warnings;
  bool is_complete = true;            // It is false if the change cannot have its full effect.
  std::set<std::string> ineffective;  // The directories of the holders on which it has none.

  // Plans the edits, and returns the policy that results. Errors: those of load_policy().
  Result<auth::Policy> edit(const PolicyHolder& holder, const LoadedPolicy& current,
                            const std::vector<node::ConfigEdit>& edits, std::string summary);
  // Plans the holder's record of revocations for an edit of its policy. What the edit itself admits again is lifted.
  Result<void> record(const PolicyHolder& holder, const auth::Policy& before, const auth::Policy& after);
  // Plans a file's text without validating it.
  Result<void> write(const PolicyHolder& holder, std::string original, std::string text, std::string summary);
};

struct PolicyReport {
  CertificateReport steps;
  std::vector<std::string> in_force;      // The running processes that have confirmed the policy.
  std::vector<std::string> not_in_force;  // Those that have not. `steps.next` or `warnings` says why.
  bool is_complete = true;  // It is false if the operator has to fix something, and run `hanse client reload`.
  std::vector<std::string> warnings = {};
};

// The planner sets the path of the policy in each holder that gets its first one.
using PolicyPlanner = std::function<Result<void>(PolicyHolders& holders, PolicyPlan& plan)>;

// An error means that no policy was changed, unless it comes from ChangeJournal::commit(). Errors: also those of
// find_policy_holders() and `planner`; in_use. Only "revoke" proceeds if a config.ini is invalid.
Result<PolicyReport> run_policy_change(const PolicyCommand& command, const PolicyPlanner& planner);

}  // namespace hanse::admin
