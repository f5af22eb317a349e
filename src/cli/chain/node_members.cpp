// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/key_replacement.hpp"
#include "admin/governance/membership.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/report_output.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

std::string_view describe_step(Step step) {
  return step == Step::seal ? "seals" : step == Step::observe ? "observes" : "is removed";
}

std::string membership_text(const MembershipResult& result, const std::string& folder) {
  std::string text;
  for (const auto& [before, sealers, proposal, governor] : result.groups) {
    if (proposal) text += fmt::format("proposal {} is still open: ", proposal->id);
    text += fmt::format("{} {} in group {}: {}\n", result.node, describe_step(result.step), before.group,
                        change_text(before.members.sealers, sealers, before.members.voting));
    if (governor) text += fmt::format("  its governor {} leaves the committee\n", to_hex0x(*governor));
    if (proposal)
      text += fmt::format("  {}\nGovernors vote with `hanse proposal vote {} {} --group {}`.\n", proposal->votes,
                          folder, proposal->id, before.group);
  }
  const auto keeps_governor = [](const MembershipResult::Group& group) { return !group.governor; };
  if (result.step == Step::leave && std::ranges::any_of(result.groups, keeps_governor))
    text +=
        "The node's governor, if it has one, keeps its vote. If the node's keys were stolen, see "
        "docs/operate/runbooks/network.md#stolen-node-key\n";
  if (result.has_remote_standby)
    text += "The node's standby is on another machine. Stop it there with `hanse chain stop`.\n";
  if (!result.unstarted_folder.empty())
    text += fmt::format("The node's files are in {}. Once it is admitted as an observer, run `hanse chain start {}`.\n",
                        result.unstarted_folder, folder);
  return text;
}

std::string membership_json(const MembershipResult& result) {
  JsonWriter json;
  json.begin_object().key("node").text(result.node).key("became").text(describe_step(result.step));
  json.key("groups").begin_array();
  for (const auto& [before, sealers, proposal, governor] : result.groups) {
    const GroupMembers& members = before.members;
    json.begin_object().key("id").text(before.group).key("node_id").text(to_hex(before.id));
    json.key("sealers_before").number(std::uint64_t{members.sealers.size()});
    json.key("may_fail_before").number(std::uint64_t{may_fail(members.sealers, members.voting)});
    json.key("sealers").number(std::uint64_t{sealers.size()});
    json.key("may_fail").number(std::uint64_t{may_fail(sealers, members.voting)});
    if (proposal) json.key("proposal").number(proposal->id);
    if (governor) json.key("removed_governor").hex(*governor);
    json.end_object();
  }
  return json.end_array().end_object().take();
}

Result<Answer> node_replace_keys(const KeyReplacementRequest& request) {
  const auto [report, is_finished] = TRY(replace_node_keys(request));
  Answer answer{
      is_finished ? "the keys are replaced" : "NOT FINISHED: follow the steps below, then run this command again",
      fmt::format(R"({{"finished":{}}})", is_finished), is_finished ? kDone : kFailed};
  append_report(report, answer);
  return answer;
}

void add_node_replace_keys(Commands& commands, Command& node) {
  auto request = std::make_shared<KeyReplacementRequest>();
  Command& app = commands.add(
      node, "replace-keys", "replace a node's node key, TLS key and governor key; exits with 1 until it has finished",
      "hanse node replace-keys /tmp/chain/node2", [request](Format) { return node_replace_keys(*request); });
  app.add_option("DIR", request->folder, "node directory")->required();
  app.add_option(
      "--from", request->from,
      "account that proposes the change (default: the governor keys in the chain or organisation directory)");
  app.add_option("--accounts", request->accounts, "directory containing account keys")->capture_default_str();
  app.add_option("--password-file", request->password_file, "file containing the password of an encrypted CA key");
}

}  // namespace

void add_node_members(Commands& commands, Command& node) {
  const auto add = [&](const std::string& verb, const std::string& description, const std::string& example,
                       Result<MembershipResult> (*run)(
                           const MembershipRequest&)) -> std::pair<Command&, std::shared_ptr<MembershipRequest>> {
    auto options = std::make_shared<MembershipRequest>();
    Command& app = commands.add(node, verb, description, example, [options, run](Format) -> Result<Answer> {
      const auto result = TRY(run(*options));
      return Answer{membership_text(result, options->folder), membership_json(result)};
    });
    app.add_option("DIR", options->folder, "chain directory")->required();
    app.add_option("--group", options->group, "change only this group (default: all groups)");
    app.add_option("--from", options->from,
                   "signing account, as in `hanse contract send` (default: the governance keys in DIR, or a new "
                   "account if the group has no committee)");
    app.add_option("--accounts", options->accounts, "directory containing account keys")->capture_default_str();
    return {app, std::move(options)};
  };
  const auto add_named = [&](const std::string& verb, const std::string& description,
                             Result<MembershipResult> (*run)(const MembershipRequest&)) {
    auto [app, options] = add(verb, description, fmt::format("hanse node {} /tmp/chain node4", verb), run);
    app.add_option("NODE", options->node, "name of a local node, such as node4, or the ID of a remote node")
        ->required();
    std::vector risks{kOutageRisk};
    if (verb == "remove") risks.push_back(kHistoryRisk);
    add_risks(app, options->accepted, risks);
    return std::pair<Command&, std::shared_ptr<MembershipRequest>>(app, options);
  };
  {
    auto [app, options] = add("add", "create a node, add it as an observer, start it and wait until it is in sync",
                              "hanse node add /tmp/chain --seal",
                              [](const MembershipRequest& each) { return add_chain_node(each, print_notice); });
    app.add_flag("--seal", options->seals, "promote the node to sealer once it is in sync");
    app.add_flag("--snapshot", options->by_snapshot,
                 "sync from a recent state snapshot instead of executing every block");
    add_form_options(app, options->site, options->tikv_tls, "same as the first node");
    add_remote_clients_option(
        app, [request = options](bool is_secured) { request->secures_remote_clients = is_secured; },
        "secured, unless the first node sets `remote_clients = open`");
  }
  {
    auto [app, options] = add_named("promote", "promote an observer to sealer",
                                    [](const MembershipRequest& each) { return change_membership(each, Step::seal); });
    app.add_option("--weight", options->weight, "voting weight")
        ->check(Range(Weight{1}, kSealerWeightMax))
        ->capture_default_str();
  }
  add_named("demote", "demote a sealer to observer",
            [](const MembershipRequest& each) { return change_membership(each, Step::observe); });
  auto [removing, removal] =
      add_named("remove", "remove a node from the chain and stop it; its directory is kept",
                [](const MembershipRequest& each) { return change_membership(each, Step::leave); });
  removing.add_flag("--keep-governor", removal->keeps_governor,
                    "let the node's governor keep its vote, even if it has no other node in DIR");
  add_node_replace_keys(commands, node);
}

}  // namespace hanse::cli
