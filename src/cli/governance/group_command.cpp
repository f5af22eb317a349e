// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse group`.
#include <fmt/ranges.h>

#include "admin/chain/invitation.hpp"
#include "admin/governance/group_founding.hpp"
#include "admin/governance/group_lifecycle.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/command.hpp"
#include "cli/parser/risks.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

// Renders a line for each group of each node. In JSON they are the member "groups", which ends `object`.
Answer render_groups(const std::vector<ListedNode>& nodes, JsonWriter& object) {
  std::string text;
  object.key("groups").begin_array();
  for (const auto& [name, budget_mb, groups] : nodes) {
    text += budget_mb ? fmt::format("{}, memory budget {} MiB\n", name, *budget_mb) : name + "\n";
    for (const auto& [id, status, note, genesis] : groups) {
      text += fmt::format("  {:<12}  {}", id, status);
      object.begin_object().key("node").text(name).key("group").text(id).key("status").text(status);
      if (genesis) {
        const std::string_view suite = genesis->config.suite == Suite::sm ? "sm" : "standard";
        const std::string_view consensus = hanse::name_of(consensus_of(genesis->config));
        text += fmt::format("  {:<5}  {:<8}  {}", consensus, suite, spoken_digest(*genesis));
        object.key("consensus").text(consensus).key("suite").text(suite).key("digest").text(spoken_digest(*genesis));
      }
      text += note.empty() ? "\n" : fmt::format("  ({})\n", note);
      object.key("note").text(note);
      if (budget_mb) object.key("memory_budget_mb").number(std::uint64_t{*budget_mb});
      object.end_object();
    }
  }
  return {text, object.end_array().end_object().take()};
}

Result<Answer> show_groups(const GroupTarget& target) {
  const GroupListing listing = TRY(group_list(target));
  std::string notes;
  JsonWriter json;
  json.begin_object().key("errors").begin_array();
  for (const auto& [name, text] : listing.errors) {
    notes += fmt::format("error: {}: {}\n", name, text);
    json.begin_object().key("node").text(name).key("text").text(text).end_object();
  }
  json.end_array().key("proposed").begin_array();
  for (const auto& [id, file, decided_in, proposal, is_open] : listing.proposed) {
    const std::string join =
        fmt::format("hanse group join {} {} --in {}{}", target.folder, file, decided_in, is_open ? " --wait" : "");
    notes +=
        fmt::format("{} has not been joined: proposal {} of {} {}. Start it with `{}`{}\n", id, proposal, decided_in,
                    is_open ? "is awaiting votes" : "has passed", join, is_open ? " (waits for the vote)" : "");
    json.begin_object().key("group").text(id).key("genesis").text(file).key("in").text(decided_in);
    json.key("proposal").number(proposal).key("decided").boolean(!is_open).end_object();
  }
  Answer answer = render_groups(listing.nodes, json.end_array());
  answer.text += notes;
  answer.verdict = listing.verdict;
  return answer;
}

Answer undecided_departure(const GroupTarget& target, const std::vector<OpenProposal>& open) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("proposals").begin_array();
  for (const OpenProposal& one : open) {
    text += fmt::format("proposal {} is still open: {}\n", one.id, one.votes);
    json.number(one.id);
  }
  text += fmt::format(
      "Governors vote with `hanse proposal vote DIR NUMBER --group {}`. The group keeps running locally; repeat this "
      "command after the vote.\n",
      target.id);
  return {text, json.end_array().end_object().take()};
}

Result<Answer> run_status_change(const GroupTarget& target, GroupVerb verb) {
  const GroupChange change = TRY(change_group_status(target, verb, print_notice));
  if (!change.undecided.empty()) return undecided_departure(target, change.undecided);
  Answer answer = render_groups(change.nodes, JsonWriter().begin_object());
  answer.text += change.next_steps;
  return answer;
}

Result<Answer> show_founders(const FoundingRequest& request) {
  const Founders own = TRY(group_key(request, print_notice));
  std::vector<std::string> arguments;
  JsonWriter json;
  json.begin_object().key("sealers").begin_array();
  for (const NodeId& node : own.nodes) {
    json.text(to_hex(node));
    arguments.push_back("--sealer " + to_hex(node));
  }
  json.end_array().key("governors").begin_array();
  for (const Address& governor : own.governors) {
    json.text(to_hex0x(governor));
    arguments.push_back("--governor " + to_hex0x(governor));
  }
  return Answer{fmt::format("{}\n", fmt::join(arguments, " ")), json.end_array().end_object().take()};
}

Answer render_founding(const FoundedGroup& founded, bool waits) {
  const GroupConfig& config = founded.genesis.config;
  const std::string digest = spoken_digest(founded.genesis);
  std::string text = fmt::format("{} is the genesis of {}; fingerprint {}\n", founded.file, config.group_id, digest);
  JsonWriter json;
  json.begin_object().key("group").text(config.group_id).key("genesis").text(founded.file).key("digest").text(digest);
  json.key("web3_chain_id").number(config.web3_chain_id);
  if (founded.proposal) json.key("proposal").number(*founded.proposal).key("decided").boolean(!founded.open_votes);
  if (founded.open_votes) {
    const char* const then =
        waits ? "Waiting for the vote before starting the group locally"
              : "Run the same command locally after the vote (see `hanse group list`), or run it now with --wait";
    return {fmt::format("{}{}: {}\nSend the genesis to the other members. `hanse group join DIR FILE` votes for the "
                        "group and starts it once the proposal passes.\n{}.\n",
                        text, founded.state, *founded.open_votes, then),
            json.end_object().take()};
  }
  text += founded.proposal ? founded.state + "\n"
                           : "no committee has voted on this group; compare the fingerprint with the other members\n";
  Answer answer = render_groups(founded.nodes, json);
  answer.text = text + answer.text + founded.next_steps;
  return answer;
}

