// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/key_replacement.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <nlohmann/json.hpp>

#include "admin/governance/governance.hpp"
#include "admin/governance/proposal_changes.hpp"
#include "admin/governance/sync_status.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/pki/command_audit.hpp"
#include "admin/pki/pki_change.hpp"
#include "admin/pki/tls_replacement.hpp"
#include "admin/process/process_control.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "client/requests/accepting_client.hpp"
#include "keys/key_file.hpp"
#include "keys/pem_file.hpp"
#include "node/config/group_status.hpp"
#include "node/journal/change_journal.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

constexpr std::chrono::seconds kAppliedWithin{30}, kCaughtUpWithin{10};
constexpr std::chrono::milliseconds kPollInterval{100};
// The journal's state is the old TLS certificate, followed by this word if the command may start the node.
constexpr std::string_view kStartsNode = "starts-node";

struct Context {
  const KeyReplacementRequest& request;
  std::string folder;            // of the chain or organisation, or else of the node
  std::vector<LocalNode> nodes;  // The node comes last, so that queries prefer a neighbour.
  KeyReplacement result = {.is_finished = true};

  LocalNode& node() { return nodes.back(); }
  std::span<const LocalNode> neighbours() const { return std::span(nodes).first(nodes.size() - 1); }
  void wait_for(std::string step) {
    result.report.next.push_back(std::move(step));
    result.is_finished = false;
  }
};

struct GroupState : RunningGroup {
  std::unique_ptr<client::GroupClient> client;
  std::optional<Committee> committee;  // empty if the group has none

  // Returns true if the old key can still vote or receive blocks in this group.
  bool accepts(const NextKey& key) const {
    if (!key.is_governor) return member_ids(members).contains(key.current.public_key);
    const Address account = governor_account(key.current);
    return committee && (governor_of(*committee, account) != nullptr || governor_for(*committee, account) != nullptr);
  }
};

Result<GroupState> query_state(const std::string& id, const net::ServerUrl& url) {
  GroupState group{{id, url, TRY(ask_members(url, id))}};
  // The new key looks like an offline member without blocks, until the command restarts the node with it.
  // The node is stale from the block that removes its old key.
  auto connection = TRY(client::connect_native(url, id, client::IfStale::read_local_head));
  group.client = client::accept_risks(std::move(connection), {Risk::outage, Risk::data_loss});
  if (TRY(is_governed(*group.client))) group.committee = TRY(ask_committee(*group.client));
  return group;
}

// Includes the groups that only neighbours run, where a shared governor key may have a vote.
Result<std::vector<GroupState>> query_groups(Context& context) {
  const auto running = TRY(query_running_groups(context.nodes));
  for (const LocalNode& node : context.nodes)
    for (const node::GroupFolder& group : node.config.groups)
      if (group.status != node::GroupStatus::removed && std::ranges::count(running, group.id, &RunningGroup::id) == 0)
        return fail(Code::unreachable,
                    "no local node is running group {}; start it with `hanse chain start {}` or `hanse group start`",
                    group.id, context.folder);
  std::vector<GroupState> groups;
  groups.reserve(running.size());
  for (const RunningGroup& group : running) groups.push_back(TRY(query_state(group.id, group.url)));
  return groups;
}

Result<void> check_replaceable(Context& context) {
  const LocalNode& node = context.node();
  if (node.config.failover.port)
    return fail(
        Code::not_supported,
        "{} has a standby, which shares its keys; remove the standby with `hanse site remove`, and add it again "
        "afterwards",
        node.name);
  if (node.config.storage == node::StorageEngine::tikv)
    return fail(
        Code::not_supported,
        "TiKV stores the ledger of {} under its node key; move the ledger to RocksDB with `hanse storage move`, "
        "and back afterwards",
        node.name);
  for (const node::GroupFolder& group : node.config.groups)
    if (group.status != node::GroupStatus::removed) TRY(load_key_file(group.key_file));
  const auto groups = TRY(query_groups(context));
  for (const GroupState& group : groups) {
    if (find_group(node.config, group.id) == nullptr) continue;
    if (!group.committee)
      return fail(Code::not_supported,
                  "group {0} has no committee, so anyone could add the old key again; first run `hanse committee new "
                  "{1} --group {0}`",
                  group.id, context.folder);
    if (group.committee->rules == 0)
      return fail(Code::not_supported,
                  "the committee of group {0} cannot make several changes together; first run `hanse proposal new {1} "
                  "committee-rules {2} --group {0}`",
                  group.id, context.folder, kNewestCommitteeRules);
  }
  return {};
}

