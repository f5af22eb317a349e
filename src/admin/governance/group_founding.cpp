// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_founding.hpp"

#include <chrono>
#include <filesystem>
#include <thread>

#include "admin/chain/invitation.hpp"
#include "admin/governance/execution_check.hpp"
#include "admin/governance/group_proposal.hpp"
#include "admin/governance/local_group.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/pair_checks.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "os/files.hpp"
#include "protocol/release_window.hpp"
#include "protocol/settings.hpp"

namespace hanse::admin {
namespace {

template <class Id>
void add_once(std::vector<Id>& ids, const Id& id) {
  if (std::ranges::count(ids, id) == 0) ids.push_back(id);
}

template <class Id>
Result<void> add_from_hex(std::vector<Id>& ids, std::string_view option, const std::vector<std::string>& texts) {
  for (const std::string& text : texts) {
    const auto id = fixed_from_hex<Id::kSize>(text);
    if (!id)
      return fail(Code::bad_config, "{} {}: {}; get this value with `hanse group key`", option, text, id.error().text);
    add_once(ids, *id);
  }
  return {};
}

Result<Founders> own_founders(const std::vector<LocalNode>& nodes, Suite suite) {
  Founders founders;
  for (const LocalNode& node : nodes) {
    const auto keys = TRY(founding_keys(node, suite));
    add_once(founders.nodes, keys.node.public_key);
    add_once(founders.governors, address_of(suite, keys.governor.public_key));
  }
  return founders;
}

// Skips nodes that were removed from the chain but whose directories remain.
void skip_removed_nodes(const FoundingRequest& request, std::vector<LocalNode>& nodes) {
  const auto group = find_local_group(request.folder, request.agreed_in);
  if (!group || !request.nodes.empty()) return;
  const auto was_removed = [&](const LocalNode& node) {
    const node::GroupFolder* part = group->part_of(node);
    if (part == nullptr) return false;
    const auto key = load_key_file(part->key_file);
    return key && !member_ids(group->members).contains(key->public_key);
  };
  if (!std::ranges::all_of(nodes, was_removed)) std::erase_if(nodes, was_removed);
}

Result<Founders> all_founders(const FoundingRequest& request, const std::vector<LocalNode>& nodes) {
  const bool is_open = request.open || request.plan.fund_test_accounts;
  if (is_open && !request.governors.empty())
    return fail(Code::bad_config, "--governor cannot be used for an open group, which has no committee");
  if (!is_open && !request.sealers.empty() && request.governors.empty())
    return fail(
        Code::bad_config,
        "--sealer requires --governor, so that the sealer's operator has a vote; `hanse group key` prints both");
  auto founders = TRY(own_founders(nodes, request.suite()));
  if (is_open) founders.governors.clear();
  TRY(add_from_hex(founders.nodes, "--sealer", request.sealers));
  TRY(add_from_hex(founders.governors, "--governor", request.governors));
  return founders;
}

Result<void> set_in_genesis(Genesis& genesis, const std::string& setting) {
  const std::size_t equals = setting.find('=');
  if (equals == std::string::npos) return fail(Code::bad_config, "--set {}: expected KEY=VALUE", setting);
  const std::string key = setting.substr(0, equals);
  const auto changed = change_setting(genesis.config, key, setting.substr(equals + 1), 0);
  const auto read = changed ? Genesis::parse(genesis.to_text()) : pass(changed);
  if (!read) return fail(Code::bad_config, "--set {}: {}", setting, read.error().text);
  if (setting_of(read->config, key)) return {};
  return fail(Code::bad_config, "--set {}: this setting cannot be part of a genesis; set it once the group is running",
              setting);
}

Result<Genesis> founding_genesis(const FoundingRequest& request, const std::vector<LocalNode>& nodes) {
  const auto founders = TRY(all_founders(request, nodes));
  ChainPlan plan = request.plan;
  plan.chain_id = TRY(chain_id_of(nodes.front().config));
  plan.groups = {{request.id, request.suite()}};
  auto genesis = TRY(planned_genesis(
      plan, 0, founders, std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1)));
  TRY(add_from_hex(genesis.config.observers, "--observer", request.observers));
  for (const std::string& setting : request.settings) TRY(set_in_genesis(genesis, setting));
  return Genesis::parse(genesis.to_text());
}

Result<void> check_nodes_can_join(const FoundingRequest& request, const std::vector<LocalNode>& nodes,
                                  const Genesis& genesis) {
  const GroupConfig& config = genesis.config;
  if (request.web3 && config.suite == Suite::sm)
    return fail(Code::bad_config, "--web3: Ethereum clients cannot use a group with the sm suite");
  for (const LocalNode& node : nodes) {
    TRY(check_joinable(node, genesis));
    for (const node::GroupFolder& group : node.config.groups) {
      const auto other = Genesis::load(group.genesis_file);
      if (other && group.id != config.group_id && config.suite == Suite::standard &&
          other->config.suite == config.suite && other->config.web3_chain_id == config.web3_chain_id)
        return fail(Code::refused,
                    "group {} already uses Web3 chain id {}, so its transactions could be replayed in {}", group.id,
                    config.web3_chain_id, config.group_id);
    }
  }
  return {};
}

struct FoundingCommittee {
  LocalGroup group;
  Committee committee;
};

// If the directory holds all founders of a group, no other organisation has to approve, so the nodes need not run.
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

// Returns the committee that must approve the new group, or null if no approval is needed.
Result<std::unique_ptr<FoundingCommittee>> founding_committee(const FoundingRequest& request, const LocalNode& first) {
  if (request.without_proposal) return nullptr;
  const std::string id = request.agreed_in.empty() ? first.config.groups.front().id : request.agreed_in;
  const auto cannot_ask = [&](const Error& why) {
    return fail(why,
                "cannot get approval from the committee of {}: {}. Choose another group with --in, or skip the vote "
                "with --no-proposal",
                id, why.text);
  };
  auto group = find_local_group(request.folder, id);
  if (!group && !is_node_running(first) && holds_all_founders(request.folder, id)) return nullptr;
  const auto governed = group ? is_governed(*group->client) : pass(group);
  if (!governed) return cannot_ask(governed.error());
  if (!*governed && request.agreed_in.empty()) return nullptr;
  auto committee = *governed ? ask_committee(*group->client) : fail(Code::not_supported, "the group has no committee");
  if (!committee) return cannot_ask(committee.error());
  if (committee->rules == 0)
    return cannot_ask(
        {Code::not_supported, "it uses older rules; upgrade it with `hanse proposal new DIR committee-rules 1`"});
  return std::make_unique<FoundingCommittee>(std::move(*group), std::move(*committee));
}

// Proposes the genesis or votes for it. Returns nothing if there is no proposal and `proposes` is false.
Result<std::optional<NumberedProposal>> agree_on(const FoundingRequest& request, const FoundingCommittee& asked,
                                                 const Genesis& genesis, bool proposes) {
  client::GroupClient& client = *asked.group.client;
  auto found = find_founding(client, asked.committee, genesis);
  if (!found) return found;
  const NumberedProposal last = found->value_or(NumberedProposal{.proposal = {.status = ProposalStatus::unknown}});
  const bool is_open = last.proposal.status == ProposalStatus::open;
  if (last.proposal.status == ProposalStatus::passed || (!is_open && !proposes)) return found;
  const auto keys =
      keys_of({request.from, request.accounts, asked.group.nodes}, asked.group.id, client.suite(), asked.committee);
  if (!keys) return is_open && request.from.empty() ? found : pass(keys);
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
      text += fmt::format(
          "{} is not in the genesis. A member can add it as an observer with `hanse node demote DIR {} --group {}`\n",
          node.name, to_hex(key->public_key), group.group_id);
  return text;
}

// A pair votes for a group while it runs, and joins the group while it is stopped.
Result<void> join_nodes(const FoundingRequest& request, std::vector<LocalNode>& nodes, const Genesis& genesis,
                        const Notify& notify) {
  const std::string& id = genesis.config.group_id;
  std::string flags = request.web3 ? " --web3" : "";
  for (const std::string& name : request.nodes) flags += " --node " + name;
  for (const LocalNode& node : nodes) {
    if (runs_group(node.config, id) && !request.web3) continue;
    if (const auto stopped = check_pairs_stopped({node}); !stopped)
      return fail(stopped.error(),
                  "{}. Group {} needs no further vote: stop the node and its standby, run `hanse group join {} {} "
                  "--no-proposal{}`, and start them again",
                  stopped.error().text, id, request.folder, request.file, flags);
    const auto group = TRY(group_folder(node, id));
    const node::GroupFolder folder = group.value_or(node::group_in(id, node.folder + "/groups/" + id));
    TRY(check_pair_may_start_group(node, folder));
  }
  return apply_group_change(
      nodes, id, request.command(), [&](std::size_t i) { return write_joined(nodes[i], genesis, request.web3); },
      notify);
}

Result<FoundedGroup> agree_and_join(const FoundingRequest& request, std::vector<LocalNode>& nodes,
                                    const Genesis& genesis, const FoundingCommittee* asked, bool proposes,
                                    const Notify& notify) {
  const std::string& id = genesis.config.group_id;
  const auto agreed = TRY(asked ? agree_on(request, *asked, genesis, proposes) : std::optional<NumberedProposal>());
  FoundedGroup founded{genesis, request.file};
  if (const std::optional<NumberedProposal>& proposal = agreed; proposal && asked) {
    const ProposalStatus status = proposal->proposal.status;
    founded.proposal = proposal->id;
    const char* verb = status == ProposalStatus::passed || status == ProposalStatus::expired ? "has" : "is";
    founded.state = fmt::format("proposal {} of {} {} {}", proposal->id, asked->group.id, verb, text_of(status));
    if (status == ProposalStatus::open) {
      founded.open_votes = votes_text(*proposal, asked->committee);
      return founded;
    }
    if (status != ProposalStatus::passed)
      return fail(Code::refused, "group {} was not approved: {}", id, founded.state);
  }
  TRY(join_nodes(request, nodes, genesis, notify));
  founded.nodes = list_groups(nodes, id);
  founded.next_steps = advice_to_outsiders(nodes, genesis.config);
  return founded;
}

std::string written_genesis_file(const FoundingRequest& request) {
  return std::filesystem::path(request.folder) / (request.id + ".genesis");
}

// During an upgrade, a new group gets the rules that all members can run. A repeated command keeps its first choice.
Features unsupported_features(const FoundingRequest& request) {
  const auto earlier = Genesis::load(written_genesis_file(request));
  const auto is_unsupported = [&](const NamedFeature& one) {
    if (earlier) return !earlier->config.features.has(one.feature);
    const auto group = find_local_group(request.folder, "");
    const auto support = group ? query_feature_support(group->url, group->id, one) : pass(group);
    return support && !support->outdated.empty();
  };
  Features unsupported;
  for (const NamedFeature& one : kRecentFeatures)
    if (is_unsupported(one)) unsupported.set(one.feature);
  return unsupported;
}

std::string describe_omitted_features(const FoundingRequest& request, Features omitted) {
  std::vector<std::string> keys;
  for (const NamedFeature& one : kRecentFeatures)
    if (omitted.has(one.feature)) keys.push_back(fmt::format("feature_{}", one.name));
  return fmt::format(
      "warning: group {0} lacks {1}, because a member ran release {2} when its genesis was written. Once all members "
      "have upgraded, run: hanse proposal protect {3} --group {0}",
      request.id, fmt::join(keys, ", "), kOldestPeerRelease, request.folder);
}

}  // namespace

