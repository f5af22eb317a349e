// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A governor's operations. Each one talks to a running local node or to the node at `rpc`, and signs with the account
// `from` or else with the governance keys in the directory.
#pragma once

#include <map>

#include "admin/governance/governance.hpp"
#include "base/verdict.hpp"
#include "client/requests/account_store.hpp"

namespace hanse::admin {

struct GovernedGroup {
  net::ServerUrl url;  // of a node's native port
  std::string id;
  std::unique_ptr<client::GroupClient> client;
  Committee committee;
  std::vector<LocalNode> nodes;
  Verdict verdict = {};  // Incomplete if the node is stale.
};

enum class ProposalDetail : std::uint8_t { state, effect, history };  // each includes the ones before it

struct ProposalReport {
  NumberedProposal numbered;
  Committee committee;
  ProposalDetail detail = ProposalDetail::state;
  std::string effect;                                  // lines on what an open proposal would change
  std::map<BlockNumber, std::int64_t> block_times_ms;  // of the blocks with votes; 0 if unknown
  std::string warnings;
  std::optional<Verdict> verdict = {};  // Only proposal_show() sets it.
};

struct ProposalRequest {
  std::string folder, group, from;
  std::string accounts = client::default_account_folder();
  std::string what;
  std::vector<std::string> values;
  std::uint64_t id = 0;
  std::uint32_t needed = 1;
  WantedPeriod period = {};
  bool disagrees = false, all = false;
  Risks accepted = {};
  net::ServerUrl rpc = {};  // If set, the native port of a node that is not in the directory.
};

struct ProposalList {
  std::string group;
  Committee committee;
  std::vector<NumberedProposal> proposals;  // newest first
  Verdict verdict = {};
};

// Connects to the group. Errors: unreachable, not_supported (the group has no committee).
Result<GovernedGroup> find_governed_group(const ProposalRequest& request);
// Proposes `what` with `values` and casts one vote. Unless an outage is accepted, it fails if the change would stall
// the group.
Result<ProposalReport> proposal_new(const ProposalRequest& request);
// Proposes, like proposal_new(), every feature that a new group has and this one can still enable. A committee that
// cannot make several changes together is asked to upgrade its rules instead. Returns nothing if nothing is missing.
Result<std::optional<ProposalReport>> proposal_protect(const ProposalRequest& request);
// Votes on proposal `id` with every key. Unless an outage is accepted, it fails if the vote would cost the group its
// quorum.
Result<ProposalReport> proposal_vote(const ProposalRequest& request);
// Withdraws proposal `id` as its proposer.
Result<ProposalReport> proposal_withdraw(const ProposalRequest& request);
// Returns proposal `id` with its effect and history.
Result<ProposalReport> proposal_show(const ProposalRequest& request);
// Returns the last 20 proposals, or `all`.
Result<ProposalList> proposal_list(const ProposalRequest& request);
// Lets the accounts in `values` sign for a governor. Returns false if more of its signers must request the same.
Result<bool> proposal_signers(const ProposalRequest& request);

}  // namespace hanse::admin