Result<void> begin_replacement(Context& context, const std::string& operation, node::ChangeJournal& journal) {
  TRY(check_replaceable(context));
  const LocalNode& node = context.node();
  std::vector<std::string> state{TRY(read_pem_file(node.config.gateway.cert_file))};
  if (node.pid != 0 && check_restartable(node)) state.emplace_back(kStartsNode);
  const auto files = TRY(plan_next_keys(node, context.neighbours()));
  return journal.commit(operation, state, files);
}

// A neighbour that rejects the new node ID would cut the node off as soon as it has switched.
bool wait_for_allow_lists(Context& context, std::span<const NextKey> keys) {
  bool waits = false;
  for (const LocalNode& neighbour : context.neighbours())
    for (const NextKey& key : keys) {
      const std::vector<std::string>& allowed = neighbour.config.gateway.allow;
      const std::string id = to_hex(key.next.public_key);
      const auto names_node = [&](const std::string& entry) { return entry.ends_with(id); };
      if (key.group == nullptr || allowed.empty() || std::ranges::any_of(allowed, names_node)) continue;
      context.wait_for(fmt::format("add {} to [p2p] allow of {}, and reload that node", id, neighbour.name));
      waits = true;
    }
  return waits;
}

// A new governor key votes as soon as its group has accepted it, even if other groups still keep it from its file.
Result<NumberedProposal> submit_proposal(const Context& context, GroupState& group, std::span<const NextKey> keys,
                                         std::span<const std::string> arguments) {
  const Signers signers{context.request.from, context.request.accounts, context.nodes};
  const auto found = keys_of(signers, group.id, group.client->suite(), *group.committee);
  std::vector<KeyPair> voters = found.value_or(std::vector<KeyPair>());
  for (const NextKey& key : keys)
    if (key.is_governor && governor_for(*group.committee, governor_account(key.next))) voters.push_back(key.next);
  if (voters.empty()) return pass(found);
  const auto changes = TRY(read_changes(arguments));
  return propose(*group.client, *group.committee, voters, {changes});
}

// Makes the group's next proposal and votes with the local keys. Returns true if it has passed and `group` shows that.
bool pass_next_proposal(Context& context, GroupState& group, std::span<const NextKey> keys) {
  const auto pending = [&] {
    return replacement_arguments(keys, group.members, group.committee.value_or(Committee()));
  };
  const std::vector<std::string> arguments = pending();
  if (!group.committee || arguments.empty()) return false;
  const std::string changes = fmt::format("{}", fmt::join(arguments, " "));
  const auto made = submit_proposal(context, group, keys, arguments);
  if (made && made->proposal.status == ProposalStatus::open) {
    context.wait_for(fmt::format("ask the other governors to run: hanse proposal vote DIR {} --group {}\n  {}\n  {}",
                                 made->id, group.id, changes, votes_text(*made, *group.committee)));
    return false;
  }
  if (!made || made->proposal.status != ProposalStatus::passed) {
    context.wait_for(fmt::format("have a governor run: hanse proposal new DIR {} --group {}\n  It failed here: {}",
                                 changes, group.id, made ? text_of(made->proposal.status) : made.error().text));
    return false;
  }
  context.result.report.done.push_back(fmt::format("group {}: proposal {} has passed", group.id, made->id));
  const GroupMembers before = group.members;
  const bool changes_members = std::ranges::count(arguments, "node") + std::ranges::count(arguments, "remove-node") > 0;
  const auto is_applied = [&] {
    if (auto state = query_state(group.id, group.url)) group = std::move(*state);
    return pending() != arguments && (!changes_members || member_ids(group.members) != member_ids(before));
  };
  return poll_until(kAppliedWithin, is_applied, kPollInterval);
}

// No proposal changes the signers of a governor whose account has another key.
void wait_for_signers(Context& context, const GroupState& group, std::span<const NextKey> keys) {
  for (const NextKey& key : keys) {
    if (!key.is_governor || !group.accepts(key)) continue;
    if (governor_of(*group.committee, governor_account(key.current)) != nullptr) continue;
    context.wait_for(fmt::format("replace the signer {} by {} with: hanse proposal signers DIR ACCOUNT… --group {}",
                                 to_hex0x(governor_account(key.current)), to_hex0x(governor_account(key.next)),
                                 group.id));
    return;
  }
}

