// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse group key, new and join: a genesis is made, agreed on in the committee of another group, and taken by nodes.
#include <CLI/CLI.hpp>
#include <chrono>
#include <filesystem>
#include <thread>

#include "base/hex.hpp"
#include "crypto/pem_file.hpp"
#include "management/cli/chain_config.hpp"
#include "management/cli/chain_options.hpp"
#include "management/cli/execution_check.hpp"
#include "management/cli/group_command.hpp"
#include "management/cli/group_proposal.hpp"
#include "management/cli/invitation.hpp"
#include "management/cli/local_group.hpp"
#include "management/cli/node_pair.hpp"
#include "management/cli/pair_checks.hpp"
#include "protocol/settings.hpp"

namespace hanse::cli {
namespace {

struct Founding : GroupTarget {
  ChainPlan plan;
  std::vector<std::string> sealers, observers, governors, settings;
  std::string file, agreed_in;
  bool sm = false, open = false, web3 = false, without_proposal = false, waits = false;

  Suite suite() const { return sm ? Suite::sm : Suite::standard; }
};

template <class Id>
void add_once(std::vector<Id>& ids, const Id& id) {
  if (std::ranges::count(ids, id) == 0) ids.push_back(id);
}

template <class Id>
Result<void> add_from_hex(std::vector<Id>& ids, std::string_view option, const std::vector<std::string>& texts) {
  for (const std::string& text : texts) {
    const auto id = fixed_from_hex<Id::kSize>(text);
    if (!id)
      return fail(Code::bad_config, "{} {}: {}; `hanse group key` prints what belongs here", option, text,
                  id.error().text);
    add_once(ids, *id);
  }
  return {};
}

Result<Founders> own_founders(const std::vector<LocalNode>& nodes, Suite suite) {
  Founders founders;
  for (const LocalNode& node : nodes) {
    const auto keys = founding_keys(node, suite);
    if (!keys) return pass(keys);
    add_once(founders.nodes, keys->node.public_key);
    add_once(founders.governors, address_of(suite, keys->governor.public_key));
  }
  return founders;
}

// A folder keeps the nodes that were removed from the chain.
void pass_over_removed(const Founding& options, std::vector<LocalNode>& nodes) {
  const auto group = find_local_group(options.folder, options.agreed_in);
  if (!group || !options.nodes.empty()) return;
  const auto was_removed = [&](const LocalNode& node) {
    const node::GroupFolder* part = group->part_of(node);
    if (part == nullptr) return false;
    const auto key = load_key_file(part->key_file);
    return key && !group->has_sealer(key->public_key) &&
           std::ranges::count(group->members.observers, key->public_key) == 0;
  };
  if (!std::ranges::all_of(nodes, was_removed)) std::erase_if(nodes, was_removed);
}

Result<Answer> group_key(const Founding& options, std::vector<LocalNode>& nodes) {
  pass_over_removed(options, nodes);
  const auto own = own_founders(nodes, options.suite());
  if (!own) return pass(own);
  std::vector<std::string> words;
  JsonWriter json;
  json.begin_object().key("sealers").begin_array();
  for (const NodeId& node : own->nodes) json.text(to_hex(node)), words.push_back("--sealer " + to_hex(node));
  json.end_array().key("governors").begin_array();
  for (const Address& one : own->governors) json.text(to_hex0x(one)), words.push_back("--governor " + to_hex0x(one));
  return Answer{fmt::format("{}\n", fmt::join(words, " ")), json.end_array().end_object().take()};
}

Result<Founders> all_founders(const Founding& options, const std::vector<LocalNode>& nodes) {
  const bool is_open = options.open || options.plan.fund_test_accounts;
  if (is_open && !options.governors.empty())
    return fail(Code::bad_config, "--governor: an open group has no committee");
  if (!is_open && !options.sealers.empty() && options.governors.empty())
    return fail(Code::bad_config, "--sealer needs --governor, or its owner has no vote; `hanse group key` prints both");
  auto founders = own_founders(nodes, options.suite());
  if (!founders) return founders;
  if (is_open) founders->governors.clear();
  auto added = add_from_hex(founders->nodes, "--sealer", options.sealers);
  if (added) added = add_from_hex(founders->governors, "--governor", options.governors);
  return added ? founders : pass(added);
}

// Organisations do not know all of each other's groups, so they cannot count on. It fits the 31 bits of older tools.
std::uint64_t web3_chain_id_for(const std::string& chain_id, const std::string& group_id) {
  constexpr std::uint64_t kFirst = 1'000'000'000;
  return kFirst + read_be<std::uint64_t>(sha256(as_bytes(chain_id + "/" + group_id)).bytes.data()) % kFirst;
}

Result<void> set_in_genesis(Genesis& genesis, const std::string& setting) {
  const std::size_t equals = setting.find('=');
  if (equals == std::string::npos) return fail(Code::bad_config, "--set {}: write KEY=VALUE", setting);
  const std::string key = setting.substr(0, equals);
  const auto changed = change_setting(genesis.config, key, setting.substr(equals + 1), 0);
  const auto read = changed ? Genesis::parse(genesis.to_text()) : pass(changed);
  if (!read) return fail(Code::bad_config, "--set {}: {}", setting, read.error().text);
  if (setting_of(read->config, key)) return {};
  return fail(Code::bad_config, "--set {}: a genesis cannot hold that; set it once the group runs", setting);
}

Result<Genesis> founding_genesis(const Founding& options, const std::vector<LocalNode>& nodes) {
  const auto founders = all_founders(options, nodes);
  if (!founders) return pass(founders);
  ChainPlan plan = options.plan;
  plan.chain_id = nodes.front().config.chain_id;
  plan.groups = {{options.id, options.suite()}};
  if (plan.web3_chain_id == 0) plan.web3_chain_id = web3_chain_id_for(plan.chain_id, options.id);
  auto genesis = planned_genesis(plan, 0, *founders,
                                 std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1));
  if (!genesis) return genesis;
  auto done = add_from_hex(genesis->config.observers, "--observer", options.observers);
  for (const std::string& setting : options.settings)
    if (done) done = set_in_genesis(*genesis, setting);
  return done ? Genesis::parse(genesis->to_text()) : pass(done);
}

Result<void> check_nodes_take(const Founding& options, const std::vector<LocalNode>& nodes, const Genesis& genesis) {
  const GroupConfig& config = genesis.config;
  if (options.web3 && config.suite == Suite::sm)
    return fail(Code::bad_config, "--web3: Ethereum's clients cannot use a group of the sm suite");
  for (const LocalNode& node : nodes) {
    if (auto joinable = check_joinable(node, genesis); !joinable) return joinable;
    for (const node::GroupFolder& group : node.config.groups) {
      const auto other = Genesis::load(group.genesis_file);
      if (other && group.id != config.group_id && config.suite == Suite::standard &&
          other->config.suite == config.suite && other->config.web3_chain_id == config.web3_chain_id)
        return fail(Code::refused, "group {} has the web3 chain id {} too: its transactions could be replayed in {}",
                    group.id, config.web3_chain_id, config.group_id);
    }
  }
  return {};
}

struct FoundingCommittee {
  LocalGroup group;
  Committee committee;
};

// A folder that holds all founders of a group has nobody to ask, and so need not run.
bool holds_all_founders(const std::string& folder, const std::string& id) {
  std::set<NodeId> own;
  Sealers founders;
  for (const LocalNode& node : load_nodes(folder).value_or(std::vector<LocalNode>())) {
    const node::GroupFolder* group = find_group(node.config, id);
    if (group == nullptr) continue;
    if (const auto key = load_key_file(group->key_file)) own.insert(key->public_key);
    if (const auto genesis = Genesis::load(group->genesis_file)) founders = sealers_and_candidates(genesis->config);
  }
  return !founders.empty() && std::ranges::all_of(founders, [&](const Sealer& one) { return own.contains(one.node); });
}

// Null: no committee is asked.
Result<std::unique_ptr<FoundingCommittee>> founding_committee(const Founding& options, const LocalNode& first) {
  if (options.without_proposal) return nullptr;
  const std::string id = options.agreed_in.empty() ? first.config.groups.front().id : options.agreed_in;
  const auto cannot_ask = [&](const Error& why) {
    return fail(why.code,
                "the committee of {} cannot be asked: {}. --in names another group, and --no-proposal does without", id,
                why.text);
  };
  auto group = find_local_group(options.folder, id);
  if (!group && !is_node_running(first) && holds_all_founders(options.folder, id)) return nullptr;
  const auto governed = group ? is_governed(*group->client) : pass(group);
  if (!governed) return cannot_ask(governed.error());
  if (!*governed && options.agreed_in.empty()) return nullptr;
  auto committee = *governed ? ask_committee(*group->client) : fail(Code::not_supported, "it has none");
  if (!committee) return cannot_ask(committee.error());
  if (committee->rules == 0)
    return cannot_ask(
        {Code::not_supported, "it is of an older kind, until `hanse proposal new DIR committee-rules 1`"});
  return std::make_unique<FoundingCommittee>(std::move(*group), std::move(*committee));
}

// Proposes the genesis or votes for it. None: nobody has proposed it, and `proposes` is false.
Result<std::optional<NumberedProposal>> agree_on(const Founding& options, const FoundingCommittee& asked,
                                                 const Genesis& genesis, bool proposes) {
  GroupClient& client = *asked.group.client;
  auto found = find_founding(client, asked.committee, genesis);
  if (!found) return found;
  const NumberedProposal last = found->value_or(NumberedProposal{.proposal = {.status = ProposalStatus::unknown}});
  const bool is_open = last.proposal.status == ProposalStatus::open;
  if (last.proposal.status == ProposalStatus::passed || (!is_open && !proposes)) return found;
  const auto keys =
      keys_of({options.from, options.accounts, asked.group.nodes}, asked.group.id, client.suite(), asked.committee);
  if (!keys) return is_open && options.from.empty() ? found : pass(keys);
  auto made = is_open ? vote(client, asked.committee, *keys, {last.id})
                      : propose(client, asked.committee, *keys, {founding_changes(genesis)});
  if (made) return std::move(*made);
  found =
      find_founding(client, asked.committee, genesis);  // another proposal, or the deciding vote, may have been faster
  return !found || found->value_or(last).proposal.status == ProposalStatus::passed ? found : pass(made);
}

std::string advice_to_outsiders(const std::vector<LocalNode>& nodes, const GroupConfig& group) {
  std::string text;
  for (const LocalNode& node : nodes)
    if (const auto key = load_key_file(find_group(node.config, group.group_id)->key_file);
        key && !is_member(group, key->public_key))
      text += fmt::format("{} is no founder. A member lets it observe with `hanse node demote DIR {} --group {}`\n",
                          node.name, to_hex(key->public_key), group.group_id);
  return text;
}

// A pair votes for a group while it runs, and joins the group while it is stopped.
Result<void> join_nodes(const Founding& options, std::vector<LocalNode>& nodes, const Genesis& genesis) {
  const std::string& id = genesis.config.group_id;
  std::string flags = options.web3 ? " --web3" : "";
  for (const std::string& name : options.nodes) flags += " --node " + name;
  for (const LocalNode& node : nodes) {
    if (runs_group(node.config, id) && !options.web3) continue;
    if (const auto stopped = check_pairs_stopped({node}); !stopped)
      return fail(stopped.error().code,
                  "{}. Group {} needs no further vote: stop both, run `hanse group join {} {} --no-proposal{}`, and "
                  "start them again",
                  stopped.error().text, id, options.folder, options.file, flags);
    const auto group = group_folder(node, id);
    if (!group) return pass(group);
    const node::GroupFolder folder = group->value_or(node::group_in(id, node.folder + "/groups/" + id));
    if (auto current = check_pair_may_start_group(node, folder); !current) return current;
  }
  return apply_group_change(nodes, id, options.command(),
                            [&](std::size_t i) { return write_joined(nodes[i], genesis, options.web3); });
}

Result<Answer> agree_and_join(const Founding& options, std::vector<LocalNode>& nodes, const Genesis& genesis,
                              const FoundingCommittee* asked, bool proposes) {
  const std::string& id = genesis.config.group_id;
  const auto agreed = asked ? agree_on(options, *asked, genesis, proposes) : std::optional<NumberedProposal>();
  if (!agreed) return pass(agreed);
  std::string text =
      fmt::format("{} is the genesis of {}; its digits are {}\n{}", options.file, id, spoken_digest(genesis),
                  genesis.config.features.has(Feature::execution_v2)
                      ? ""
                      : "It has the execution rules v1, which older releases can run.\n");
  JsonWriter json;
  json.begin_object()
      .key("group")
      .text(id)
      .key("genesis")
      .text(options.file)
      .key("digest")
      .text(spoken_digest(genesis));
  json.key("web3_chain_id").number(genesis.config.web3_chain_id);
  if (const std::optional<NumberedProposal>& proposal = *agreed; proposal && asked) {
    const ProposalStatus status = proposal->proposal.status;
    const std::string state = fmt::format("proposal {} of {} is {}", proposal->id, asked->group.id, text_of(status));
    json.key("proposal").number(proposal->id).key("decided").boolean(status == ProposalStatus::passed);
    const char* const then = options.waits ? "This command waits for that, and starts it here"
                                           : "Run it here, too, then: `hanse group list` tells when, and --wait waits";
    if (status == ProposalStatus::open)
      return Answer{fmt::format("{}{}: {}\nWith that file, `hanse group join DIR FILE` votes for the group, and starts "
                                "it once the proposal has passed.\n{}.\n",
                                text, state, votes_text(*proposal, asked->committee), then),
                    json.end_object().take()};
    if (status != ProposalStatus::passed) return fail(Code::refused, "group {} was not agreed on: {}", id, state);
    text += state + "\n";
  } else {
    text += "no committee has voted on it: compare the digits with the members that are elsewhere\n";
  }
  if (const auto joined = join_nodes(options, nodes, genesis); !joined) return pass(joined);
  Answer answer = list_groups(nodes, id, json);
  answer.text = text + answer.text + advice_to_outsiders(nodes, genesis.config);
  return answer;
}

std::string written_genesis_file(const Founding& options) {
  return std::filesystem::path(options.folder) / (options.id + ".genesis");
}

// During an upgrade, a new group gets the rules that all members can run. A repeated command keeps its first choice.
bool needs_execution_v1(const Founding& options) {
  if (const auto earlier = Genesis::load(written_genesis_file(options)))
    return !earlier->config.features.has(Feature::execution_v2);
  const auto group = find_local_group(options.folder, "");
  const auto support = group ? query_execution_support(group->url, group->id) : pass(group);
  return support && !support->outdated.empty();
}

// The file is written before the proposal, so that a command that is repeated goes on with the same genesis.
Result<Answer> group_new(const Founding& given, std::vector<LocalNode>& nodes) {
  Founding options = given;
  pass_over_removed(options, nodes);
  if (!options.plan.has_execution_v2.has_value() && needs_execution_v1(options)) options.plan.has_execution_v2 = false;
  auto genesis = founding_genesis(options, nodes);
  if (!genesis) return pass(genesis);
  options.file = written_genesis_file(options);
  if (const auto earlier = Genesis::load(options.file)) genesis->timestamp_ms = earlier->timestamp_ms;
  if (const auto taken = check_nodes_take(options, nodes, *genesis); !taken) return pass(taken);
  for (const LocalNode& other : load_nodes(options.folder).value_or(nodes))
    if (const auto same = find_group(other.config, options.id) ? check_joinable(other, *genesis) : Result<void>();
        !same)
      return pass(same);
  const auto asked = founding_committee(options, nodes.front());
  if (!asked) return pass(asked);
  if (const FoundingCommittee* one = asked->get())
    if (const auto free = find_founding(*one->group.client, one->committee, *genesis); !free) return pass(free);
  if (const auto written = write_small_file(options.file, genesis->to_text(), kPublicMode); !written)
    return pass(written);
  return agree_and_join(options, nodes, *genesis, asked->get(), true);
}

// Without --node only the founders among the folder's nodes join, if it has any.
Result<Answer> group_join(const Founding& options, std::vector<LocalNode>& nodes) {
  const auto genesis = Genesis::load(options.file);
  if (!genesis) return pass(genesis);
  const auto is_outsider = [&](const LocalNode& node) {
    const auto keys = founding_keys(node, genesis->config.suite);
    return keys && !is_member(genesis->config, keys->node.public_key);
  };
  if (options.nodes.empty() && !std::ranges::all_of(nodes, is_outsider)) std::erase_if(nodes, is_outsider);
  if (const auto taken = check_nodes_take(options, nodes, *genesis); !taken) return pass(taken);
  const auto asked = founding_committee(options, nodes.front());
  if (!asked) return pass(asked);
  return agree_and_join(options, nodes, *genesis, asked->get(), false);
}

// After `new` or `join` gave `first`. The folder is not locked meanwhile: votes may take days, in which the node that
// is asked may also restart.
Result<Answer> join_once_decided(Founding options, Answer first) {
  if (options.file.empty()) options.file = written_genesis_file(options);
  const auto genesis = Genesis::load(options.file);
  const auto nodes = load_nodes(options.folder);
  if (!genesis || !nodes) return genesis ? pass(nodes) : pass(genesis);
  const auto asked = founding_committee(options, nodes->front());
  if (!asked) return pass(asked);
  if (!*asked) return first;
  GroupClient& client = *(*asked)->group.client;
  auto found = find_founding(client, (*asked)->committee, *genesis);
  if (!found) return pass(found);
  std::optional<NumberedProposal>& proposal = *found;
  if (!proposal) return first;
  if (proposal->proposal.status == ProposalStatus::open) fmt::print(stderr, "{}", first.text);
  while (proposal->proposal.status == ProposalStatus::open) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    if (auto later = ask_proposal(client, (*asked)->committee, proposal->id)) proposal = std::move(*later);
  }
  return change_groups(options, std::bind_front(group_join, options));
}

