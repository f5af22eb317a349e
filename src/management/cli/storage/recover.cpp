// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse recover`: a group that lost more disks than it tolerates goes on (docs/OPERATIONS.md, "Two or more sealers
// lost their disks"). No node that it works on may run.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "management/admin/chain/chain_files.hpp"
#include "management/cli/command.hpp"
#include "management/admin/site/node_pair.hpp"
#include "node/folder/recovery/group_recovery.hpp"
#include "node/folder/group_status.hpp"
#include "node/folder/open_store.hpp"
#include "node/folder/pending_operation.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct Options {
  std::string folder, group, to;
  std::vector<std::string> files;
  node::StatementRequest request;
};

struct StoppedNode {
  node::NodeConfig config;  // of the member of a pair that led last
  bool is_stale = false;    // these two as in CurrentMember
  std::string warning;
  std::vector<NodeLock> locks;
};

Result<StoppedNode> take_node(const std::string& folder) {
  auto current = current_member(folder);
  if (!current) return pass(current);
  auto locks = lock_pair(folder);
  if (!locks) return pass(locks);
  if (!current->is_stale && !current->warning.empty()) fmt::print(stderr, "warning: {}\n", current->warning);
  return StoppedNode{std::move(current->node.config), current->is_stale, std::move(current->warning),
                     std::move(*locks)};
}

// A stale member must not speak for its node, and a node has not lost a log that its other member still has.
Result<void> check_speaks_for_pair(const StoppedNode& stopped, const node::GroupFolder& group) {
  if (!stopped.config.failover.port) return {};
  const auto log = node::inspect_log(stopped.config, group);
  if (!log) return pass(log);
  if (log->kind == node::LogState::Kind::intact) {
    if (!stopped.is_stale) return {};
    return fail(Code::refused, "this node has a standby. {}", stopped.warning);
  }
  for (const LocalProcess& member : pair_members(stopped.config.folder)) {
    const auto config = node::load_node_config(member.folder);
    const node::GroupFolder* same = config ? node::find_group(*config, group.id) : nullptr;
    if (same == nullptr) continue;
    if (const auto other = node::inspect_log(*config, *same); other && other->kind == node::LogState::Kind::intact)
      return fail(
          Code::refused,
          "this node has a standby, and {} still has the ledger: see docs/MAX.md, \"When neither leads\". If that "
          "copy was not in sync, move it away",
          same->data_folder);
  }
  return {};
}

Result<node::GroupFolder> group_of(const StoppedNode& stopped, const std::string& id) {
  const node::NodeConfig& config = stopped.config;
  std::string all;
  for (const node::GroupFolder& group : config.groups) {
    all += (all.empty() ? "" : ", ") + group.id;
    if (group.id != id && (!id.empty() || config.groups.size() > 1)) continue;
    if (const auto speaks = check_speaks_for_pair(stopped, group); !speaks) return pass(speaks);
    return group;
  }
  return fail(Code::group_not_found, "say which group with --group: {} has {}", config.folder, all);
}

// etcd still names the lost database. With --votes the promotion keeps the record that the recovery has written.
std::string promotion_step(const node::NodeConfig& config) {
  if (!config.failover.port) return "";
  return fmt::format("\n{} has a standby. Before you start it: hanse site promote {} --votes", config.name,
                     config.folder);
}

Result<Answer> name_lost_log(const Options& options) {
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(*node, options.group);
  if (!group) return pass(group);
  const auto lost = node::find_lost_log(node->config, *group);
  if (!lost) return pass(lost);
  if (!*lost)
    return fail(Code::bad_config,
                "{} knows what it voted for: `hanse recover collect` writes down what the others need of it",
                options.folder);
  const std::string name = node::to_text(**lost);
  JsonWriter json;
  json.begin_object().key("lost").text(name).end_object();
  return Answer{name, json.take()};
}

Result<node::SignedStatement> read_statement(const std::string& name) {
  std::ifstream file(name, std::ios::binary);
  if (!file) return fail(Code::io, "{} cannot be opened", name);
  std::error_code ignored;
  if (const auto size = std::filesystem::file_size(name, ignored); ignored || size > node::kStatementBytesMax)
    return fail(Code::too_large, "{} is no file of at most {} bytes", name, node::kStatementBytesMax);
  const std::string saved((std::istreambuf_iterator<char>(file)), {});
  auto statement = node::parse_statement(as_bytes(saved));
  return statement ? std::move(statement) : fail(statement.error().code, "{}: {}", name, statement.error().text);
}