// Switches each key that no group accepts any more. A group's node key does not wait for the other groups, because that
// group may need the node's vote. Returns true if a node key has changed.
Result<bool> switch_keys(Context& context, std::span<const GroupState> groups, std::span<const NextKey> keys,
                         node::ChangeJournal& journal) {
  node::FileWrites files;
  bool has_new_node_key = false;
  for (const NextKey& key : keys) {
    const auto is_own = [&](const GroupState& group) { return key.group != nullptr && key.group->id == group.id; };
    const bool has_own_group = std::ranges::any_of(groups, is_own);
    const auto blocks = [&](const GroupState& group) {
      return (!has_own_group || is_own(group)) && group.accepts(key);
    };
    if (std::ranges::any_of(groups, blocks)) {
      context.result.is_finished = false;
      continue;
    }
    std::ranges::move(plan_key_switch(key), std::back_inserter(files));
    has_new_node_key |= has_own_group;
    context.result.report.done.push_back(fmt::format("{}: replaced; the new {}", key.file,
                                                     key.is_governor
                                                         ? "account is " + to_hex0x(governor_account(key.next))
                                                         : "node ID is " + to_hex(key.next.public_key)));
    if (key.group != nullptr && !has_own_group)
      context.result.report.next.push_back(
          fmt::format("group {} is removed here; if the old node ID is still a member, have its governors run: hanse "
                      "proposal new DIR remove-node {}",
                      key.group->id, to_hex(key.current.public_key)));
  }
  const node::JournalRecord record = *journal.pending();
  if (!files.empty()) TRY(journal.commit(record.operation, record.state, files));
  return has_new_node_key;
}

// Returns false if that cannot be confirmed.
bool runs_with_keys_in_files(const LocalNode& node) {
  const net::ServerUrl url = native_url(node.config).value_or("");
  return std::ranges::all_of(node.config.groups, [&](const node::GroupFolder& group) {
    if (!runs_group(node.config, group.id)) return true;
    const auto key = load_key_file(group.key_file);
    const auto status = query_sync_status(url, group.id);
    return key && status && status->value("nodeID", "") == to_hex(key->public_key);
  });
}

// Restarts the node if it needs that, and waits until it is back in each group that lists it.
Result<void> rejoin_groups(Context& context, std::span<const GroupState> groups, bool has_new_node_key) {
  LocalNode& node = context.node();
  if (node.pid == 0 || has_new_node_key || !runs_with_keys_in_files(node)) {
    if (node.pid == 0 || !check_restartable(node)) {
      context.wait_for(
          fmt::format("{} {}, for example with systemctl", node.pid == 0 ? "start" : "restart", node.name));
      return {};
    }
    TRY(restart_process(node));
    context.result.report.done.push_back(node.name + ": restarted");
  }
  for (const GroupState& group : groups) {
    if (!runs_group(node.config, group.id)) continue;
    const NodeId id = TRY(load_key_file(find_group(node.config, group.id)->key_file)).public_key;
    const auto is_back = [&] {
      const auto status = ask_own_status(node.config, native_url(node.config).value_or(""), group.id);
      return status && status->role != "no member" && (status->peers > 0 || member_ids(group.members).size() == 1);
    };
    if (!member_ids(group.members).contains(id))
      context.wait_for(
          fmt::format("{} is not a member; have a governor run: hanse proposal new DIR node {} 0 --group {}", node.name,
                      to_hex(id), group.id));
    else if (context.result.is_finished && !poll_until(kAppliedWithin, is_back, kPollInterval))
      context.wait_for(
          fmt::format("{} has not rejoined group {}; run: hanse doctor {}", node.name, group.id, node.folder));
  }
  return {};
}

// Returns true if the node has all blocks that its peers report, or has been removed and will receive no more.
bool has_caught_up(const LocalNode& node, const node::GroupFolder& group) {
  if (!runs_group(node.config, group.id)) return true;
  const auto status = query_sync_status(native_url(node.config).value_or(""), group.id);
  if (!status) return false;
  BlockNumber highest = -1;
  for (const nlohmann::json& peer : status->value("peers", nlohmann::json::array()))
    highest = std::max(highest, peer.value("blockNumber", BlockNumber{-1}));
  return !status->value("isMember", true) || highest == status->value("blockNumber", BlockNumber{0});
}

// The node may have missed votes while it was stopped. If it cannot fetch them in time, for example because it has no
// peers, the command continues with what the node knows.
Result<void> start_and_catch_up(LocalNode& node) {
  TRY(restart_process(node));
  const auto is_current = [&] {
    return std::ranges::all_of(node.config.groups, std::bind_front(has_caught_up, std::cref(node)));
  };
  poll_until(kCaughtUpWithin, is_current, kPollInterval);
  return {};
}

