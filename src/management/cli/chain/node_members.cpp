// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/governance/membership.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "management/cli/chain/chain_options.hpp"

namespace hanse::cli {
namespace {

std::string_view describe_step(Step step) {
  return step == Step::seal ? "seals" : step == Step::observe ? "observes" : "is removed";
}

std::string membership_text(const MembershipResult& result, const std::string& folder) {
  std::string text;
  for (const auto& [before, sealers, proposal] : result.groups) {
    if (proposal) text += fmt::format("proposal {} is not decided yet: ", proposal->id);
    text += fmt::format("{} {} in group {}: {}\n", result.node, describe_step(result.step), before.group,
                        change_text(before.members.sealers, sealers, before.members.voting));
    if (proposal) text += fmt::format("  {}\n", proposal->votes);
  }
  if (!result.is_decided()) text += fmt::format("Governors vote with `hanse proposal vote {} ID`.\n", folder);
  if (result.has_remote_standby)
    text += "The node's standby is on another machine. Stop it there with `hanse chain stop`.\n";
  if (!result.unstarted_folder.empty())
    text += fmt::format("Its files are in {}; `hanse chain start {}` starts it once it may observe.\n",
                        result.unstarted_folder, folder);
  return text;
}

std::string membership_json(const MembershipResult& result) {
  JsonWriter json;
  json.begin_object().key("node").text(result.node).key("became").text(describe_step(result.step));
  json.key("groups").begin_array();
  for (const auto& [before, sealers, proposal] : result.groups) {
    const GroupMembers& members = before.members;
    json.begin_object().key("id").text(before.group).key("node_id").text(to_hex(before.id));
    json.key("sealers_before").number(std::uint64_t{members.sealers.size()});
    json.key("may_fail_before").number(std::uint64_t{may_fail(members.sealers, members.voting)});
    json.key("sealers").number(std::uint64_t{sealers.size()});
    json.key("may_fail").number(std::uint64_t{may_fail(sealers, members.voting)});
    if (proposal) json.key("proposal").number(proposal->id);
    json.end_object();
  }
  return json.end_array().end_object().take();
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
    app.add_option("DIR", options->folder, "the chain's folder")->required();
    app.add_option("--group", options->group, "one group only; without it all groups of the chain");
    app.add_option(
        "--from", options->from,
        "who signs, as for `hanse contract send`; without it the governance keys in the chain's folder, or in a group "
        "without a committee a new account");
    app.add_option("--accounts", options->accounts, "the folder that keeps the accounts")->capture_default_str();
    return {app, std::move(options)};
  };
  const auto add_named = [&](const std::string& verb, const std::string& description,
                             Result<MembershipResult> (*run)(const MembershipRequest&)) {
    auto [app, options] = add(verb, description, fmt::format("hanse node {} /tmp/chain node4", verb), run);
    app.add_option("NODE", options->node, "node4, or the id of a node that runs elsewhere")->required();
    app.add_flag("--force", options->force, kForceHelp);
    return std::pair<Command&, std::shared_ptr<MembershipRequest>>(app, options);
  };
  {
    auto [app, options] =
        add("add", "make one more node, let it observe the chain's groups, start it and wait until it has the blocks",
            "hanse node add /tmp/chain --seal",
            [](const MembershipRequest& each) { return add_chain_node(each, print_notice); });
    app.add_flag("--seal", options->seals, "let it seal as soon as it has the blocks");
    app.add_flag("--snapshot", options->by_snapshot,
                 "let it take the state of a recent block instead of running all blocks");
    add_form_options(app, options->site, "that of the first node");
  }
  {
    auto [app, options] = add_named("promote", "let an observer seal",
                                    [](const MembershipRequest& each) { return change_membership(each, Step::seal); });
    app.add_option("--weight", options->weight, "of its vote")
        ->check(Range(Weight{1}, kSealerWeightMax))
        ->capture_default_str();
  }
  add_named("demote", "let a sealer observe",
            [](const MembershipRequest& each) { return change_membership(each, Step::observe); });
  add_named("remove", "take a node out of the chain and stop it; its folder stays",
            [](const MembershipRequest& each) { return change_membership(each, Step::leave); });
}

}  // namespace hanse::cli