// A repeated command may replace its own earlier statement, and no other file.
bool may_write_statement(const std::string& file, const node::NodeConfig& config, const node::GroupFolder& group) {
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) return true;
  const auto earlier = read_statement(file);
  const auto log = earlier ? node::inspect_log(config, group) : pass(earlier);
  return log && earlier->statement.node == log->node && earlier->statement.config.group_id == group.id;
}

Result<Answer> collect(const Options& options) {
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(*node, options.group);
  if (!group) return pass(group);
  if (!may_write_statement(options.to, node->config, *group))
    return fail(Code::bad_config, "{} is there already: name a file that is not", options.to);
  const auto made = node::make_statement(node->config, *group, options.request);
  if (!made) return pass(made);
  if (const auto written = write_small_file(options.to, as_text(tars::encode(*made)), kPublicMode); !written)
    return pass(written);
  const ordering::Statement& statement = made->statement;
  const std::string digest = node::short_digest({&*made, 1});
  JsonWriter json;
  json.begin_object().key("file").text(options.to).key("block_number").number(statement.decided);
  json.key("view").number(statement.view).key("digest").text(digest).end_object();
  return Answer{fmt::format("{}  {} at block {}, goes on in view {}; digest {}", options.to, statement.name,
                            statement.decided, statement.view, digest),
                json.take()};
}

Result<Answer> apply(const Options& options) {
  std::vector<node::SignedStatement> statements;
  for (const std::string& file : options.files) {
    auto one = read_statement(file);
    if (!one) return pass(one);
    statements.push_back(std::move(*one));
  }
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(*node, options.group);
  if (!group) return pass(group);
  const auto point = node::take_statements(node->config, *group, statements);
  if (!point) return pass(point);
  Answer answer;
  for (std::size_t i = 0; i < statements.size(); ++i)
    answer.text += fmt::format("{}  {} at block {}; digest {}\n", options.files[i], statements[i].statement.name,
                               statements[i].statement.decided, node::short_digest({&statements[i], 1}));
  const std::string digest = node::short_digest(statements);
  answer.text += fmt::format(
      "digest of all: {}. Everybody who does this must see the same one. Started, {} fetches the blocks up to {}, and "
      "votes.",
      digest, node->config.name, point->decided);
  answer.text += promotion_step(node->config);
  JsonWriter json;
  json.begin_object().key("digest").text(digest).key("block_number").number(point->decided);
  answer.json = json.key("view").number(point->view).end_object().take();
  return answer;
}

// ------------------------------------------------------------------------------------------- all nodes of one folder

std::string describe_recovery(const node::GroupRecovery& recovery) {
  std::string names, steps;
  for (const node::NodeConfig* config : recovery.lost) {
    names += (names.empty() ? "" : ", ") + config->name;
    steps += promotion_step(*config);
  }
  using Outcome = node::GroupRecovery::Outcome;
  if (recovery.outcome == Outcome::unused)
    return "no node here has a vote, so nothing was changed. If the group had blocks, restore backups or run `hanse "
           "recover lost`";
  if (recovery.outcome == Outcome::intact) return "all nodes know what they voted for";
  if (recovery.outcome == Outcome::tolerated)
    return names + ": the other sealers are a quorum, so no recovery is needed; start the chain" + steps;
  return names + ": will fetch the blocks from the others and vote; start the chain" + steps;
}

Result<node::GroupRecovery> recover_local_group(const std::vector<StoppedNode>& nodes, const std::string& id,
                                                bool loses_blocks) {
  std::vector<const node::NodeConfig*> members;
  for (const StoppedNode& stopped : nodes) {
    const node::GroupFolder* group = node::find_group(stopped.config, id);
    if (group == nullptr || (group->status == node::GroupStatus::removed && node::is_given_up(group->data_folder)))
      continue;
    if (const auto speaks = check_speaks_for_pair(stopped, *group); !speaks) return pass(speaks);
    members.push_back(&stopped.config);
  }
  return node::recover_group(members, id, loses_blocks);
}