Result<void> continue_replacement(Context& context, node::ChangeJournal& journal) {
  const std::vector<std::string> state = journal.pending()->state;
  if (state.empty()) return fail(Code::corrupt, "the journal of `node replace-keys` lacks the old certificate");
  LocalNode& node = context.node();
  if (node.pid == 0 && state.back() == kStartsNode) TRY(start_and_catch_up(node));
  const TlsReplacement tls{context.folder, state.front(), {.password_file = context.request.password_file}};
  if (const auto replaced = replace_tls_key(node.config, tls, context.result.report); !replaced)
    context.wait_for("the TLS key is not fully replaced: " + replaced.error().text);
  else if (!*replaced) context.result.is_finished = false;
  const auto keys = TRY(load_next_keys(node, context.neighbours()));
  auto groups = TRY(query_groups(context));
  if (wait_for_allow_lists(context, keys)) return {};
  for (GroupState& group : groups) {
    while (pass_next_proposal(context, group, keys)) {
    }
    wait_for_signers(context, group, keys);
  }
  const bool has_new_node_key = TRY(switch_keys(context, groups, keys, journal));
  return rejoin_groups(context, groups, has_new_node_key);
}

}  // namespace

std::vector<std::string> replacement_arguments(std::span<const NextKey> keys, const GroupMembers& members,
                                               const Committee& committee) {
  std::vector<std::string> arguments;
  const auto add = [&](std::initializer_list<std::string> change) {
    if (!arguments.empty()) arguments.emplace_back("and");
    arguments.insert(arguments.end(), change);
  };
  std::set<std::pair<bool, PublicKey>> seen;
  for (const NextKey& key : keys) {
    const NodeId& old_id = key.current.public_key;
    if (!seen.emplace(key.is_governor, old_id).second) continue;
    if (key.is_governor) {
      const Governor* governor = governor_of(committee, governor_account(key.current));
      if (governor == nullptr) continue;
      // Signers are not carried over, because the old key could appoint them without a vote.
      add({"governor", to_hex0x(governor_account(key.next)), std::to_string(governor->weight)});
      add({"governor", to_hex0x(governor->account), "0"});
    } else if (member_ids(members).contains(old_id)) {
      const std::string id = to_hex(key.next.public_key);
      const auto sealer = std::ranges::find(members.sealers, old_id, &Sealer::node);
      const bool is_admitted = member_ids(members).contains(key.next.public_key);
      if (!is_admitted) add({"node", id, "0"});
      if (sealer != members.sealers.end()) {
        if (!is_admitted) continue;  // Only an observer can become a sealer, and not in the same proposal.
        add({"node", id, std::to_string(sealer->weight)});
        if (sealer->term_weight != 0) add({"setting", "term_weight." + id, std::to_string(sealer->term_weight)});
      }
      add({"remove-node", to_hex(old_id)});
    }
  }
  return arguments;
}

Result<KeyReplacement> replace_node_keys(const KeyReplacementRequest& request) {
  std::error_code ignored;
  const std::string own = std::filesystem::canonical(TRY(load_single_node(request.folder)).folder, ignored);
  Context context{request, journal_directory(own)};
  auto journal = TRY(node::ChangeJournal::open(context.folder, "replace-keys"));
  context.nodes = TRY(load_nodes(context.folder));
  std::erase_if(context.nodes,
                [&](const LocalNode& one) { return std::filesystem::equivalent(one.folder, own, ignored); });
  context.nodes.push_back(TRY(load_node(own)));
  const std::string operation = "node replace-keys " + folder_name(own);
  CommandAudit audit(context.result.report);
  if (!context.node().config.rpc.access_policy_file.empty())  // The command revokes the old keys.
    TRY(audit.begin(own, {.action = "node replace-keys"}, IfUnrecorded::warn));
  if (!journal.pending()) TRY(begin_replacement(context, operation, journal));
  if (journal.pending()->operation != operation)
    return fail(Code::in_use, "another node's keys are being replaced; first finish: {}",
                journal.pending()->command_line);
  TRY(continue_replacement(context, journal));
  audit.finish(context.result.is_finished ? "" : "not finished yet");
  if (!context.result.is_finished) return std::move(context.result);
  CertificateReport& report = context.result.report;
  report.next.push_back(fmt::format("back up {} with its keys; earlier backups belong to the old node ID", own));
  journal.finish();
  return std::move(context.result);
}

}  // namespace hanse::admin
