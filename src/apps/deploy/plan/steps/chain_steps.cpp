// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/chain_steps.hpp"

#include <algorithm>

#include "admin/layout/trust_bundle.hpp"
#include "apps/deploy/plan/revocations.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/genesis_steps.hpp"
#include "apps/deploy/plan/steps/protection_steps.hpp"
#include "base/encoding/base64.hpp"
#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "crypto/x509/x509_revocation.hpp"

namespace hanse::deploy {
namespace {

using admin::Invitation;
using admin::NodeRequest;

// These are comments, so that other releases can read the file.
constexpr std::string_view kLostNodeTag = "# replaces the lost node ", kListsTag = "# revocation lists ";

// A host that was wiped, or whose disk is not mounted, must not silently become a new member.
bool has_requested_keys(const Context& context, const Process& node, const NodeRequest& request) {
  const auto& groups = context.state_of(node).groups;
  return std::ranges::all_of(request.groups, [&](const admin::RequestedGroup& group) {
    return !groups.contains(group.id) || groups.at(group.id).node_id == to_hex(group.node);
  });
}

bool is_current(const NodeRequest& request, const Process& node, const NodeRequest& draft) {
  const auto without_key = [](const admin::RequestedGroup& group) {
    return std::tuple(group.id, group.suite, group.governor);
  };
  return request.address == node.p2p_addresses.front() && request.chain_id == draft.chain_id &&
         request.authority == draft.authority &&
         std::ranges::equal(request.groups, draft.groups, {}, without_key, without_key);
}

// Returns the node's request, or null if the node has to be enrolled first.
const StoredRequest* plan_enrolment(const Context& context, const Process& node, Plan& plan) {
  const auto stored = context.local.own_requests.find(node.name);
  if (stored != context.local.own_requests.end()) {
    if (!has_requested_keys(context, node, stored->second.request))
      block_process(
          node.name,
          fmt::format("{0} on {1} does not have the consensus key that it was created with. If its volume is not "
                      "mounted, mount it. If its directory is lost, run `hanse deploy rebuild --host {1}`",
                      node.name, node.host),
          plan);
    if (context.is_known(node.host) && !context.hosts.at(node.host).has_agent)
      plan.notes.push_back(fmt::format(
          "{0} was created on {1}, which has no installation now. If it is lost, run `hanse deploy rebuild --host {1}`",
          node.name, node.host));
    if (is_current(stored->second.request, node, context.local.draft)) return &stored->second;
  }
  if (!context.is_known(node.host)) return nullptr;
  Step step{Action::create_keys, node.host, node.name, "sign a new request"};
  if (stored == context.local.own_requests.end()) {
    const bool has_keys = node.must_exist || context.state_of(node).files.contains(kConfigFile);
    step.summary = has_keys ? "record the existing consensus keys" : "create the consensus keys";
    if (!has_keys) step.details = describe_protection(node);
  }
  plan.steps.push_back(std::move(step));
  return nullptr;
}

std::string lost_node_lines(const Context& context) {
  std::string lines;
  for (const admin::GroupPlan& group : context.deployment.chain.groups) {
    if (!needs_sponsor(context, group.id)) continue;
    for (const Process& node : context.deployment.processes)
      if (node.kind == Kind::node && node.role == Role::removed && !context.node_id(node, group.id).empty())
        lines += fmt::format("{}{}\n", kLostNodeTag, context.node_id(node, group.id));
  }
  return lines;
}

std::string revocation_line(const Context& context) {
  const std::string lists =
      x509::keep_lists_of(trusted_authorities(context, kOrganisationCa), context.local.revocation_lists).value_or("");
  return lists.empty() ? "" : fmt::format("{}{}\n", kListsTag, to_base64(lists));
}

// Returns the requests that other organisations need: those of the sealers, or else those of the observers.
std::optional<std::vector<NodeRequest>> plan_own_requests(const Context& context, Plan& plan) {
  const std::vector<const Process*> nodes = context.active_nodes();
  const bool has_sealer = std::ranges::count(nodes, Role::sealer, &Process::role) > 0;
  std::vector<NodeRequest> requests;
  std::string text;
  bool is_complete = true;
  for (const Process* node : nodes) {
    const StoredRequest* stored = plan_enrolment(context, *node, plan);
    if (has_sealer && node->role != Role::sealer) continue;
    is_complete = is_complete && stored != nullptr;
    if (stored == nullptr) continue;
    requests.push_back(stored->request);
    text += (text.empty() ? "" : "\n") + stored->text;
  }
  if (!is_complete || requests.empty()) return std::nullopt;
  if (!context.deployment.founders.empty() || !context.deployment.invitation.empty() ||
      !context.deployment.members.empty())
    share_file(context, request_file(context.deployment.organisation),
               lost_node_lines(context) + former_authority_lines(own_former_authorities(context)) +
                   revocation_line(context) + text,
               plan);
  return requests;
}

// A removed organisation stays trusted until its nodes have left every group. While no node reports on a group, the
// trust stays as it is.
bool has_left(const Context& context, const std::string& organisation) {
  const auto& members = context.deployment.members;
  const auto member = std::ranges::find(members, organisation, &Member::name);
  if (member == members.end() || member->role != Role::removed) return false;
  const std::vector<NodeRequest>& requests = context.local.requests.at(organisation);
  const bool is_trusted = std::ranges::any_of(context.active_nodes(), [&](const Process* node) {
    const Files& files = context.state_of(*node).files;
    return files.contains(kTrustFile) && files.at(kTrustFile).contains(requests.front().authority);
  });
  for (const NodeRequest& request : requests)
    for (const admin::RequestedGroup& group : request.groups)
      if (const auto view = context.view_of(group.id); view ? view->has_member(to_hex(group.node)) : is_trusted)
        return false;
  for (const AddedGroup& added : context.deployment.added_groups)
    for (const NodeRequest& request : requests)
      for (const admin::RequestedGroup& group : request.groups)
        if (const auto view = context.view_of(added.id); view && view->has_member(to_hex(group.node))) return false;
  return true;
}

bool is_retired_by_partner(const Context& context, const std::string& name) {
  const auto former = context.local.former_authorities.find(admin::organisation_of(name));
  return former != context.local.former_authorities.end() && former->second.retired.contains(name);
}

Result<void> add_trust_and_peers(const Context& context, Invitation& chain) {
  const LocalState& local = context.local;
  const FormerAuthorities own = own_former_authorities(context);
  std::string authorities =
      local.draft.authority + own.trusted + (local.invitation ? local.invitation->authorities : "");
  std::set<std::string> peers;
  if (local.invitation) peers.insert(local.invitation->peers.begin(), local.invitation->peers.end());
  for (const Process* node : context.active_nodes())
    peers.insert(node->p2p_addresses.begin(), node->p2p_addresses.end());
  for (const auto& [organisation, requests] : local.requests)
    for (const NodeRequest& request : requests) {
      authorities += request.authority;
      if (has_left(context, organisation)) peers.erase(request.address);
      else peers.insert(request.address);
    }
  for (const auto& [organisation, former] : local.former_authorities) authorities += former.trusted;
  for (const std::string& authority : admin::split_certificates(authorities)) {
    const std::string name = TRY(x509::parse_certificate(authority)).name;
    if (!has_left(context, admin::organisation_of(name)) && !own.retired.contains(name) &&
        !is_retired_by_partner(context, name))
      chain.authorities = TRY(admin::add_authority(chain.authorities, authority));
  }
  chain.peers.assign(peers.begin(), peers.end());
  const std::string invited = local.invitation ? local.invitation->revocation_lists : "";
  // Signatures are checked first, or a forged list could displace the real one.
  const auto own_lists = TRY(x509::keep_lists_of(chain.authorities, local.revocation_lists));
  const auto invited_lists = TRY(x509::keep_lists_of(chain.authorities, invited));
  const std::string installed = installed_revocation_lists(context, kRevocationFile, chain.authorities);
  chain.revocation_lists = TRY(x509::merge_revocation_lists(installed, own_lists + invited_lists));
  return {};
}

// Deleting a line from the file must not disconnect an organisation that the chain still needs.
Result<void> check_no_authority_dropped(const Context& context, const Invitation& chain) {
  for (const Process* node : context.active_nodes()) {
    const ProcessState& state = context.state_of(*node);
    if (!state.files.contains(kTrustFile)) continue;
    const auto applied = state.record.digests.find(kTrustFile);
    if (applied != state.record.digests.end() && applied->second != content_digest(state.files.at(kTrustFile)))
      continue;
    for (const std::string& authority : admin::split_certificates(state.files.at(kTrustFile))) {
      const std::string name = TRY(x509::parse_certificate(authority)).name;
      if (TRY(admin::add_authority(chain.authorities, authority)) == chain.authorities) continue;
      const bool is_predecessor = context.local.predecessors.contains(name);
      if ((is_predecessor && context.deployment.replaced_authorities.contains(name)) ||
          is_retired_by_partner(context, name))
        continue;
      if (is_predecessor)
        return fail(Code::refused,
                    "{0} still trusts your earlier CA {1}. To replace it, add [ca {1}] with stage = trust", node->name,
                    name);
      if (admin::organisation_of(name) == context.deployment.organisation)
        return fail(Code::refused, "{} trusts your CA {}, but ca/ does not have it; restore ca/ from a backup",
                    node->name, name);
      if (!has_left(context, admin::organisation_of(name)))
        return fail(Risk::outage,
                    "{0} would stop trusting the CA {1}. To remove that member, set [organisation {2}] role = removed. "
                    "Otherwise, restore its entry and its request file, or add --accept outage",
                    node->name, name, admin::organisation_of(name));
    }
  }
  return {};
}

// Returns true if a file from another organisation is still missing.
bool add_missing_files(const Context& context, Plan& plan) {
  const Deployment& deployment = context.deployment;
  const std::string own = request_file(deployment.organisation);
  const std::size_t count = plan.waiting.size();
  for (const std::string& founder : deployment.founders)
    if (!context.local.requests.contains(founder))
      plan.waiting.push_back(
          fmt::format("send {} to {}, and put their {} next to deploy.ini", own, founder, request_file(founder)));
  if (!deployment.invitation.empty() && !context.local.invitation)
    plan.waiting.push_back(
        fmt::format("send {} to the members, and save their reply as {}", own, deployment.invitation));
  return plan.waiting.size() > count;
}

Result<std::optional<Invitation>> derive_chain(const Context& context, Plan& plan) {
  const auto own = plan_own_requests(context, plan);
  if (add_missing_files(context, plan)) return std::nullopt;
  Invitation chain{.groups = TRY(plan_geneses(context, own, plan))};
  if (chain.groups.empty()) return std::nullopt;
  TRY(add_trust_and_peers(context, chain));
  if (!context.accepts(Risk::outage)) TRY(check_no_authority_dropped(context, chain));
  for (const Member& member : context.deployment.members)
    if (member.role != Role::removed && std::ranges::count(context.deployment.founders, member.name) == 0)
      share_file(context, invitation_file(member.name), admin::to_text(chain), plan);
  return chain;
}

}  // namespace

std::optional<admin::Invitation> plan_chain(const Context& context, Plan& plan) {
  auto chain = derive_chain(context, plan);
  if (chain) return std::move(*chain);
  plan.errors.push_back(chain.error().text);
  return std::nullopt;
}

bool needs_sponsor(const Context& context, const std::string& group) {
  const auto view = context.view_of(group);
  const std::vector<const Process*> nodes = context.active_nodes();
  const auto is_removed = [](const Process& node) { return node.kind == Kind::node && node.role == Role::removed; };
  return view && std::ranges::any_of(context.deployment.processes, is_removed) && !nodes.empty() &&
         !context.state_of(*view->node).is_ready() && std::ranges::none_of(nodes, [&](const Process* node) {
           return view->has_member(context.node_id(*node, group));
         });
}

std::set<std::string> lost_nodes_in(std::string_view requests) {
  std::set<std::string> ids;
  for (const std::string& line : split(requests, '\n'))
    if (line.starts_with(kLostNodeTag)) ids.emplace(trimmed(std::string_view(line).substr(kLostNodeTag.size())));
  return ids;
}

Result<std::string> revocation_lists_in(std::string_view requests) {
  std::string lists;
  for (const std::string& line : split(requests, '\n'))
    if (line.starts_with(kListsTag))
      lists += "\n" + TRY(from_base64(trimmed(std::string_view(line).substr(kListsTag.size()))));
  if (!lists.empty()) TRY(x509::parse_revocation_lists(lists));
  return lists;
}

std::string request_file(const std::string& organisation) { return organisation + ".request"; }
std::string invitation_file(const std::string& organisation) { return organisation + ".invitation"; }

}  // namespace hanse::deploy