Result<Answer> run_founding(decltype(&group_new) operation, const FoundingRequest& request) {
  const FoundedGroup first = TRY(operation(request, print_notice));
  Answer answer = render_founding(first, request.waits);
  if (!request.waits) return answer;
  const auto on_wait = [&] { print_notice(answer.text); };
  const FoundedGroup joined = TRY(join_once_decided(request, first, on_wait, print_notice));
  return render_founding(joined, request.waits);
}

void add_target_options(Command& app, GroupTarget& target) {
  app.add_option("DIR", target.folder, "chain, organisation or node directory")->required();
  app.add_option("--node", target.nodes, "act only on these nodes, such as node0,node1")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_signer_options(Command& app, GroupTarget& target) {
  app.add_option("--from", target.from,
                 "signing account, as in `hanse contract send` (default: the governance keys in DIR)");
  app.add_option("--accounts", target.accounts, "directory containing account keys")->capture_default_str();
}

void add_status_verb(Commands& commands, Command& group, GroupVerb verb, const std::string& name,
                     const std::string& description) {
  const auto target = std::make_shared<GroupTarget>();
  target->verb = name;
  Command& app =
      commands.add(group, name, description, fmt::format("hanse group {} /tmp/chain trade --node node3", name),
                   [target, verb](Format) { return run_status_change(*target, verb); });
  add_target_options(app, *target);
  app.add_option("GROUP", target->id, "group ID")->required();
  if (verb == GroupVerb::leave) add_signer_options(app, *target);
  if (verb != GroupVerb::start && verb != GroupVerb::recover) add_risks(app, target->accepted, {kOutageRisk});
}

void add_founding_options(Command& app, FoundingRequest& options) {
  app.add_option("GROUP", options.id, "ID of the new group: 1 to 64 letters, digits, _ or -")->required();
  const auto add_list = [&app](const std::string& name, std::vector<std::string>& values, const std::string& help) {
    app.add_option(name, values, help + "; repeatable")->allow_extra_args(false);
  };
  add_list("--sealer", options.sealers, "node ID of an additional, remote sealer");
  add_list("--observer", options.observers, "node ID of an observer");
  add_list("--governor", options.governors, "additional governor account");
  add_list("--set", options.settings, "initial setting, such as tx_count_limit=2000");
  add_genesis_options(app, options.plan, options.open);
  app.get_option("--web3-chain-id")
      ->description("Ethereum chain ID (EIP-155; default: derived from the chain and group IDs)");
}

void add_group_founding(Commands& commands, Command& group) {
  const auto options = std::make_shared<FoundingRequest>();
  const auto add = [&](const std::string& verb, const std::string& description, const std::string& arguments,
                       auto run) {
    Command& app = commands.add(group, verb, description, fmt::format("hanse group {} {}", verb, arguments),
                                [options, verb, run](Format) {
                                  options->verb = verb;
                                  return run(*options);
                                });
    add_target_options(app, *options);
    return &app;
  };
  Command* key = add("key", "print the options that another organisation needs to include your nodes in a new group",
                     "./bank-b", show_founders);
  Command* found = add("new", "create a group and start it locally once it is approved",
                       "/tmp/chain trade --consensus raft", std::bind_front(run_founding, group_new));
  Command* join = add("join", "vote for a new group and start it locally once it is approved", "./bank-b trade.genesis",
                      std::bind_front(run_founding, group_join));
  add_founding_options(*found, *options);
  join->add_option("FILE", options->file, "the group's genesis file")->required();
  for (Command* app : {key, found}) app->add_flag("--sm", options->sm, "use SM2 and SM3");
  for (Command* app : {found, join}) {
    app->add_flag("--web3", options->web3, "serve the group to Ethereum clients at /groups/ID on the Web3 port");
    Option* in = app->add_option("--in", options->agreed_in,
                                 "existing group whose committee votes on the new group (default: the first group)");
    app->add_flag("--no-proposal", options->without_proposal, "skip the committee vote")->excludes(in);
    app->add_flag("--wait", options->waits, "wait for the vote, then start the group");
    add_signer_options(*app, *options);
  }
}

}  // namespace

void add_group(Commands& commands) {
  Command& group = commands.noun("group", "manage groups, the independent ledgers of a chain");
  const auto target = std::make_shared<GroupTarget>();
  add_target_options(commands.add(group, "list", "list each node's groups and their genesis fingerprints",
                                  "hanse group list /tmp/chain", [target](Format) { return show_groups(*target); }),
                     *target);
  add_group_founding(commands, group);
  add_status_verb(commands, group, GroupVerb::start, "start", "start a stopped group");
  add_status_verb(commands, group, GroupVerb::stop, "stop",
                  "stop a group on local nodes without removing them from the group");
  add_status_verb(commands, group, GroupVerb::leave, "leave",
                  "remove local nodes from a group, then stop the group on them");
  add_status_verb(commands, group, GroupVerb::remove, "remove",
                  "stop a group and mark it as removed; its data is kept");
  add_status_verb(commands, group, GroupVerb::recover, "recover", "undo `group remove`, leaving the group stopped");
  add_group_usage(commands, group);
}

}  // namespace hanse::cli