Result<Founders> group_key(const FoundingRequest& request, const Notify& notify) {
  auto [locks, nodes] = TRY(lock_target_nodes(request, notify));
  skip_removed_nodes(request, nodes);
  return own_founders(nodes, request.suite());
}

// The file is written before the proposal, so that a repeated command uses the same genesis.
Result<FoundedGroup> group_new(const FoundingRequest& given, const Notify& notify) {
  auto [locks, nodes] = TRY(lock_target_nodes(given, notify));
  FoundingRequest request = given;
  skip_removed_nodes(request, nodes);
  const Features unsupported = unsupported_features(request);
  auto genesis = TRY(founding_genesis(request, nodes));
  const Features omitted{genesis.config.features.bits & unsupported.bits};
  if (omitted.has(Feature::fisco2_addresses))  // It cannot be enabled later.
    return fail(Code::not_supported,
                "a member runs release {}, or did when {} was written, and that release gives contracts other "
                "addresses than FISCO BCOS 2.x; upgrade all members, remove that file if it exists, and try again",
                kOldestPeerRelease, written_genesis_file(request));
  genesis.config.features.bits &= ~omitted.bits;
  request.file = written_genesis_file(request);
  if (const auto earlier = Genesis::load(request.file)) genesis.timestamp_ms = earlier->timestamp_ms;
  TRY(check_nodes_can_join(request, nodes, genesis));
  for (const LocalNode& other : load_nodes(request.folder).value_or(nodes))
    TRY(find_group(other.config, request.id) ? check_joinable(other, genesis) : Result<void>());
  const auto asked = TRY(founding_committee(request, nodes.front()));
  if (const FoundingCommittee* one = asked.get()) TRY(find_founding(*one->group.client, one->committee, genesis));
  TRY(write_small_file(request.file, genesis.to_text(), kPublicMode));
  if (omitted != Features()) notify(describe_omitted_features(request, omitted));
  return agree_and_join(request, nodes, genesis, asked.get(), true, notify);
}

