// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/run/vote.hpp"

#include <algorithm>

#include "admin/chain/organisation.hpp"
#include "admin/governance/execution_check.hpp"
#include "admin/governance/governance.hpp"
#include "admin/governance/proposal_effect.hpp"
#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "apps/deploy/run/remote_group.hpp"
#include "client/requests/accepting_client.hpp"

namespace hanse::deploy {
namespace {

Result<void> check_keeps_quorum(const GroupState& view, const std::vector<precompiled::ProposedChange>& changes) {
  admin::GroupMembers members{
      .sealers = sealers_of(view), .answering = node_ids_of(view.answering), .voting = voting_of(view)};
  std::ranges::copy(node_ids_of(view.observers), std::back_inserter(members.observers));
  const auto after =
      admin::members_after(members, view.working.empty() ? Rotation().seats : view.working.size(), changes);
  const auto reason = after ? admin::standstill(after->sealers, after->answering, after->voting) : std::nullopt;
  if (reason)
    return fail(Risk::outage,
                "the group would lose its quorum if the proposal passed: {}; to vote anyway, add --accept outage",
                *reason);
  return {};
}

}  // namespace

Result<std::string> vote_on_proposal(const Deployment& deployment, const VoteRequest& request) {
  const std::string group = request.group.empty() ? deployment.chain.groups.front().id : request.group;
  const auto local = TRY(load_local_state(deployment, {}));
  Fleet fleet(deployment, Fleet::Access::read);
  const auto hosts = TRY(fleet.observe());
  const PlanOptions options;
  const Context context{deployment, local, hosts, options};
  const auto view = context.view_of(group);
  if (!view) return fail(Code::unreachable, "no node serves group {}; run `hanse deploy status`", group);
  const auto client = client::accept_risks(
      TRY(connect_through_agents(fleet, deployment, group, *view->node, context.witness_for(*view, group))),
      request.accepted);
  const auto key = TRY(admin::load_governor(deployment.directory, client->suite()));
  const auto committee = TRY(admin::ask_committee(*client));
  const auto before = TRY(admin::ask_proposal(*client, committee, request.proposal)).proposal;
  if (before.status != admin::ProposalStatus::open)
    return fail(Code::refused, "proposal {} is no longer open: its status is {}", request.proposal,
                text_of(before.status));
  if (!request.accepted.has(Risk::outage) && !request.disagrees)
    TRY(check_keeps_quorum(*view->state, before.changes()));
  const auto warning = TRY(admin::check_execution_rules(*client, before.changes()));
  const auto after = TRY(admin::vote(*client, committee, std::span(&key, 1), {request.proposal, !request.disagrees}));
  return fmt::format("proposal {} ({}) is {}: {}{}", after.id, admin::words_of(after.proposal),
                     text_of(after.proposal.status), admin::votes_text(after, committee), warning);
}

}  // namespace hanse::deploy
