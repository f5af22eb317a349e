// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a governor does: propose, look at proposals, vote. Each command speaks to a node that runs on this machine, and
// signs with the governance keys that lie in its folder.
#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/hex.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/admin/governance/execution_check.hpp"
#include "management/admin/governance/local_group.hpp"
#include "management/admin/governance/proposal_changes.hpp"
#include "management/admin/governance/proposal_report.hpp"
#include "management/admin/governance/quorum_check.hpp"

namespace hanse::cli {
namespace {

constexpr std::uint64_t kListed = 20;
constexpr int kWordsMax = 4 * static_cast<int>(precompiled::kChangesMax);

struct Options {
  std::string folder, group, from;
  std::string accounts = default_account_folder();
  std::string what;
  std::vector<std::string> values;
  std::uint64_t id = 0;
  std::uint32_t needed = 1;
  BlockNumber voting_blocks = precompiled::kVotingBlocks;
  bool disagrees = false, all = false, force = false;
};

struct Place {
  std::vector<LocalNode> nodes;
  GovernedGroup group;

  Result<std::vector<KeyPair>> keys(const Options& options) const {
    return keys_of({options.from, options.accounts, nodes}, group.id, group.client->suite(), group.committee);
  }
};

Result<Place> find_place(const Options& options) {
  auto local = find_local_group(options.folder, options.group);
  if (!local) return pass(local);
  GovernedGroup group{.url = local->url, .id = local->id, .client = std::move(local->client)};
  const auto governed = is_governed(*group.client);
  if (!governed) return pass(governed);
  if (!*governed)
    return fail(Code::not_supported, "group {} has no committee: anybody may change its members and settings",
                group.id);
  auto committee = ask_committee(*group.client);
  if (!committee) return pass(committee);
  group.committee = std::move(*committee);
  return Place{std::move(local->nodes), std::move(group)};
}

Result<Answer> proposal_new(const Options& options) {
  std::vector<std::string> words{options.what};
  words.insert(words.end(), options.values.begin(), options.values.end());
  auto changes = read_changes(words);
  if (!changes) return pass(changes);
  const auto place = find_place(options);
  if (!place) return pass(place);
  const bool is_newer = changes->size() > 1 || changes->front().type == ProposalType::threshold ||
                        changes->front().type == ProposalType::account_status ||
                        changes->front().type == ProposalType::mint;
  if (is_newer && place->group.committee.rules == 0)
    return fail(
        Code::not_supported,
        "the committee of group {} is of an older kind, which cannot decide that; once all nodes run this version, "
        "`hanse proposal new {} committee-rules {}` changes it",
        place->group.id, options.folder, kNewestCommitteeRules);
  const auto keys = place->keys(options);
  if (!keys) return pass(keys);
  // One vote: a person who proposes decides for himself, not for the others whose keys may lie here.
  const auto proposer = std::span(*keys).first(1);
  if (!options.force) {
    if (auto ready = check_members_upgraded(place->group.url, place->group.id, *changes); !ready) return pass(ready);
    const auto open = find_open(*place->group.client, place->group.committee, *changes);
    if (!open) return pass(open);
    const precompiled::CommitteeProposal fresh{.change = changes->front(),
                                               .more = {changes->begin() + 1, changes->end()}};
    if (auto safe = check_deciding_vote(place->group, *open ? (*open)->proposal : fresh, proposer); !safe)
      return pass(safe);
  }
  const auto warning = check_execution_rules(*place->group.client, *changes);
  if (!warning) return pass(warning);
  const auto made = propose(*place->group.client, place->group.committee, proposer, {*changes, options.voting_blocks});
  if (!made) return pass(made);
  auto answer = describe(place->group, *made, Shown::effect);
  if (answer) answer->text += describe_other_memberships(place->nodes, place->group.id, *changes) + *warning;
  return answer;
}

Result<Answer> proposal_vote(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  const auto keys = place->keys(options);
  if (!keys) return pass(keys);
  const auto before = ask_proposal(*place->group.client, place->group.committee, options.id);
  if (!before) return pass(before);
  if (before->proposal.status != ProposalStatus::open)
    return fail(Code::refused, "proposal {} is {}", options.id, text_of(before->proposal.status));
  if (!options.force && !options.disagrees)
    if (auto safe = check_deciding_vote(place->group, before->proposal, *keys); !safe) return pass(safe);
  const auto warning = check_execution_rules(*place->group.client, before->proposal.changes());
  if (!warning) return pass(warning);
  const auto after = vote(*place->group.client, place->group.committee, *keys, {options.id, !options.disagrees});
  auto answer = after ? describe(place->group, *after, Shown::state) : pass(after);
  if (answer) answer->text += *warning;
  return answer;
}

Result<Answer> proposal_withdraw(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  const auto keys = place->keys(options);
  if (!keys) return pass(keys);
  const auto proposal = ask_proposal(*place->group.client, place->group.committee, options.id);
  if (!proposal) return pass(proposal);
  const auto proposer = std::ranges::find_if(*keys, [&](const KeyPair& key) {
    const Governor* governor = governor_for(place->group.committee, address_of(key.suite, key.public_key));
    return governor != nullptr && governor->account == proposal->proposal.proposer;
  });
  const auto done = withdraw(*place->group.client, proposer == keys->end() ? keys->front() : *proposer, options.id);
  if (!done) return pass(done);
  const auto after = ask_proposal(*place->group.client, place->group.committee, options.id);
  return after ? describe(place->group, *after, Shown::state) : pass(after);
}

Result<Answer> proposal_show(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  const auto proposal = ask_proposal(*place->group.client, place->group.committee, options.id);
  return proposal ? describe(place->group, *proposal, Shown::history) : pass(proposal);
}

Result<Answer> proposal_list(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  const auto count = ask_proposal_count(*place->group.client);
  if (!count) return pass(count);
  Answer answer;
  JsonWriter json;
  json.begin_object().key("group").text(place->group.id).key("proposals").begin_array();
  for (std::uint64_t id = *count; id > 0 && (options.all || id + kListed > *count); --id) {
    const auto one = ask_proposal(*place->group.client, place->group.committee, id);
    if (!one) return pass(one);
    answer.text += fmt::format("{:>4}  {:<9}  {}\n", id, text_of(one->proposal.status), headline_of(one->proposal));
    write_proposal(json, *one, place->group.committee);
  }
  if (*count == 0)
    answer.text = fmt::format("group {} has had no proposal; make one with `hanse proposal new`", place->group.id);
  answer.json = json.end_array().end_object().take();
  return answer;
}

std::string signers_text(const Governor& governor) {
  if (governor.signers.empty()) return "";
  std::string text = fmt::format("; {} of these sign for it:", governor.signers_needed);
  for (const Signer& signer : governor.signers) text += " " + to_hex0x(signer.account);
  return text;
}

Result<Answer> proposal_governors(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  const Committee& committee = place->group.committee;
  Answer answer{fmt::format("group {} is governed by\n", place->group.id), {}};
  JsonWriter json;
  json.begin_object().key("group").text(place->group.id).key("rules").number(std::uint64_t{committee.rules});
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
    answer.text += fmt::format("  decisions about {} take {} %\n", name_of(threshold.subject), threshold.agreed);
    json.key(name_of(threshold.subject)).number(std::uint64_t{threshold.agreed});
  }
  answer.json = json.end_object().end_object().take();
  return answer;
}

// Of the governor for whom the first key signs.
Result<Answer> proposal_signers(const Options& options) {
  const auto place = find_place(options);
  if (!place) return pass(place);
  Governor wanted{.signers_needed = options.needed};
  for (const std::string& text : options.values) {
    const auto account = fixed_from_hex<Address::kSize>(text);
    if (!account) return fail(Code::bad_request, "\"{}\" is no address: {}", text, account.error().text);
    wanted.signers.push_back({*account});
  }
  auto keys = place->keys(options);
  if (!keys) return pass(keys);
  const auto governor_of_key = [&](const KeyPair& key) {
    return governor_for(place->group.committee, address_of(key.suite, key.public_key));
  };
  const Governor* own = governor_of_key(keys->front());
  std::erase_if(*keys, [&](const KeyPair& key) { return governor_of_key(key) != own; });
  const auto changed = set_signers(*place->group.client, *keys, wanted);
  if (!changed) return pass(changed);
  JsonWriter json;
  json.begin_object().key("changed").boolean(*changed).end_object();
  return Answer{*changed ? "they sign from now on" : "more of those who sign have to ask for the same", json.take()};
}

}  // namespace

