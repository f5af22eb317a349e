// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse recover`.
#include <fmt/ranges.h>

#include "admin/storage/disk_recovery.hpp"
#include "cli/command.hpp"
#include "cli/parser/risks.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

Result<Answer> run_recover_lost(const RecoveryRequest& options) {
  const std::string name = TRY(name_lost_log(options, print_notice));
  return Answer{name, JsonWriter().begin_object().key("lost").text(name).end_object().take()};
}

Result<Answer> run_recover_collect(const RecoveryRequest& options) {
  const node::SignedStatement made = TRY(collect_statement(options, print_notice));
  const ordering::Statement& statement = made.statement;
  const std::string digest = node::short_digest({&made, 1});
  JsonWriter json;
  json.begin_object().key("file").text(options.to).key("block_number").number(statement.decided);
  json.key("view").number(statement.view).key("digest").text(digest).end_object();
  return Answer{fmt::format("{}  {} at block {}, resumes in view {}; digest {}", options.to, statement.name,
                            statement.decided, statement.view, digest),
                json.take()};
}

Result<Answer> run_recover_apply(const RecoveryRequest& options) {
  const auto [statements, point, node_name, next_step] = TRY(apply_statements(options, print_notice));
  Answer answer;
  for (std::size_t i = 0; i < statements.size(); ++i)
    answer.text += fmt::format("{}  {} at block {}; digest {}\n", options.files[i], statements[i].statement.name,
                               statements[i].statement.decided, node::short_digest({&statements[i], 1}));
  const std::string digest = node::short_digest(statements);
  answer.text += fmt::format(
      "combined digest: {}. Every operator must see the same value. Once started, {} syncs to block {} and resumes "
      "voting.",
      digest, node_name, point.decided);
  answer.text += next_step;
  JsonWriter json;
  json.begin_object().key("digest").text(digest).key("block_number").number(point.decided);
  answer.json = json.key("view").number(point.view).end_object().take();
  return answer;
}

Result<Answer> run_recover_chain(const RecoveryRequest& options) {
  const auto lines = TRY(recover_chain(options, print_notice));
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const std::string& line : lines) json.text(line);
  return Answer{fmt::format("{}", fmt::join(lines, "\n")), json.end_array().end_object().take()};
}

Result<Answer> run_recover_resume(const RecoveryRequest& options) {
  TRY(resume_without_rejected_peers(options, print_notice));
  return Answer{"start the node now; until the machine reboots, it does not wait for peers that it rejects",
                JsonWriter().begin_object().key("resumed").boolean(true).end_object().take()};
}

}  // namespace

void add_recover(Commands& commands) {
  auto options = std::make_shared<RecoveryRequest>();
  Command& noun =
      commands.noun("recover", "recover a group after too many sealers have lost their disks; stop its nodes first");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<Answer> (*action)(const RecoveryRequest&)) {
    Command& app = commands.add(noun, verb, description, example, [=](Format) { return action(*options); });
    app.add_option("--group", options->group, "group ID; required if the node has several groups");
    return &app;
  };
  const RiskOption lost_blocks{Risk::data_loss,
                               "confirmed transactions are lost if only lost disks, backups or archives have them"};
  const char* const of_node = "node directory";
  Command* chain = add("chain", "run all recovery steps; all nodes must be in one directory",
                       "hanse recover chain /tmp/chain", run_recover_chain);
  chain->add_option("DIR", options->folder, "chain directory")->required();
  add_risks(*chain, options->request.accepted, {lost_blocks});
  Command* lost = add("lost", "step 1, on each node that lost its disk: print its recovery ID",
                      "hanse recover lost /tmp/chain/node2", run_recover_lost);
  lost->add_option("DIR", options->folder, of_node)->required();
  Command* state =
      add("collect", "step 2, on each intact node: write a recovery statement and stop voting in earlier views",
          "hanse recover collect /tmp/chain/node0 --lost 0a1b2c3d4e5f6071-8899aabbccddeeff --out node0.statement",
          run_recover_collect);
  state->add_option("DIR", options->folder, of_node)->required();
  state->add_option("--lost", options->request.lost, "output of `hanse recover lost`; repeat for each lost node")
      ->required()
      ->allow_extra_args(false);
  state->add_option("--out,--to", options->to, "file to create")->required();
  state->add_option("--view", options->request.view, "view to resume in; set this only if `recover apply` asks for it");
  add_risks(*state, options->request.accepted, {lost_blocks});
  Command* taken =
      add("apply", "step 3, on each node that lost its disk: apply the recovery statements before starting the node",
          "hanse recover apply /tmp/chain/node2 node0.statement node1.statement", run_recover_apply);
  taken->add_option("DIR", options->folder, of_node)->required();
  taken->add_option("FILES", options->files, "recovery statements from all intact sealers")->required();
  Command* resume = add("resume", "let a sole sealer start although it rejects peers that might have newer blocks",
                        "hanse recover resume /tmp/chain/node0", run_recover_resume);
  resume->add_option("DIR", options->folder, of_node)->required();
  add_risks(*resume, options->request.accepted,
            {{Risk::absent_members, "the group forks if a rejected peer has newer blocks"}, lost_blocks});
}

}  // namespace hanse::cli