void add_founding_options(CLI::App& app, Founding& options) {
  app.add_option("GROUP", options.id, "the new group's id: 1 to 64 letters, digits, _ or -")->required();
  const auto add_list = [&app](const std::string& name, std::vector<std::string>& values, const std::string& help) {
    app.add_option(name, values, help + "; may be given several times")->allow_extra_args(false);
  };
  add_list("--sealer", options.sealers, "the id of a node elsewhere that seals beside those of the folder");
  add_list("--observer", options.observers, "the id of a node that observes");
  add_list("--governor", options.governors, "an account that governs beside the owners of the folder's nodes");
  add_list("--set", options.settings, "a setting, as tx_count_limit=2000");
  options.plan.web3_chain_id = 0;
  add_genesis_options(app, options.plan, options.open);
  app.get_option("--web3-chain-id")
      ->default_str("")
      ->description("the chain id of Ethereum clients (EIP-155); without it one that follows from the group's id");
}

}  // namespace

void add_group_founding(Commands& commands, CLI::App& group) {
  const auto options = std::make_shared<Founding>();
  const auto add = [&](const std::string& verb, const std::string& description, const std::string& arguments,
                       auto run) {
    CLI::App& app = commands.add(
        group, verb, description, fmt::format("hanse group {} {}", verb, arguments), [options, verb, run](Format) {
          options->verb = verb;
          auto answer = change_groups(*options, std::bind_front(run, *options));
          return answer && options->waits ? join_once_decided(*options, std::move(*answer)) : answer;
        });
    add_target_options(app, *options);
    return &app;
  };
  CLI::App* key =
      add("key", "what another organisation needs to name these nodes in a new group", "./bank-b", group_key);
  CLI::App* found = add("new", "found a group, and start it on these nodes once it is agreed on",
                        "/tmp/chain trade --consensus raft", group_new);
  CLI::App* join = add("join", "vote for a group, and start it on these nodes once it is agreed on",
                       "./bank-b trade.genesis", group_join);
  add_founding_options(*found, *options);
  join->add_option("FILE", options->file, "the group's genesis")->required();
  for (CLI::App* app : {key, found}) app->add_flag("--sm", options->sm, "the group uses SM2 and SM3");
  for (CLI::App* app : {found, join}) {
    app->add_flag("--web3", options->web3, "serve it to Ethereum's clients, at /groups/ID of the web3 port");
    CLI::Option* in =
        app->add_option("--in", options->agreed_in, "the group whose committee decides; without it the first one");
    app->add_flag("--no-proposal", options->without_proposal, "ask no committee")->excludes(in);
    app->add_flag("--wait", options->waits, "wait until the committee has decided, and start the group then");
    add_signer_options(*app, *options);
  }
}

}  // namespace hanse::cli
