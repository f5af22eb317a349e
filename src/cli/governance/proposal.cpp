// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse proposal`.
#include <fmt/chrono.h>

#include "admin/governance/proposal_changes.hpp"
#include "admin/governance/proposals.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/display/name_list.hpp"
#include "base/hex.hpp"
#include "cli/client/rpc_options.hpp"
#include "cli/command.hpp"
#include "cli/governance/period_options.hpp"
#include "cli/parser/risks.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr int kWordsMax = 4 * static_cast<int>(precompiled::kChangesMax);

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
  std::string text = fmt::format("proposal {}: {} changes, applied atomically\n", one.id, changes.size());
  for (std::size_t i = 0; i < changes.size(); ++i) text += fmt::format("  {}. {}\n", i + 1, line(i));
  return text;
}

// Returns "block 12, 2026-01-31 10:00:00 UTC". Committees with rules 0 did not record the block.
std::string time_text(const ProposalReport& report, BlockNumber number) {
  if (number == 0) return "unknown block";
  const std::int64_t ms = report.block_times_ms.at(number);
  if (ms == 0) return fmt::format("block {}", number);
  return fmt::format("block {}, {:%F %T} UTC", number, fmt::gmtime(static_cast<std::time_t>(ms / 1000)));
}

// Lists the votes in order. The first is the proposer's.
std::string history_text(const ProposalReport& report) {
  const NumberedProposal& one = report.numbered;
  std::string text;
  for (const precompiled::CommitteeVote& vote : one.all_votes) {
    text += fmt::format("\n  {}: {} {}", time_text(report, vote.number), to_hex0x(vote.voter()),
                        &vote == one.all_votes.data() ? "proposes"
                        : vote.agrees                 ? "agrees"
                                                      : "disagrees");
    if (vote.signer) text += fmt::format(" for {}", to_hex0x(vote.governor));
    if (!vote.counted) text += ", not counted";
  }
  const auto missing =
      one.proposal.status == ProposalStatus::open ? missing_votes(one, report.committee) : std::vector<std::string>();
  if (missing.size() > kNamedMax)
    for (const std::string& governor : missing) text += fmt::format("\n  has not voted: {}", governor);
  return text;
}

std::string state_text(const Committee& committee, const NumberedProposal& one) {
  const precompiled::CommitteeProposal& proposal = one.proposal;
  if (proposal.status == ProposalStatus::open)
    return fmt::format("  open until {}: {}\n", proposal.expiry().text(), votes_text(one, committee));
  if (proposal.decided == 0) return fmt::format("  {}\n", text_of(proposal.status));
  return fmt::format("  {} in block {}: {} of {} agreed, {} disagreed\n", text_of(proposal.status), proposal.decided,
                     proposal.agreed, proposal.weight, proposal.disagreed);
}

void write_proposal(JsonWriter& json, const NumberedProposal& one, const Committee& committee) {
  const precompiled::CommitteeProposal& proposal = one.proposal;
  const auto now = tally_of(proposal, committee);
  const bool is_decided = proposal.decided != 0;
  json.begin_object().key("id").number(one.id).key("status").text(text_of(proposal.status));
  json.key("type").number(std::uint64_t{static_cast<std::uint8_t>(shown_change(proposal).type)});
  json.key("change").text(words_of(proposal)).key("proposer").hex(proposal.proposer);
  json.key("deadline").number(proposal.deadline);
  if (proposal.expiry().is_timed()) json.key("expires").text(proposal.expiry().text());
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

Answer render_proposal(const ProposalReport& report) {
  const NumberedProposal& one = report.numbered;
  std::string text = changes_text(one) + report.effect + state_text(report.committee, one);
  text += fmt::format("  proposed by {}", to_hex0x(one.proposal.proposer));
  if (report.detail == ProposalDetail::history) text += history_text(report);
  JsonWriter json;
  write_proposal(json, one, report.committee);
  return {text + report.warnings, json.take(), kDone, report.verdict};
}

Answer render_protection(const std::optional<ProposalReport>& report) {
  return report ? render_proposal(*report) : Answer{"the group has every feature that it can enable", "{}"};
}

Answer render_proposals(const ProposalList& list) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("group").text(list.group).key("proposals").begin_array();
  for (const NumberedProposal& one : list.proposals) {
    text += fmt::format("{:>4}  {:<9}  {}\n", one.id, text_of(one.proposal.status), headline_of(one.proposal));
    write_proposal(json, one, list.committee);
  }
  if (list.proposals.empty())
    text = fmt::format("group {} has no proposals; create one with `hanse proposal new`", list.group);
  return {text, json.end_array().end_object().take(), kDone, list.verdict};
}

Answer render_signers(bool changed) {
  return {changed ? "signers updated" : "recorded; more of the current signers must submit the same change",
          JsonWriter().begin_object().key("changed").boolean(changed).end_object().take()};
}

std::string signers_text(const Governor& governor) {
  if (governor.signers.empty()) return "";
  std::string text = fmt::format("; requires {} of these signers:", governor.signers_needed);
  for (const Signer& signer : governor.signers) text += " " + to_hex0x(signer.account);
  return text;
}

