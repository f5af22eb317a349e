// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reports the state of a deployment.
#pragma once

#include "apps/deploy/plan/plan.hpp"
#include "base/verdict.hpp"

namespace hanse::deploy {

struct ProcessStatus {
  std::string name, kind, host, node;
  std::string state;  // ready, not ready, stopped, absent, removed or unknown
  std::string version;
  std::vector<std::string> p2p_addresses;
  std::vector<std::string> problems;
  std::map<std::string, GroupState> groups;
  std::set<std::string> connected_peers;  // These two are described in ProcessState.
  std::map<std::string, std::int64_t> site_links;
};

struct GroupStatus {
  std::string id;
  std::int64_t block = 0;
  std::size_t sealers = 0, available_sealers = 0, may_fail = 0;  // `may_fail` assumes that all sealers are available.
  std::vector<ProposalState> open_proposals;
};

struct Status {
  std::string organisation;
  std::vector<ProcessStatus> processes;
  std::vector<GroupStatus> groups;
  std::map<std::string, std::string> node_names;  // by node ID, for all organisations whose requests are here
  Plan plan;

  // Passes if the deployment has converged (plan/facts.hpp) and there is no warning.
  hanse::Verdict verdict() const;
};

// Fails if the plan cannot run. Omits hosts that were not observed, and processes that are not ready, whose view of the
// chain may be stale.
hanse::Verdict verdict_of(const Plan& plan);

// Verifying releases makes every host hash their files. Errors: those of plan_deployment().
Result<Status> deployment_status(const Deployment& deployment, bool verifies_releases = true);

}  // namespace hanse::deploy
