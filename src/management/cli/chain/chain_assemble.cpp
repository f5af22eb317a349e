// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How an organisation's nodes come into a chain: with all who begin it, or later, invited by a member.
#include <CLI/CLI.hpp>
#include <algorithm>

#include "codec/json_writer.hpp"
#include "keys/key_file.hpp"
#include "management/admin/chain/chain_assembly.hpp"
#include "management/admin/chain/chain_entry.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/cli/command.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct AssembleOptions {
  std::string folder;
  std::vector<std::string> requests;
  ChainPlan plan;
  bool open = false, force = false;
};

// The chain that the own nodes are for.
Result<void> plan_for(const std::vector<LocalNode>& nodes, ChainPlan& plan) {
  const node::NodeConfig& first = nodes.front().config;
  plan.chain_id = first.chain_id;
  for (const node::GroupFolder& group : first.groups) {
    const auto key = load_key_file(group.key_file);
    if (!key) return pass(key);
    plan.groups.push_back({group.id, key->suite});
  }
  return {};
}

Result<void> check_own_nodes(const std::vector<LocalNode>& nodes, const Invitation& chain) {
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups) {
      const auto key = load_key_file(group.key_file);
      if (!key) return pass(key);
      const auto genesis =
          std::ranges::find(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; });
      if (genesis == chain.groups.end() || !is_member(genesis->config, key->public_key))
        return fail(Code::bad_config, "the request of {} is missing among these: it would have no part in group {}",
                    node.config.name, group.id);
    }
  return {};
}

void write_groups(JsonWriter& json, const Invitation& chain) {
  json.key("chain").text(chain.groups.front().config.chain_id).key("groups").begin_array();
  for (const Genesis& one : chain.groups) {
    json.begin_object().key("id").text(one.config.group_id).key("digest").text(spoken_digest(one));
    json.key("sealers").number(std::uint64_t{sealers_and_candidates(one.config).size()});
    json.key("consensus").text(name_of(consensus_of(one.config)));
    json.key("governed").boolean(!one.committee.governors.empty()).end_object();
  }
  json.end_array();
}

std::string groups_text(const Invitation& chain) {
  std::string text;
  for (const Genesis& one : chain.groups)
    text += fmt::format("  group {}: {}\n", one.config.group_id, spoken_digest(one));
  return text;
}

Result<Answer> chain_assemble(const AssembleOptions& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  auto requests = load_requests(options.requests);
  if (!requests) return pass(requests);
  ChainPlan plan = options.plan;
  plan.governed = !options.open && !plan.fund_test_accounts;
  if (const auto planned = plan_for(*nodes, plan); !planned) return pass(planned);
  const auto assembly = assemble(std::move(plan), std::move(*requests));
  if (!assembly) return pass(assembly);
  if (const auto good = check_own_nodes(*nodes, assembly->chain); !good) return pass(good);
  const auto entered = enter_chain(options.folder, assembly->chain, options.force);
  if (!entered) return pass(entered);

  Answer answer{
      fmt::format("{}: chain {} of {} nodes\n", options.folder, nodes->front().config.chain_id, assembly->nodes.size()),
      {}};
  JsonWriter json;
  json.begin_object();
  write_groups(json, assembly->chain);
  json.key("nodes").begin_array();
  for (const NodeRequest& node : assembly->nodes) {
    answer.text += fmt::format("  {:<20} {:<8} {}\n", node.organisation, node.node, node.address);
    json.begin_object().key("organisation").text(node.organisation).key("node").text(node.node);
    json.key("address").text(node.address).end_object();
  }
  if (assembly->chain.groups.front().config.features.has(Feature::execution_v2))
    answer.text += "if an organisation runs a release without the option --execution, add --execution v1 here\n";
  answer.text += fmt::format(
      "compare by telephone: every organisation must read out the same digits\n{}next, when all have: hanse chain "
      "start {}",
      groups_text(assembly->chain), options.folder);
  answer.json = json.end_array().end_object().take();
  entered->append_to(answer);
  return answer;
}

struct InvitationOptions {
  std::string folder, file;
  std::vector<std::string> groups;
  bool force = false;
};

Result<Answer> chain_invite(const InvitationOptions& options) {
  const auto chain = invite(options.folder, options.groups);
  if (!chain) return pass(chain);
  if (auto written = write_small_file(options.file, to_text(*chain), kPublicMode); !written) return pass(written);
  JsonWriter json;
  json.begin_object().key("file").text(options.file);
  write_groups(json, *chain);
  return Answer{fmt::format("{}: contains no keys, but discloses the members and settings of these groups (--group "
                            "chooses others). Compare by telephone with the newcomer:\n{}",
                            options.file, groups_text(*chain)),
                json.end_object().take()};
}

Result<Answer> chain_join(const InvitationOptions& options) {
  const auto saved = read_small_file(options.file);
  if (!saved) return pass(saved);
  const auto chain = read_invitation(*saved, options.file);
  if (!chain) return pass(chain);
  const auto entered = enter_chain(options.folder, *chain, options.force);
  if (!entered) return pass(entered);
  JsonWriter json;
  json.begin_object().key("folder").text(options.folder);
  write_groups(json, *chain);
  Answer answer{
      fmt::format("{}: its nodes know the chain. Compare by telephone with several members:\n{}"
                  "next, when the members trust this organisation and have admitted its node: hanse chain start {}",
                  options.folder, groups_text(*chain), options.folder),
      json.end_object().take()};
  entered->append_to(answer);
  return answer;
}

}  // namespace

void add_chain_assemble(Commands& commands, CLI::App& chain) {
  auto options = std::make_shared<AssembleOptions>();
  CLI::App& app = commands.add(
      chain, "assemble",
      "begin a chain with other organisations, from the requests of all their nodes; each of them does "
      "so, with the same options",
      "hanse chain assemble /tmp/bank-a /tmp/bank-a/*.request", [options](Format) { return chain_assemble(*options); });
  app.add_option("DIR", options->folder, "the folder of one's own organisation")->required();
  app.add_option("REQUESTS", options->requests, "of all nodes, also one's own, in any order")->required();
  add_genesis_options(app, options->plan, options->open);
  app.add_flag("--force", options->force, kForceHelp);
  const auto other = std::make_shared<InvitationOptions>();
  const auto add = [&](const char* verb, const char* description, const char* example, const char* file,
                       Result<Answer> (*run)(const InvitationOptions&)) -> CLI::App& {
    CLI::App& made = commands.add(chain, verb, description, example, [other, run](Format) { return run(*other); });
    made.add_option("DIR", other->folder, "the folder of one's own organisation, or of a chain")->required();
    made.add_option("FILE", other->file, file)->required();
    return made;
  };
  add("invite", "write what an organisation that joins later has to know of the chain",
      "hanse chain invite /tmp/bank-a chain0.invitation", "to write", chain_invite)
      .add_option(
          "--group", other->groups,
          "a group that the newcomer is to join; repeatable. Default: the groups that the chain was created with")
      ->allow_extra_args(false);
  add("join", "let one's nodes know a chain that runs already", "hanse chain join /tmp/bank-e chain0.invitation",
      "what a member wrote with `hanse chain invite`", chain_join)
      .add_flag("--force", other->force, kForceHelp);
}

}  // namespace hanse::cli
