// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse recover`: a group that lost more disks than it tolerates goes on (docs/OPERATIONS.md, "Two or more sealers
// lost their disks"). No node that it works on may run.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <fstream>

#include "codec/json_writer.hpp"
#include "codec/tars.hpp"
#include "crypto/pem_file.hpp"
#include "management/cli/chain_files.hpp"
#include "management/cli/command.hpp"
#include "management/cli/node_process.hpp"
#include "node/folder/quorum_recovery.hpp"

namespace hanse::cli {
namespace {

struct Options {
  std::string folder, group, to;
  std::vector<std::string> files;
  node::StatementRequest request;
};

struct StoppedNode {
  node::NodeConfig config;
  NodeLock lock;
};

Result<StoppedNode> take_node(const std::string& folder) {
  auto config = node::load_node_config(folder);
  if (!config) return pass(config);
  auto lock = NodeLock::take(folder);
  if (!lock) return pass(lock);
  return StoppedNode{std::move(*config), std::move(*lock)};
}

Result<node::GroupFolder> group_of(const node::NodeConfig& config, const std::string& id) {
  std::string all;
  for (const node::GroupFolder& group : config.groups) {
    if (group.id == id || (id.empty() && config.groups.size() == 1)) return group;
    all += (all.empty() ? "" : ", ") + group.id;
  }
  return fail(Code::group_not_found, "say which group with --group: {} has {}", config.folder, all);
}

Result<Answer> name_lost_log(const Options& options) {
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(node->config, options.group);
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

Result<Answer> collect(const Options& options) {
  std::error_code ignored;
  if (std::filesystem::exists(options.to, ignored))
    return fail(Code::bad_config, "{} is there already: name a file that is not", options.to);
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(node->config, options.group);
  if (!group) return pass(group);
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

Result<Answer> apply(const Options& options) {
  std::vector<node::SignedStatement> statements;
  for (const std::string& file : options.files) {
    auto one = read_statement(file);
    if (!one) return pass(one);
    statements.push_back(std::move(*one));
  }
  const auto node = take_node(options.folder);
  if (!node) return pass(node);
  const auto group = group_of(node->config, options.group);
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
  JsonWriter json;
  json.begin_object().key("digest").text(digest).key("block_number").number(point->decided);
  answer.json = json.key("view").number(point->view).end_object().take();
  return answer;
}

// ------------------------------------------------------------------------------------------- all nodes of one folder

struct Member {
  const node::NodeConfig* config = nullptr;
  node::GroupFolder group;
  std::optional<ordering::LostLog> lost;
};
struct GroupOfChain {
  std::vector<Member> lost, others;
  node::StatementRequest request;
};

Result<GroupOfChain> examine(const std::vector<StoppedNode>& nodes, const std::string& id) {
  GroupOfChain out;
  for (const StoppedNode& node : nodes) {
    const auto group = group_of(node.config, id);
    if (!group) continue;
    const auto log = node::find_lost_log(node.config, *group);
    if (!log) return fail(log.error().code, "{}: {}", node.config.name, log.error().text);
    (*log ? out.lost : out.others).push_back({&node.config, *group, *log});
    if (*log) out.request.lost.push_back(node::to_text(**log));
  }
  return out;
}

// Those that had not got as far as others are asked once more.
Result<std::vector<node::SignedStatement>> collect_all(GroupOfChain& chain) {
  std::vector<node::SignedStatement> out;
  for (int round = 0; round < 2; ++round) {
    out.clear();
    for (const Member& member : chain.others) {
      auto one = node::make_statement(*member.config, member.group, chain.request);
      if (!one && one.error().code == Code::not_found) continue;  // no sealer
      if (!one) return fail(one.error().code, "{}: {}", member.config->name, one.error().text);
      out.push_back(std::move(*one));
    }
    if (out.empty())
      return fail(
          Code::bad_config,
          "no sealer in this folder knows what it voted for. If others run sealers, name the loss to them: `hanse "
          "recover lost`. If every sealer of the group is here, restore a backup of each: `hanse restore --votes`");
    const auto view = [](const node::SignedStatement& one) { return one.statement.view; };
    const auto [lowest, highest] = std::ranges::minmax_element(out, {}, view);
    if (view(*lowest) == view(*highest)) break;
    chain.request.view = view(*highest);
  }
  return out;
}

Result<std::string> recover_group(const std::vector<StoppedNode>& nodes, const std::string& id, bool loses_blocks) {
  auto chain = examine(nodes, id);
  if (!chain) return pass(chain);
  if (chain->lost.empty()) return fmt::format("{}  all nodes know what they voted for", id);
  chain->request.loses_blocks = loses_blocks;
  const auto statements = collect_all(*chain);
  if (!statements) return pass(statements);
  std::string names;
  for (const Member& member : chain->lost) {
    const auto& waited_for = statements->front().statement.lost;
    if (std::ranges::find(waited_for, *member.lost) == waited_for.end()) continue;  // an observer
    const auto point = node::take_statements(*member.config, member.group, *statements);
    if (!point) return fail(point.error().code, "{}: {}", member.config->name, point.error().text);
    names += (names.empty() ? "" : ", ") + member.config->name;
  }
  return fmt::format("{}  {}: will fetch the blocks from the others and vote; start the chain", id, names);
}

Result<Answer> recover_chain(const Options& options) {
  const auto folders = chain_nodes(options.folder);
  if (!folders) return pass(folders);
  std::vector<StoppedNode> nodes;
  for (const std::string& folder : *folders) {
    auto node = take_node(folder);
    if (!node) return pass(node);
    nodes.push_back(std::move(*node));
  }
  Answer answer;
  JsonWriter json;
  json.begin_object().key("groups").begin_array();
  for (const node::GroupFolder& group : nodes.front().config.groups) {
    if (!options.group.empty() && group.id != options.group) continue;
    const auto done = recover_group(nodes, group.id, options.request.loses_blocks);
    if (!done) return pass(done);
    answer.text += *done + "\n";
    json.text(*done);
  }
  answer.json = json.end_array().end_object().take();
  return answer;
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
