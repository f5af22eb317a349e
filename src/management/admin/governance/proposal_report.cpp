// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/admin/governance/proposal_report.hpp"

#include <fmt/chrono.h>

#include <charconv>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "management/admin/governance/member_change.hpp"
#include "management/admin/name_list.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/governance/proposal_effect.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "protocol/rotation.hpp"

namespace hanse::admin {
namespace {

struct MemberForecast {
  GroupMembers before;
  std::optional<GroupMembers> after;  // empty if the sealers do not change
};

Result<MemberForecast> forecast_members(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  const auto members = ask_members(group.url, group.id);
  if (!members) return pass(members);
  const auto setting = ask_setting(*group.client, kSeatsKey);
  if (!setting) return pass(setting);
  std::size_t seats = Rotation().seats;
  std::from_chars(setting->data(), setting->data() + setting->size(), seats);
  return MemberForecast{*members, members_after(*members, seats, changes)};
}

// Describes what the changes do to the group's fault tolerance. Returns an empty string if they do nothing.
Result<std::string> effect_on_members(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  const auto forecast = forecast_members(group, changes);
  if (!forecast) return pass(forecast);
  if (!forecast->after) return std::string();
  const GroupMembers &before = forecast->before, &after = *forecast->after;
  std::string text;
  if (after.sealers != before.sealers)
    text = fmt::format("  {}\n", change_text(before.sealers, after.sealers, before.voting));
  if (const auto why = standstill(after.sealers, after.answering, after.voting))
    text += fmt::format("  if it passed at this moment, the group would lose its quorum: {}\n", *why);
  return text;
}

// What the changes of an open proposal make of the group, as all of them leave it.
Result<std::string> effect_of(const GovernedGroup& group, const std::vector<ProposedChange>& changes) {
  std::string text;
  for (const ProposedChange& change : changes) {
    if (change.type != ProposalType::setting) continue;
    const auto before = ask_setting(*group.client, change.name);
    if (!before) return pass(before);
    text += fmt::format("  {}: {} → {}\n", change.name, before->empty() ? "not set" : *before, change.value);
  }
  const auto members = effect_on_members(group, changes);
  return members ? Result<std::string>(text + *members) : pass(members);
}

void write_change(JsonWriter& json, const ProposedChange& change, const std::string* replaced) {
  json.begin_object().key("type").number(std::uint64_t{static_cast<std::uint8_t>(change.type)});
  json.key("change").text(words_of(change));
  if (replaced != nullptr) json.key("before").text(*replaced);
  json.end_object();
}

void write_votes(JsonWriter& json, const NumberedProposal& one) {
  json.key("votes").begin_array();
  for (const precompiled::CommitteeVote& vote : one.all_votes) {
    json.begin_object().key("governor").hex(vote.governor).key("signer").hex(vote.voter());
    json.key("agrees").boolean(vote.agrees).key("block").number(vote.number);
    json.key("counts").boolean(vote.counted).end_object();
  }
  json.end_array();
}

// Several changes have a line each.
std::string changes_text(const NumberedProposal& one) {
  const auto changes = one.proposal.changes();
  const auto& replaced = one.proposal.replaced;
  const auto line = [&](std::size_t i) {
    std::string text = words_of(changes[i]);
    if (i < replaced.size()) text += replaced[i].empty() ? "" : fmt::format(" (before: {})", replaced[i]);
    return text;
  };
  if (changes.size() == 1) return fmt::format("proposal {}: {}\n", one.id, line(0));
  std::string text = fmt::format("proposal {}: {} changes, all of them or none\n", one.id, changes.size());
  for (std::size_t i = 0; i < changes.size(); ++i) text += fmt::format("  {}. {}\n", i + 1, line(i));
  return text;
}

// "block 12, 2026-01-31 10:00:00 UTC"; a committee with rules 0 wrote down no block.
std::string time_text(GroupClient& group, BlockNumber number) {
  if (number == 0) return "in an unknown block";
  const auto block = group.block(std::to_string(number));
  const auto json = block ? nlohmann::json::parse(*block, nullptr, false) : nlohmann::json();
  const std::int64_t ms = json.is_object() ? json.value("timestamp", std::int64_t{0}) : 0;
  if (ms == 0) return fmt::format("block {}", number);
  return fmt::format("block {}, {:%F %T} UTC", number, fmt::gmtime(static_cast<std::time_t>(ms / 1000)));
}

// Who voted when: the first vote is that of who made the proposal.
std::string history_text(const GovernedGroup& group, const NumberedProposal& one) {
  std::string text;
  for (const precompiled::CommitteeVote& vote : one.all_votes) {
    text += fmt::format("\n  {}: {} {}", time_text(*group.client, vote.number), to_hex0x(vote.voter()),
                        &vote == one.all_votes.data() ? "proposes it"
                        : vote.agrees                 ? "agrees"
                                                      : "disagrees");
    if (vote.signer) text += fmt::format(" for {}", to_hex0x(vote.governor));
    if (!vote.counted) text += ", which does not count";
  }
  const auto missing =
      one.proposal.status == ProposalStatus::open ? missing_votes(one, group.committee) : std::vector<std::string>();
  if (missing.size() > kNamedMax)
    for (const std::string& governor : missing) text += fmt::format("\n  not yet: {}", governor);
  return text;
}

std::string state_text(const GovernedGroup& group, const NumberedProposal& one) {
  const precompiled::CommitteeProposal& proposal = one.proposal;
  if (proposal.status == ProposalStatus::open)
    return fmt::format("  open until block {}: {}\n", proposal.deadline, votes_text(one, group.committee));
  if (proposal.decided == 0) return fmt::format("  {}\n", text_of(proposal.status));
  return fmt::format("  {} in block {}: {} of {} agreed, {} disagreed\n", text_of(proposal.status), proposal.decided,
                     proposal.agreed, proposal.weight, proposal.disagreed);
}

}  // namespace

void write_proposal(JsonWriter& json, const NumberedProposal& one, const Committee& committee) {
  const precompiled::CommitteeProposal& proposal = one.proposal;
  const auto now = tally_of(proposal, committee);
  const bool is_decided = proposal.decided != 0;
  json.begin_object().key("id").number(one.id).key("status").text(text_of(proposal.status));
  json.key("type").number(std::uint64_t{static_cast<std::uint8_t>(shown_change(proposal).type)});
  json.key("change").text(words_of(proposal)).key("proposer").hex(proposal.proposer);
  json.key("deadline").number(proposal.deadline);
  json.key("agree").number(is_decided ? proposal.agreed : now.agreed);
  json.key("disagree").number(is_decided ? proposal.disagreed : now.voted - now.agreed);
  json.key("weight").number(is_decided ? proposal.weight : now.total).key("changes").begin_array();
  const auto changes = proposal.changes();
  for (std::size_t i = 0; i < changes.size(); ++i)
    write_change(json, changes[i], i < proposal.replaced.size() ? &proposal.replaced[i] : nullptr);
  json.end_array();
  if (is_decided) json.key("decided").number(proposal.decided);
  write_votes(json, one);
  json.end_object();
}

Result<void> check_deciding_vote(const GovernedGroup& group, const precompiled::CommitteeProposal& proposal,
                                 std::span<const KeyPair> keys) {
  std::vector<Address> voters;
  for (const KeyPair& key : keys) voters.push_back(address_of(key.suite, key.public_key));
  if (!would_pass(proposal, group.committee, voters)) return {};
  const auto forecast = forecast_members(group, proposal.changes());
  if (!forecast) return pass(forecast);
  return forecast->after ? check_quorum(group.id, forecast->after->sealers, *forecast->after) : Result<void>();
}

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

Result<Answer> describe(const GovernedGroup& group, const NumberedProposal& one, Shown shown) {
  Answer answer{changes_text(one), {}};
  if (shown != Shown::state && one.proposal.status == ProposalStatus::open) {
    const auto effect = effect_of(group, one.proposal.changes());
    if (!effect) return pass(effect);
    answer.text += *effect;
  }
  answer.text += state_text(group, one) + fmt::format("  made by {}", to_hex0x(one.proposal.proposer));
  if (shown == Shown::history) answer.text += history_text(group, one);
  JsonWriter json;
  write_proposal(json, one, group.committee);
  answer.json = json.take();
  return answer;
}

}  // namespace hanse::admin