Result<std::set<std::string>> groups_to_recover(const std::vector<StoppedNode>& nodes, const Options& options) {
  std::set<std::string> ids;
  for (const StoppedNode& stopped : nodes)
    for (const node::GroupFolder& group : stopped.config.groups)
      if (options.group.empty() ? group.status != node::GroupStatus::removed : group.id == options.group)
        ids.insert(group.id);
  if (ids.empty()) return fail(Code::group_not_found, "no node in {} has a group {}", options.folder, options.group);
  return ids;
}

// A group that fails does not keep the others from being recovered.
Result<Answer> recover_chain(const Options& options) {
  const auto folders = chain_nodes(options.folder);
  if (!folders) return pass(folders);
  std::vector<StoppedNode> nodes;
  for (const std::string& folder : *folders) {
    auto node = take_node(folder);
    if (!node) return pass(node);
    nodes.push_back(std::move(*node));
  }
  const auto ids = groups_to_recover(nodes, options);
  if (!ids) return pass(ids);
  auto operation = node::PendingOperation::begin(folders->front(), "recover", "hanse recover chain");
  if (!operation) return pass(operation);
  std::string text;
  std::optional<Code> failure;
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const std::string& id : *ids) {
    const auto recovery = recover_local_group(nodes, id, options.request.loses_blocks);
    if (!recovery) failure = recovery.error().code;
    const std::string line =
        fmt::format("{}  {}", id, recovery ? describe_recovery(*recovery) : "NOT RECOVERED: " + recovery.error().text);
    text += (text.empty() ? "" : "\n") + line;
    json.text(line);
  }
  if (failure) return fail(*failure, "{}", text);
  if (const auto finished = operation->finish(); !finished) return pass(finished);
  return Answer{text, json.end_array().end_object().take()};
}

}  // namespace

void add_recover(Commands& commands) {
  auto options = std::make_shared<Options>();
  CLI::App& noun =
      commands.noun("recover", "let a group go on in which too many sealers lost their disks; its nodes are stopped");
  const auto add = [&](const char* verb, const char* description, const char* example,
                       Result<Answer> (*action)(const Options&)) {
    CLI::App& app = commands.add(noun, verb, description, example, [=](Format) { return action(*options); });
    app.add_option("--group", options->group, "where there are several");
    return &app;
  };
  const auto may_lose_blocks = [&](CLI::App* app) {
    app->add_flag("--lose-blocks", options->request.loses_blocks,
                  "also where those that lost their disks are a quorum: blocks of which clients were told may be gone");
  };
  const char* const of_node = "the node's folder";
  CLI::App* chain =
      add("chain", "all of it, where all nodes lie in one folder", "hanse recover chain /tmp/chain", recover_chain);
  chain->add_option("DIR", options->folder, "the chain's folder")->required();
  may_lose_blocks(chain);
  CLI::App* lost = add("lost", "on a node that lost its disk: print how the others have to name it",
                       "hanse recover lost /tmp/chain/node2", name_lost_log);
  lost->add_option("DIR", options->folder, of_node)->required();
  CLI::App* state = add(
      "collect", "on each other node: write down what it may have voted for; it never votes below that again",
      "hanse recover collect /tmp/chain/node0 --lost 0a1b2c3d4e5f6071-8899aabbccddeeff --to node0.statement", collect);
  state->add_option("DIR", options->folder, of_node)->required();
  state->add_option("--lost", options->request.lost, "what `hanse recover lost` printed; once for each such node")
      ->required()
      ->allow_extra_args(false);
  state->add_option("--to", options->to, "a file that is not there yet")->required();
  state->add_option("--view", options->request.view, "the view that others go on in, where `apply` asks for it");
  may_lose_blocks(state);
  CLI::App* taken = add("apply", "on a node that lost its disk: take what all others wrote down; then start it",
                        "hanse recover apply /tmp/chain/node2 node0.statement node1.statement", apply);
  taken->add_option("DIR", options->folder, of_node)->required();
  taken->add_option("FILES", options->files, "of all sealers that have their disks")->required();
}

}  // namespace hanse::cli