void add_proposal(Commands& commands) {
  auto options = std::make_shared<Options>();
  CLI::App& noun = commands.noun("proposal", "what the committee of a group decides: members, settings, permissions");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<Answer> (*run)(const Options&), bool signs, bool takes_id) -> CLI::App& {
    CLI::App& app = commands.add(noun, verb, description, example, [options, run](Format) { return run(*options); });
    app.add_option("DIR", options->folder, "the chain's or a node's folder")->required();
    if (takes_id) app.add_option("ID", options->id, "the proposal's number")->required();
    app.add_option("--group", options->group, "the group; without it the first");
    if (!signs) return app;
    app.add_option("--from", options->from,
                   "the governor who signs, as for `hanse contract send`; without it the governance keys in DIR");
    app.add_option("--accounts", options->accounts, "the folder that keeps the accounts")->capture_default_str();
    return app;
  };
  CLI::App& fresh = add("new", "propose a change, or several that are made together, and agree to it",
                        "hanse proposal new /tmp/chain setting tx_count_limit 2000 and setting tx_gas_limit 500000000",
                        proposal_new, true, false);
  fresh.add_option("CHANGE", options->what, help_of_changes())->required()->check(CLI::IsMember(names_of_changes()));
  fresh.add_option("VALUES", options->values, "as CHANGE says; after `and` comes another change")
      ->required()
      ->expected(1, kWordsMax);
  fresh.add_option("--blocks", options->voting_blocks, "for how many blocks one can vote")
      ->check(CLI::Range(BlockNumber{0}, precompiled::kVotingBlocksMax))
      ->capture_default_str();
  CLI::App& voting = add(
      "vote",
      "agree to a proposal, with each governance key in DIR that has not voted; the vote that decides carries it out",
      "hanse proposal vote /tmp/chain 3", proposal_vote, true, true);
  voting.add_flag("--against", options->disagrees, "vote against it");
  for (CLI::App* app : {&fresh, &voting}) app->add_flag("--force", options->force, kForceHelp);
  add("list", "the last proposals", "hanse proposal list /tmp/chain", proposal_list, false, false)
      .add_flag("--all", options->all, "all of them");
  add("show", "what a proposal would do or did, who voted when, and who has not", "hanse proposal show /tmp/chain 3",
      proposal_show, false, true);
  add("governors", "who governs, and which thresholds are set", "hanse proposal governors /tmp/chain",
      proposal_governors, false, false);
  CLI::App& signers =
      add("signers", "let several accounts sign for one's own governor, which no others have to agree to",
          "hanse proposal signers /tmp/chain/node0 0x… 0x… 0x… --needed 2", proposal_signers, true, false);
  signers.add_option("ACCOUNTS", options->values, "who signs")
      ->required()
      ->expected(1, static_cast<int>(kSignerCountMax));
  signers.add_option("--needed", options->needed, "so many of them make up the vote")->capture_default_str();
  add("withdraw", "take back a proposal of one's own", "hanse proposal withdraw /tmp/chain 3", proposal_withdraw, true,
      true);
}

}  // namespace hanse::cli
