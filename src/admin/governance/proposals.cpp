// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/proposals.hpp"

#include <charconv>
#include <nlohmann/json.hpp>

#include "admin/chain/organisation.hpp"
#include "admin/governance/execution_check.hpp"
#include "admin/governance/history_check.hpp"
#include "admin/governance/local_group.hpp"
#include "admin/governance/proposal_changes.hpp"
#include "admin/governance/proposal_effect.hpp"
#include "admin/process/default_group.hpp"
#include "admin/process/member_change.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/quorum_check.hpp"
#include "admin/process/stale_node.hpp"
#include "base/hex.hpp"
#include "client/requests/abi_text.hpp"
#include "client/requests/accepting_client.hpp"
#include "client/requests/built_in_calls.hpp"
#include "keys/key_file.hpp"
#include "node/config/paths.hpp"
#include "protocol/rotation.hpp"

namespace hanse::admin {
namespace {

constexpr std::uint64_t kListed = 20;

struct MemberForecast {
  GroupMembers before;
  std::optional<GroupMembers> after;  // empty if the sealers do not change
};

Result<MemberForecast> forecast_members(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  const auto members = TRY(ask_members(group.url, group.id));
  const auto setting = TRY(client::ask_setting(*group.client, kSeatsKey));
  std::size_t seats = Rotation().seats;
  std::from_chars(setting.data(), setting.data() + setting.size(), seats);
  return MemberForecast{members, members_after(members, seats, changes)};
}

// Describes what the changes do to the group's fault tolerance. Returns an empty string if they do nothing.
Result<std::string> effect_on_members(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  const auto forecast = TRY(forecast_members(group, changes));
  if (!forecast.after) return std::string();
  const GroupMembers &before = forecast.before, &after = *forecast.after;
  std::string text;
  if (after.sealers != before.sealers)
    text = fmt::format("  {}\n", change_text(before.sealers, after.sealers, before.voting));
  if (const auto why = standstill(after.sealers, after.answering, after.voting))
    text += fmt::format("  if the proposal passed now, the group would lose its quorum: {}\n", *why);
  return text;
}

// Describes the combined effect of an open proposal's changes.
Result<std::string> effect_of(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  std::string text;
  for (const ProposedChange& change : changes) {
    if (change.type != ProposalType::setting) continue;
    const auto before = TRY(client::ask_setting(*group.client, change.name));
    text += fmt::format("  {}: {} → {}\n", change.name, before.empty() ? "not set" : before, change.value);
  }
  return text + TRY(effect_on_members(group, changes));
}

std::int64_t query_block_time_ms(client::GroupClient& group, BlockNumber number) {
  const auto block = group.block(std::to_string(number));
  const auto json = block ? nlohmann::json::parse(*block, nullptr, false) : nlohmann::json();
  return json.is_object() ? json.value("timestamp", std::int64_t{0}) : 0;
}

Result<std::vector<KeyPair>> signing_keys(const GovernedGroup& group, const ProposalRequest& request) {
  const std::string file = fmt::format("{}/{}", request.folder, governor_file(group.client->suite()));
  if (!request.rpc.text.empty() && request.from.empty() && node::path_exists(file)) {
    const auto key = TRY(load_key_file(file));
    return std::vector{key};
  }
  return keys_of({request.from, request.accounts, group.nodes}, group.id, group.client->suite(), group.committee);
}

// Fails with Code::refused if the votes of `keys` would pass the proposal and cost the group its quorum or history.
// The node checks each vote too, unless it runs release 0.4.0.
Result<void> check_deciding_vote(const ProposalRequest& request, const GovernedGroup& group,
                                 const precompiled::CommitteeProposal& proposal, std::span<const KeyPair> keys) {
  if (request.accepted.has(Risk::outage) && request.accepted.has(Risk::data_loss)) return {};
  std::vector<Address> voters;
  for (const KeyPair& key : keys) voters.push_back(address_of(key.suite, key.public_key));
  if (!would_pass(proposal, group.committee, voters)) return {};
  const auto forecast = TRY(forecast_members(group, proposal.changes()));
  if (forecast.after && !request.accepted.has(Risk::outage))
    TRY(check_quorum(group.id, forecast.after->sealers, *forecast.after));
  if (request.accepted.has(Risk::data_loss)) return {};
  std::set<NodeId> leaving;
  for (const ProposedChange& change : proposal.changes())
    if (const auto node = fixed_from_hex<NodeId::kSize>(change.name); node && change.type == ProposalType::node_removal)
      leaving.insert(*node);
  return check_history_kept(group.url, group.id, forecast.before, leaving);
}

// Returns a line for each other group that a node remains in after `changes` remove it from `group`.
std::string describe_other_memberships(std::span<const LocalNode> nodes, const std::string& group,
                                       const std::vector<ProposedChange>& changes) {
  if (std::ranges::count(changes, ProposalType::node_removal, &ProposedChange::type) == 0) return "";
  const auto groups = query_running_groups(nodes);
  if (!groups) return "\nThe other groups could not be checked: " + groups.error().text;
  std::string text;
  for (const RunningGroup& other : *groups)
    for (const ProposedChange& change : changes) {
      if (other.id == group || change.type != ProposalType::node_removal) continue;
      const auto node = fixed_from_hex<NodeId::kSize>(change.name);
      if (node && member_ids(other.members).contains(*node))
        text += fmt::format(
            "\nThis applies to group {0} only. Node {1:.16} is also a member of group {2}: repeat the "
            "proposal with --group {2} to remove it there.",
            group, change.name, other.id);
    }
  return text;
}

// Works out what a proposal would do to its group, and when its votes were cast.
// Queries the group for as much as `detail` needs.
Result<ProposalReport> report_proposal(const GovernedGroup& group, const NumberedProposal& one, ProposalDetail detail) {
  ProposalReport report{one, group.committee, detail};
  if (detail != ProposalDetail::state && one.proposal.status == ProposalStatus::open)
    report.effect = TRY(effect_of(group, one.proposal.changes()));
  if (detail != ProposalDetail::history) return report;
  for (const precompiled::CommitteeVote& vote : one.all_votes)
    if (vote.number != 0) report.block_times_ms[vote.number] = query_block_time_ms(*group.client, vote.number);
  return report;
}

Result<GovernedGroup> connect_to_group(const ProposalRequest& request) {
  if (request.rpc.text.empty()) {
    auto local = TRY(find_local_group(request.folder, request.group));
    return GovernedGroup{
        .url = local.url, .id = local.id, .client = std::move(local.client), .nodes = std::move(local.nodes)};
  }
  GovernedGroup group{.url = net::with_environment(request.rpc), .id = request.group};
  if (group.id.empty()) group.id = query_default_group(group.url);
  group.client = TRY(client::connect_native(group.url, group.id, client::IfStale::read_local_head));
  return group;
}

}  // namespace

Result<GovernedGroup> find_governed_group(const ProposalRequest& request) {
  auto group = TRY(connect_to_group(request));
  group.client = client::accept_risks(std::move(group.client), request.accepted);
  group.verdict = check_is_current(group.url, group.id);
  const bool has_committee = TRY(is_governed(*group.client));
  if (!has_committee && !group.verdict.has_passed())
    return fail(Code::not_current, "this node knows no committee; {}", group.verdict.unchecked().front());
  if (!has_committee)
    return fail(
        Code::not_supported,
        "group {} has no committee: anyone can change its members and settings. Create one with `hanse committee new`",
        group.id);
  group.committee = TRY(ask_committee(*group.client));
  return group;
}

Result<ProposalReport> proposal_new(const ProposalRequest& request) {
  std::vector<std::string> arguments{request.what};
  arguments.insert(arguments.end(), request.values.begin(), request.values.end());
  auto changes = TRY(read_changes(arguments));
  const GovernedGroup group = TRY(find_governed_group(request));
  const bool is_newer = changes.size() > 1 || changes.front().type == ProposalType::threshold ||
                        changes.front().type == ProposalType::account_status ||
                        changes.front().type == ProposalType::mint;
  if (is_newer && group.committee.rules == 0)
    return fail(Code::not_supported,
                "the committee of group {} uses older rules that do not support this proposal; once all nodes run this "
                "version, upgrade it with `hanse proposal new {} committee-rules {}`",
                group.id, request.folder, kNewestCommitteeRules);
  const auto keys = TRY(signing_keys(group, request));
  // Proposing casts one vote, even if the keys of other governors are in this directory.
  const auto proposer = std::span(keys).first(1);
  if (!request.accepted.has(Risk::outage)) TRY(check_members_upgraded(group.url, group.id, changes));
  const auto open = TRY(find_open(*group.client, group.committee, changes));
  const precompiled::CommitteeProposal fresh{.change = changes.front(), .more = {changes.begin() + 1, changes.end()}};
  TRY(check_deciding_vote(request, group, open ? open->proposal : fresh, proposer));
  const auto warning = TRY(check_execution_rules(*group.client, changes));
  const auto made = TRY(propose(*group.client, group.committee, proposer, {changes, request.period}));
  auto report = report_proposal(group, made, ProposalDetail::effect);
  if (report) report->warnings = describe_other_memberships(group.nodes, group.id, changes) + warning;
  return report;
}

Result<std::optional<ProposalReport>> proposal_protect(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  ProposalRequest proposal = request;
  if (group.committee.rules < kNewestCommitteeRules) {
    proposal.what = "committee-rules";
    proposal.values = {std::to_string(kNewestCommitteeRules)};
    auto report = TRY(proposal_new(proposal));
    report.warnings += "\nOnce this proposal has passed, run this command again to propose the features.";
    return report;
  }
  proposal.what = "setting";
  for (const std::string& key : protection_keys()) {
    if (TRY(client::ask_setting(*group.client, key)) == "1") continue;
    if (!proposal.values.empty()) proposal.values.insert(proposal.values.end(), {"and", "setting"});
    proposal.values.insert(proposal.values.end(), {key, "1"});
  }
  if (proposal.values.empty()) return std::nullopt;
  return TRY(proposal_new(proposal));
}

Result<ProposalReport> proposal_vote(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  const auto keys = TRY(signing_keys(group, request));
  const auto before = TRY(ask_proposal(*group.client, group.committee, request.id));
  if (before.proposal.status != ProposalStatus::open)
    return fail(Code::refused, "proposal {} is {}", request.id, text_of(before.proposal.status));
  if (!request.disagrees) TRY(check_deciding_vote(request, group, before.proposal, keys));
  const auto warning = TRY(check_execution_rules(*group.client, before.proposal.changes()));
  const auto after = vote(*group.client, group.committee, keys, {request.id, !request.disagrees});
  auto report = after ? report_proposal(group, *after, ProposalDetail::state) : pass(after);
  if (report) report->warnings = warning;
  return report;
}

Result<ProposalReport> proposal_withdraw(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  const auto keys = TRY(signing_keys(group, request));
  const auto proposal = TRY(ask_proposal(*group.client, group.committee, request.id));
  const auto proposer = std::ranges::find_if(keys, [&](const KeyPair& key) {
    const Governor* governor = governor_for(group.committee, address_of(key.suite, key.public_key));
    return governor != nullptr && governor->account == proposal.proposal.proposer;
  });
  TRY(withdraw(*group.client, proposer == keys.end() ? keys.front() : *proposer, request.id));
  const auto after = TRY(ask_proposal(*group.client, group.committee, request.id));
  return report_proposal(group, after, ProposalDetail::state);
}

Result<ProposalReport> proposal_show(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  const auto proposal = ask_proposal(*group.client, group.committee, request.id);
  if (!proposal && !group.verdict.has_passed())
    return fail(Code::not_current, "{}; {}", proposal.error().text, group.verdict.unchecked().front());
  if (!proposal) return pass(proposal);
  auto report = TRY(report_proposal(group, *proposal, ProposalDetail::history));
  report.verdict = group.verdict;
  return report;
}

Result<ProposalList> proposal_list(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  const auto count = TRY(ask_proposal_count(*group.client));
  ProposalList list{group.id, group.committee, {}, group.verdict};
  for (std::uint64_t id = count; id > 0 && (request.all || id + kListed > count); --id)
    list.proposals.push_back(TRY(ask_proposal(*group.client, group.committee, id)));
  return list;
}

// Applies to the governor that the first key signs for.
Result<bool> proposal_signers(const ProposalRequest& request) {
  const GovernedGroup group = TRY(find_governed_group(request));
  Governor wanted{.signers_needed = request.needed};
  for (const std::string& text : request.values) wanted.signers.push_back({TRY(client::parse_address(text))});
  auto keys = TRY(signing_keys(group, request));
  const auto governor_of_key = [&](const KeyPair& key) {
    return governor_for(group.committee, address_of(key.suite, key.public_key));
  };
  const Governor* own = governor_of_key(keys.front());
  std::erase_if(keys, [&](const KeyPair& key) { return governor_of_key(key) != own; });
  return set_signers(*group.client, keys, wanted);
}

}  // namespace hanse::admin