Answer render_governors(const GovernedGroup& group) {
  const Committee& committee = group.committee;
  Answer answer{fmt::format("group {} is governed by\n", group.id), {}, kDone, group.verdict};
  JsonWriter json;
  json.begin_object().key("group").text(group.id).key("rules").number(std::uint64_t{committee.rules});
  json.key("governors").begin_array();
  for (const Governor& governor : committee.governors) {
    answer.text +=
        fmt::format("  {} with weight {}{}\n", to_hex0x(governor.account), governor.weight, signers_text(governor));
    json.begin_object().key("account").hex(governor.account).key("weight").number(std::uint64_t{governor.weight});
    json.key("signers").begin_array();
    for (const Signer& signer : governor.signers) json.hex(signer.account);
    json.end_array().key("signers_needed").number(std::uint64_t{governor.signers_needed}).end_object();
  }
  json.end_array().key("thresholds").begin_object();
  for (const Threshold& threshold : committee.thresholds) {
    answer.text += fmt::format("  decisions about {} require {} %\n", name_of(threshold.subject), threshold.agreed);
    json.key(name_of(threshold.subject)).number(std::uint64_t{threshold.agreed});
  }
  answer.json = json.end_object().end_object().take();
  return answer;
}

}  // namespace

void add_proposal(Commands& commands) {
  auto options = std::make_shared<ProposalRequest>();
  Command& noun = commands.noun("proposal", "propose and vote on changes to members, settings and permissions");
  const auto add = [&](const char* verb, const char* description, const char* example, auto run, auto to_answer,
                       bool signs, bool takes_id) -> Command& {
    Command& app =
        commands.add(noun, verb, description, example, [=](Format) { return render_with(to_answer, run(*options)); });
    app.add_option("DIR", options->folder, "chain or node directory")->required();
    if (takes_id) app.add_option("ID", options->id, "proposal ID")->required();
    app.add_option("--group", options->group, "group ID (default: the first group; with --rpc, group0 or else 1)");
    app.add_option("--rpc", options->rpc.text, "URL of a FISCO BCOS endpoint to use instead of a node in DIR");
    add_credential_options(app, options->rpc.credentials);
    if (!signs) return app;
    app.add_option("--from", options->from,
                   "signing account, as in `hanse contract send` (default: the governance keys in DIR)");
    app.add_option("--accounts", options->accounts, "directory containing account keys")->capture_default_str();
    return app;
  };
  Command& fresh = add("new", "create a proposal with one or more changes, and vote for it",
                       "hanse proposal new /tmp/chain setting tx_count_limit 2000 and setting tx_gas_limit 500000000",
                       proposal_new, render_proposal, true, false);
  fresh.add_option("CHANGE", options->what, help_of_changes())->required()->one_of(names_of_changes());
  fresh.add_option("VALUES", options->values, "arguments for CHANGE; separate multiple changes with `and`")
      ->required()
      ->expected(1, kWordsMax);
  add_period_options(fresh, {"--expiry", "--expiry-blocks,--blocks", "voting period"}, options->period,
                     {.usual = {precompiled::kVotingBlocks, precompiled::kVotingSeconds},
                      .max = {precompiled::kVotingBlocksMax, precompiled::kVotingSecondsMax},
                      .blocks_min = 0});
  Command& voting = add(
      "vote", "vote with every governance key in DIR that has not yet voted; the deciding vote applies the proposal",
      "hanse proposal vote /tmp/chain 3", proposal_vote, render_proposal, true, true);
  voting.add_flag("--against", options->disagrees, "vote against the proposal");
  for (Command* app : {&fresh, &voting})
    add_risks(*app, options->accepted, {kOutageRisk, kHistoryRisk, kIrreversibleRisk});
  Command& protecting =
      add("protect", "propose every feature that new groups have and this group lacks",
          "hanse proposal protect /tmp/chain --accept irreversible", proposal_protect, render_protection, true, false);
  add_risks(protecting, options->accepted, {kOutageRisk, kIrreversibleRisk});
  add("list", "list recent proposals", "hanse proposal list /tmp/chain", proposal_list, render_proposals, false, false)
      .add_flag("--all", options->all, "list all proposals");
  add("show", "show a proposal's changes and votes", "hanse proposal show /tmp/chain 3", proposal_show, render_proposal,
      false, true);
  add("governors", "show the governors and voting thresholds", "hanse proposal governors /tmp/chain",
      find_governed_group, render_governors, false, false);
  Command& signers = add("signers", "make your governor a multi-signature account, without a committee vote",
                         "hanse proposal signers /tmp/chain/node0 0x… 0x… 0x… --needed 2", proposal_signers,
                         render_signers, true, false);
  signers.add_option("ACCOUNTS", options->values, "signer addresses")
      ->required()
      ->expected(1, static_cast<int>(kSignerCountMax));
  signers.add_option("--needed", options->needed, "number of signatures required for a vote")->capture_default_str();
  add("withdraw", "withdraw your own proposal", "hanse proposal withdraw /tmp/chain 3", proposal_withdraw,
      render_proposal, true, true);
}

}  // namespace hanse::cli