// Without --node only the founders among the folder's nodes join, if it has any.
Result<FoundedGroup> group_join(const FoundingRequest& request, const Notify& notify) {
  auto [locks, nodes] = TRY(lock_target_nodes(request, notify));
  const auto genesis = TRY(Genesis::load(request.file));
  const auto is_outsider = [&](const LocalNode& node) {
    const auto keys = founding_keys(node, genesis.config.suite);
    return keys && !is_member(genesis.config, keys->node.public_key);
  };
  if (request.nodes.empty() && !std::ranges::all_of(nodes, is_outsider)) std::erase_if(nodes, is_outsider);
  TRY(check_nodes_can_join(request, nodes, genesis));
  const auto asked = TRY(founding_committee(request, nodes.front()));
  return agree_and_join(request, nodes, genesis, asked.get(), false, notify);
}

// The directory is not locked while waiting: the vote may take days, and the queried node may restart in that time.
Result<FoundedGroup> join_once_decided(FoundingRequest request, FoundedGroup first,
                                       const std::function<void()>& on_wait, const Notify& notify) {
  if (request.file.empty()) request.file = written_genesis_file(request);
  const auto genesis = TRY(Genesis::load(request.file));
  const auto nodes = TRY(load_nodes(request.folder));
  const auto asked = TRY(founding_committee(request, nodes.front()));
  if (!asked) return first;
  client::GroupClient& client = *asked->group.client;
  auto proposal = TRY(find_founding(client, asked->committee, genesis));
  if (!proposal) return first;
  if (proposal->proposal.status == ProposalStatus::open) on_wait();
  while (proposal->proposal.status == ProposalStatus::open) {
    std::this_thread::sleep_for(std::chrono::seconds(1));
    if (auto later = ask_proposal(client, asked->committee, proposal->id)) proposal = std::move(*later);
  }
  return group_join(request, notify);
}

}  // namespace hanse::admin
