// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy check`: finds what would keep the file's processes from running well on their hosts.
#pragma once

#include "apps/deploy/file/deployment.hpp"
#include "base/verdict.hpp"

namespace hanse::deploy {

struct CheckFinding {
  bool is_error = true;  // Otherwise it is a warning.
  std::string host;      // empty if the finding concerns the whole deployment
  std::string subject;   // ssh, privileges, system, clock, port, network, disk, limits, memory or quorum
  std::string text, fix;

  bool operator==(const CheckFinding&) const = default;
};
using CheckFindings = std::vector<CheckFinding>;

struct CheckedHost {
  std::string name;
  bool is_checked = false;  // If false, a finding says why.
  std::string summary;      // its system and measurements in one line; empty unless it was checked
};

// Much of the text comes from hosts, so escape it before showing it.
struct CheckReport {
  std::vector<CheckedHost> hosts;  // in the file's order
  CheckFindings findings;          // by host in the file's order, then those of the whole deployment

  bool has_errors() const;
  hanse::Verdict verdict() const;  // Warnings do not fail it.
};

// Checks all hosts in parallel, which takes several seconds. It unpacks the agent on a host that has none, and leaves
// nothing else behind. A host that cannot be reached, or whose key is unknown, is a finding rather than an error.
// Errors: those of hash_archives(), check_release_trusted() and load_local_state().
Result<CheckReport> check_deployment(const Deployment& deployment);

// {"ok": true if there are no errors,
//  "hosts": [{"name", "checked": bool, "summary"}],
//  "findings": [{"severity": "error" | "warning", "host", "subject", "text", "fix"}]}
std::string json_of(const CheckReport& report);

}  // namespace hanse::deploy
