// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/consortium.hpp"
#include "admin/process/quorum_check.hpp"
#include "cli/chain/chain_options.hpp"
#include "cli/parser/risks.hpp"
#include "cli/pki/report_output.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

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
  for (const Genesis& one : chain.groups) {
    text += fmt::format("  group {}: {}\n", one.config.group_id, spoken_digest(one));
    if (one.config.suite == Suite::standard)
      text += fmt::format("    Ethereum chain ID {}\n", one.config.web3_chain_id);
  }
  return text;
}

Result<Answer> chain_assemble(const AssembleRequest& options) {
  const auto [assembly, report] = TRY(assemble_chain(options));
  Answer answer{
      fmt::format("{}: chain {} with {} node{}\n", options.folder, assembly.chain.groups.front().config.chain_id,
                  assembly.nodes.size(), assembly.nodes.size() == 1 ? "" : "s"),
      {}};
  JsonWriter json;
  json.begin_object();
  write_groups(json, assembly.chain);
  json.key("nodes").begin_array();
  for (const NodeRequest& node : assembly.nodes) {
    answer.text += fmt::format("  {:<20} {:<8} {}\n", node.organisation, node.node, node.address);
    json.begin_object().key("organisation").text(node.organisation).key("node").text(node.node);
    json.key("address").text(node.address).end_object();
  }
  answer.text += fmt::format(
      "compare these fingerprints by phone; every organisation must see the same values:\n{}next, once all have "
      "confirmed: hanse chain start {}",
      groups_text(assembly.chain), options.folder);
  answer.json = json.end_array().end_object().take();
  append_report(report, answer);
  return answer;
}

struct InvitationOptions {
  std::string folder, file;
  std::vector<std::string> groups, peers;
  Risks accepted;
};

Result<Answer> chain_invite(const InvitationOptions& options) {
  const Invitation chain = TRY(write_invitation(options.folder, options.groups, options.file, options.peers));
  JsonWriter json;
  json.begin_object().key("file").text(options.file);
  write_groups(json, chain);
  return Answer{fmt::format("{}: contains no keys, but discloses the members and settings of these groups (select "
                            "others with --group). Compare the fingerprints with the new member by phone:\n{}"
                            "The new member will connect to {} (choose other addresses with --peer)",
                            options.file, groups_text(chain), fmt::join(chain.peers, ", ")),
                json.end_object().take()};
}

Result<Answer> chain_join(const InvitationOptions& options) {
  const auto [chain, report] = TRY(join_chain(options.folder, options.file, options.accepted));
  JsonWriter json;
  json.begin_object().key("folder").text(options.folder);
  write_groups(json, chain);
  Answer answer{
      fmt::format(
          "{}: nodes configured for the chain. Compare the fingerprints with several members by phone:\n{}next, once "
          "the members trust this organisation and have admitted its node: hanse chain start {}",
          options.folder, groups_text(chain), options.folder),
      json.end_object().take()};
  append_report(report, answer);
  return answer;
}

}  // namespace

void add_chain_assemble(Commands& commands, Command& chain) {
  auto options = std::make_shared<AssembleRequest>();
  Command& app = commands.add(chain, "assemble",
                              "create a multi-organisation chain from all node requests; every organisation must run "
                              "this command with the same options",
                              "hanse chain assemble /tmp/bank-a /tmp/bank-a/*.request",
                              [options](Format) { return chain_assemble(*options); });
  app.add_option("DIR", options->folder, "your organisation's directory")->required();
  app.add_option("REQUESTS", options->requests, "request files for all nodes, including yours, in any order")
      ->required();
  add_genesis_options(app, options->plan, options->open);
  add_risks(app, options->accepted, {kOutageRisk});
  const auto other = std::make_shared<InvitationOptions>();
  const auto add = [&](const char* verb, const char* description, const char* example, const char* file,
                       Result<Answer> (*run)(const InvitationOptions&)) -> Command& {
    Command& made = commands.add(chain, verb, description, example, [other, run](Format) { return run(*other); });
    made.add_option("DIR", other->folder, "organisation or chain directory")->required();
    made.add_option("FILE", other->file, file)->required();
    return made;
  };
  Command& invite = add("invite", "write an invitation file for a new organisation",
                        "hanse chain invite /tmp/bank-a chain0.invitation", "file to create", chain_invite);
  invite
      .add_option("--peer", other->peers,
                  "HOST:PORT at which the new member reaches a node; repeatable (default: your nodes and their peers)")
      ->allow_extra_args(false);
  invite
      .add_option("--group", other->groups,
                  "group to invite the organisation to; repeatable (default: the chain's initial groups)")
      ->allow_extra_args(false);
  Command& join =
      add("join", "configure your nodes to join an existing chain", "hanse chain join /tmp/bank-e chain0.invitation",
          "invitation file written by `hanse chain invite`", chain_join);
  add_risks(join, other->accepted, {kOutageRisk});
}

}  // namespace hanse::cli
