// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation among others: its own keys, the nodes that it wants in a chain, and whom its nodes trust.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "keys/key_file.hpp"
#include "management/admin/chain/chain_assembly.hpp"
#include "management/admin/chain/chain_entry.hpp"
#include "management/cli/chain/chain_options.hpp"
#include "management/cli/command.hpp"
#include "management/admin/chain/organisation.hpp"
#include "management/admin/governance/quorum_check.hpp"

namespace hanse::cli {
namespace {

struct NewOptions {
  std::string folder, name;
  bool sm = false;
};

Result<Answer> org_new(const NewOptions& options) {
  std::vector<Suite> suites{Suite::standard};
  if (options.sm) suites.push_back(Suite::sm);
  if (const auto written = write_organisation(options.folder, options.name, suites); !written) return pass(written);
  Answer answer{fmt::format("{}: the organisation {}, with its own authority\n", options.folder, options.name), {}};
  JsonWriter json;
  json.begin_object().key("folder").text(options.folder).key("name").text(options.name).key("governors").begin_array();
  for (const Suite suite : suites) {
    const std::string file = options.folder + "/" + governor_file(suite);
    const auto key = load_key_file(file);
    if (!key) return pass(key);
    const std::string account = to_hex0x(address_of(suite, key->public_key));
    answer.text +=
        fmt::format("  {} governs for it{}: {}\n", account, suite == Suite::sm ? " in groups with SM2" : "", file);
    json.text(account);
  }
  answer.text += fmt::format("next: hanse node request {} --host ADDRESS", options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

struct RequestOptions {
  std::string folder, host;
  std::vector<std::string> key_files;
  std::size_t first_index = 0;
  GroupOptions groups;
  ChainPlan plan;
};

Result<Answer> node_request(const RequestOptions& options) {
  const auto organisation = load_organisation(options.folder);
  if (!organisation) return pass(organisation);
  ChainPlan plan = options.plan;
  auto groups = options.groups.parse();
  if (!groups) return pass(groups);
  plan.groups = std::move(*groups);
  std::vector<KeyPair> keys;
  for (const std::string& file : options.key_files) {
    auto key = load_key_file(file);
    if (!key) return pass(key);
    keys.push_back(std::move(*key));
  }
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const auto made =
      request_node(*organisation, std::move(plan), options.host,
                   std::chrono::duration_cast<std::chrono::milliseconds>(now).count(), keys, options.first_index);
  if (!made) return pass(made);
  const auto requests = load_requests({made->request_file});
  if (!requests) return pass(requests);
  const NodeRequest& request = requests->front().request;
  Answer answer{fmt::format("{}: a node of {} for chain {}, which others reach at {}\n", made->folder,
                            request.organisation, request.chain_id, request.address),
                {}};
  JsonWriter json;
  json.begin_object().key("folder").text(made->folder).key("request").text(made->request_file);
  json.key("chain").text(request.chain_id).key("address").text(request.address).key("groups").begin_array();
  for (const RequestedGroup& group : request.groups) {
    answer.text += fmt::format("  group {}: node {}\n", group.id, to_hex(group.node));
    json.begin_object().key("id").text(group.id).key("node_id").text(to_hex(group.node));
    json.key("governor").hex(group.governor).end_object();
  }
  answer.text += fmt::format(
      "next: give {} to every other organisation; it holds no secret. Where all have all of them:\n"
      "  hanse chain assemble {} REQUEST…\nor, if the chain runs already, with the file that a member wrote:\n"
      "  hanse chain join {} INVITATION",
      made->request_file, options.folder, options.folder);
  answer.json = json.end_array().end_object().take();
  return answer;
}

struct TrustOptions {
  std::string folder, who;
  bool force = false;
};

void write_nodes(JsonWriter& json, const std::vector<LocalNode>& nodes) {
  json.key("nodes").begin_array();
  for (const LocalNode& node : nodes) json.text(node.config.name);
  json.end_array();
}

Result<Answer> org_trust(const TrustOptions& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  const auto requests = load_requests({options.who});
  if (!requests) return pass(requests);
  const NodeRequest& newcomer = requests->front().request;
  if (newcomer.chain_id != nodes->front().config.chain_id)
    return fail(Code::bad_config, "{} is for chain {}, and this is {}", options.who, newcomer.chain_id,
                nodes->front().config.chain_id);
  const auto trusted = trust(options.folder, newcomer);
  if (!trusted) return pass(trusted);
  Answer answer{
      fmt::format(
          "{} is trusted: its nodes may connect, and take part in the groups that admit them. To admit this one:\n",
          newcomer.organisation),
      {}};
  for (const RequestedGroup& group : newcomer.groups)
    answer.text +=
        fmt::format("  hanse proposal new {} node {} 0 --group {}\n", options.folder, to_hex(group.node), group.id);
  if (std::ranges::any_of(*nodes, [](const LocalNode& node) { return node.config.rpc.ca_file.empty(); }))
    answer.text += "its clients may connect as well: [rpc] ca names another authority for clients\n";
  JsonWriter json;
  json.begin_object().key("organisation").text(newcomer.organisation).key("trusted").boolean(true);
  write_nodes(json, *nodes);
  answer.json = json.end_object().take();
  trusted->append_to(answer);
  return answer;
}

// Where an organisation's nodes are, as far as their requests lie in the folder or are the one that was named.
std::vector<std::string> addresses_of(const std::string& organisation, const TrustOptions& options) {
  std::vector<std::string> files{options.who}, addresses;
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(options.folder, failed))
    if (entry.path().extension() == ".request") files.push_back(entry.path().string());
  for (const std::string& file : files)
    if (const auto read = load_requests({file}); read && read->front().request.organisation == organisation)
      addresses.push_back(read->front().request.address);
  return addresses;
}

Result<Answer> org_distrust(const TrustOptions& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  std::string organisation = options.who;
  std::error_code failed;
  if (std::filesystem::is_regular_file(options.who, failed)) {
    const auto requests = load_requests({options.who});
    if (!requests) return pass(requests);
    organisation = requests->front().request.organisation;
  }
  const auto done = distrust(options.folder, organisation, addresses_of(organisation, options), options.force);
  if (!done) return pass(done);
  JsonWriter json;
  json.begin_object().key("organisation").text(organisation).key("trusted").boolean(false);
  write_nodes(json, *nodes);
  Answer answer{fmt::format("{} is not trusted any more: its nodes and clients are not let in", organisation),
                json.end_object().take()};
  done->append_to(answer);
  return answer;
}

}  // namespace

void add_org(Commands& commands) {
  CLI::App& org = commands.noun("org", "an organisation among others: its own keys, and whom its nodes trust");
  auto fresh = std::make_shared<NewOptions>();
  CLI::App& app = commands.add(org, "new",
                               "make an organisation's folder: its own authority, the account that governs for it, "
                               "the identity of its programs",
                               "hanse org new /tmp/bank-a --name bank-a", [fresh](Format) { return org_new(*fresh); });
  app.add_option("DIR", fresh->folder, "a folder that is absent or empty")->required();
  app.add_option("--name", fresh->name, "by which the others know it")->required();
  app.add_flag("--sm", fresh->sm, "also an account for groups with SM2 and SM3");
  const auto options = std::make_shared<TrustOptions>();
  const auto add = [&](const char* verb, const char* description, const char* example, const char* who,
                       Result<Answer> (*run)(const TrustOptions&)) -> CLI::App& {
    CLI::App& made = commands.add(org, verb, description, example, [options, run](Format) { return run(*options); });
    made.add_option("DIR", options->folder, "the folder of one's own organisation, or of a chain")->required();
    made.add_option("ORGANISATION", options->who, who)->required();
    return made;
  };
  add("trust", "let the nodes of another organisation connect to one's own, also while these run",
      "hanse org trust /tmp/bank-a bank-e-node0.request", "the request of one of its nodes", org_trust);
  add("distrust", "let them connect no more, and end their sessions", "hanse org distrust /tmp/bank-a bank-e",
      "its name, or the request of one of its nodes", org_distrust)
      .add_flag("--force", options->force, kForceHelp);
}

void add_node_request(Commands& commands, CLI::App& node) {
  auto options = std::make_shared<RequestOptions>();
  CLI::App& app = commands.add(
      node, "request", "make a node of an organisation, and the request by which the others let it into a chain",
      "hanse node request /tmp/bank-a --host 10.0.0.1", [options](Format) { return node_request(*options); });
  app.add_option("DIR", options->folder, "the organisation's folder")->required();
  app.add_option("--host", options->host, "the name or IP address at which the others reach it")->required();
  app.add_option("--key", options->key_files,
                 "the node's key, as `hanse key new` writes it, once for each suite; without it new ones")
      ->allow_extra_args(false);
  app.add_option("--index", options->first_index,
                 "the lowest number that the node may get; use it when earlier nodes have moved to their machines")
      ->check(CLI::Range(std::size_t{0}, kNodeCountMax - 1));
  add_group_options(app, options->groups, options->plan);
  add_port_options(app, options->plan);
}

}  // namespace hanse::cli
