// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Acts are decisions that a quorum of sealers signs with their node keys: a new committee, or a sealer's suspension. If
// one directory holds too few keys, the act is passed between operators as a file.
#pragma once

#include <functional>

#include "admin/governance/governance.hpp"
#include "admin/governance/signed_act.hpp"
#include "base/duration.hpp"
#include "base/verdict.hpp"
#include "client/requests/account_store.hpp"
#include "protocol/committee.hpp"

namespace hanse::admin {

constexpr precompiled::Period kUsualSuspension{10'000, kDaySeconds}, kUsualWait{10'000, 7 * kDaySeconds};

struct ActRequest {
  std::string folder, group, node, file, from;
  std::string accounts = client::default_account_folder();
  std::vector<std::string> governors, files;
  WantedPeriod suspension = {}, wait = {};  // `wait` is the time for collecting signatures.
  bool is_sure = false;
  Risks accepted = {};
};

struct ActReport {
  std::string description;  // what the act does, and what remains to be done
  SealersAct act;
  Standing standing;
  BlockNumber block = 0;  // that executed the act; 0 if it was only saved
};

struct NodeGovernor {
  std::string group;
  Address address;
  std::string key_file;
};

struct CommitteeState {
  std::string group;
  bool is_governed = false;
  Committee committee;
  std::vector<std::pair<NodeId, precompiled::Deadline>> suspended_until;
  std::vector<std::pair<std::uint64_t, PastAct>> acts;  // the last 20 with their numbers, newest first
  Verdict verdict = {};                                 // Incomplete if the node is stale.
};

// Signs an act that installs `governors`, and sends it or saves it to `file`.
Result<ActReport> committee_new(const ActRequest& request);
// Signs an act that suspends `node`, and sends it or saves it to `file`.
Result<ActReport> node_suspend(const ActRequest& request);
// Adds the local signatures to `file`. Unless `is_sure` is set, `confirm` must accept the description of the act.
Result<ActReport> committee_sign(const ActRequest& request, const std::function<bool(const std::string&)>& confirm);
// Merges `files` and sends the act. Errors: refused (too few signatures, or the group would lose its quorum).
Result<ActReport> committee_send(const ActRequest& request);
// Returns each node's governor accounts, and creates missing keys.
Result<std::vector<NodeGovernor>> committee_account(const ActRequest& request);
// Returns the governors, the suspended sealers and the latest acts.
Result<CommitteeState> query_committee_state(const ActRequest& request);
// Returns the governors and their weights as " 0x…:1 0x…:2".
std::string governors_text(const Committee& committee);

}  // namespace hanse::admin
