// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/sealer_acts.hpp"

#include <filesystem>

#include "admin/chain/encryption.hpp"
#include "admin/governance/local_group.hpp"
#include "admin/process/member_change.hpp"
#include "admin/process/quorum_check.hpp"
#include "admin/process/stale_node.hpp"
#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "client/requests/accepting_client.hpp"
#include "client/requests/built_in_calls.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "keys/device/device_key.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

Result<Governor> read_governor(const std::string& text) {
  const std::size_t colon = std::min(text.find(':'), text.size());
  const auto account = fixed_from_hex<Address::kSize>(text.substr(0, colon));
  const auto weight = colon == text.size() ? 1 : number_in(text.substr(colon + 1), 1, kGovernorWeightMax);
  if (account && weight) return Governor{*account, static_cast<std::uint32_t>(*weight)};
  return fail(Code::bad_request,
              "invalid governor \"{}\": expected ADDRESS, or ADDRESS:WEIGHT with a weight from 1 to {}", text,
              kGovernorWeightMax);
}

// Returns the group directories of the local sealers.
Result<std::vector<const node::GroupFolder*>> parts_of_sealers(const LocalGroup& group) {
  std::vector<const node::GroupFolder*> parts;
  for (const LocalNode& node : group.nodes) {
    const node::GroupFolder* part = group.part_of(node);
    if (part == nullptr) continue;
    const auto key = TRY(load_key_file(part->key_file));
    if (group.has_sealer(key.public_key)) parts.push_back(part);
  }
  return parts;
}

// Returns the governor account of a node's owner, and creates its key if it is missing.
Result<Address> governing_account(const node::GroupFolder& group) {
  const std::string file = governance_key_file(group);
  if (!node::path_exists(file)) {
    const auto of_node = TRY(load_key_file(group.key_file));
    TRY(save_node_key_file(file, to_pem(KeyPair::generate(of_node.suite))));
  }
  const auto key = TRY(load_key_file(file));
  return address_of(key.suite, key.public_key);
}

// Selects the governors of a new committee: named accounts, or each sealer's owner, whose key is in the node's
// directory as `hanse chain new` creates it.
// Each entry of `named` is ADDRESS or ADDRESS:WEIGHT. If it is empty, the owners of all sealers are chosen. Errors:
// refused (a sealer is not in the directory).
Result<std::vector<Governor>> choose_governors(const LocalGroup& group, std::span<const std::string> named) {
  std::vector<Governor> governors;
  for (const std::string& text : named) governors.push_back(TRY(read_governor(text)));
  if (!named.empty()) return governors;
  const auto parts = TRY(parts_of_sealers(group));
  if (parts.size() < group.members.sealers.size())
    return fail(Code::refused,
                "only {} of {} sealers are in this directory; specify every governor with --governor. Each operator "
                "can print their account with `hanse committee account DIR`",
                parts.size(), group.members.sealers.size());
  for (const node::GroupFolder* part : parts) {
    const auto account = TRY(governing_account(*part));
    governors.push_back({account});
  }
  return governors;
}

Sealers sealers_during_suspension(const LocalGroup& group, const SealersAct& act) {
  Sealers sealers = group.members.sealers;
  std::erase_if(sealers, [&](const Sealer& one) { return one.node == act.node; });
  return sealers;
}

// Describes the act and its effect on the group.
Result<std::string> explain_act(const LocalGroup& group, const SealersAct& act) {
  std::string text = fmt::format("decision {} of group {} in chain {}, valid until {}:\n  {}\n", act.number,
                                 act.group_id, act.chain_id, act.expiry().text(), words_of(act));
  if (act.suspends()) {
    const Sealers after = sealers_during_suspension(group, act);
    return text + fmt::format("  {}\n", change_text(group.members.sealers, after, group.members.voting));
  }
  const auto governed = TRY(is_governed(*group.client));
  if (!governed) return text + "  the group currently has no committee\n";
  const auto committee = TRY(ask_committee(*group.client));
  return text + fmt::format("  this replaces the current governors and cancels their open proposals:{}\n",
                            governors_text(committee));
}

Result<void> add_signatures(std::span<const KeyPair> keys, SignedAct& act) {
  for (const KeyPair& key : keys) {
    if (act.act.suspends() && key.public_key == act.act.node) continue;
    act.signatures[key.public_key] = TRY(try_sign(key, digest_of(key.suite, act.act)));
  }
  return {};
}

std::string weights_text(const Standing& standing) {
  return fmt::format("signature weight is {}, {} required", standing.weight, standing.quorum);
}

// Any account can send an act. Where gas has a price, the account of a sealer's node key does so for free.
Result<KeyPair> act_sender(const ActRequest& request, const LocalGroup& group) {
  const Suite suite = group.client->suite();
  if (!request.from.empty()) return client::find_account(request.accounts, request.from, suite);
  const auto price = TRY(client::ask_setting(*group.client, "tx_gas_price"));
  if (U256::from_quantity(price).value_or(U256()).is_zero()) return KeyPair::generate(suite);
  const auto keys = TRY(keys_of_sealers(group));
  if (keys.empty()) return fail(Code::bad_request, "the group charges for gas; specify a funded account with --from");
  return keys.front();
}

// `otherwise` is the advice to give if there are too few signatures.
Result<ActReport> send_act(const ActRequest& request, const LocalGroup& group, const SignedAct& act,
                           std::string_view otherwise) {
  const auto standing = TRY(check_act(*group.client, act));
  if (!standing.is_signed()) return fail(Code::refused, "{}; {}", weights_text(standing), otherwise);
  if (act.act.suspends() && !request.accepted.has(Risk::outage))
    TRY(check_quorum(group.id, sealers_during_suspension(group, act.act), group.members));
  const auto text = TRY(explain_act(group, act.act));
  const auto account = TRY(act_sender(request, group));
  const auto sent = TRY(carry_out(*group.client, account, act));
  const std::string done = fmt::format("executed in block {}; effective from the next block\n", sent.block_number);
  return ActReport{text + done, act.act, standing, sent.block_number};
}

Result<LocalGroup> find_acting_group(const ActRequest& request, const std::string& id) {
  auto group = TRY(find_local_group(request.folder, id));
  group.client = client::accept_risks(std::move(group.client), request.accepted);
  return group;
}

Result<ActReport> save_act(const LocalGroup& group, const SignedAct& act, const std::string& file) {
  const auto standing = TRY(check_act(*group.client, act));
  auto text = TRY(explain_act(group, act.act));
  TRY(write_small_file(file, act.to_text(), kPublicMode));
  text += fmt::format("{}: {}\n", file, weights_text(standing));
  text += standing.is_signed()
              ? fmt::format("submit it with `hanse committee send DIR {}`\n", file)
              : fmt::format("ask the next operator to sign it with `hanse committee sign DIR {}`\n", file);
  return ActReport{std::move(text), act.act, standing};
}

// Signs a new act with all local keys, then submits it or saves it for other operators to sign.
Result<ActReport> begin_act(const ActRequest& request, const LocalGroup& group, std::span<const KeyPair> keys,
                            SealersAct what) {
  const auto count = TRY(ask_act_count(*group.client));
  what.chain_id = group.chain_id;
  what.group_id = group.id;
  what.number = count + 1;
  const precompiled::Period wait = TRY(choose_period(*group.client, request.wait, kUsualWait));
  if (wait.seconds == 0) what.last_block = group.head + wait.blocks;
  else what.expires_s = (wall_clock_ms() / 1000) + wait.seconds;
  SignedAct act{std::move(what), {}};
  TRY(add_signatures(keys, act));
  if (!request.file.empty()) return save_act(group, act, request.file);
  return send_act(request, group, act, "use --out FILE to save the decision for other operators to sign");
}

Result<NodeId> node_named(const LocalGroup& group, const std::string& name) {
  for (const LocalNode& node : group.nodes) {
    const node::GroupFolder* part = group.part_of(node);
    if (part == nullptr || name != std::filesystem::path(node.folder).filename().string()) continue;
    const auto key = TRY(load_key_file(part->key_file));
    return key.public_key;
  }
  const auto id = fixed_from_hex<NodeId::kSize>(name);
  if (id) return *id;
  return fail(Code::not_found, "unknown node \"{}\": expected the name of a local node, such as node3, or a node id",
              name);
}

}  // namespace

Result<ActReport> committee_new(const ActRequest& request) {
  const auto group = TRY(find_local_group(request.folder, request.group));
  const auto keys = TRY(keys_of_sealers(group));
  SealersAct act;
  act.governors = TRY(choose_governors(group, request.governors));
  return begin_act(request, group, keys, std::move(act));
}

Result<ActReport> node_suspend(const ActRequest& request) {
  const auto group = TRY(find_acting_group(request, request.group));
  const auto node = TRY(node_named(group, request.node));
  const auto keys = TRY(keys_of_sealers(group));
  SealersAct act;
  act.node = node;
  const precompiled::Period length = TRY(choose_period(*group.client, request.suspension, kUsualSuspension));
  act.blocks = length.blocks;
  act.seconds = length.seconds;
  return begin_act(request, group, keys, std::move(act));
}

Result<ActReport> committee_sign(const ActRequest& request, const std::function<bool(const std::string&)>& confirm) {
  auto act = TRY(load_signed_act(request.file));
  const auto group = TRY(find_local_group(request.folder, act.act.group_id));
  const auto keys = TRY(keys_of_sealers(group));
  TRY(check_act(*group.client, act));
  const auto text = TRY(explain_act(group, act.act));
  if (!request.is_sure && !confirm(text)) return fail(Code::refused, "nothing was signed");
  TRY(add_signatures(keys, act));
  return save_act(group, act, request.file);
}

Result<ActReport> committee_send(const ActRequest& request) {
  const auto act = TRY(load_signed_acts(request.files));
  const auto group = TRY(find_acting_group(request, act.act.group_id));
  return send_act(request, group, act, "ask more operators to sign with `hanse committee sign`");
}

Result<std::vector<NodeGovernor>> committee_account(const ActRequest& request) {
  const auto nodes = TRY(load_nodes(request.folder));
  std::vector<NodeGovernor> accounts;
  for (const LocalNode& node : nodes)
    for (const node::GroupFolder& group : node.config.groups) {
      if (!request.group.empty() && group.id != request.group) continue;
      const auto account = TRY(governing_account(group));
      accounts.push_back({group.id, account, governance_key_file(group)});
    }
  return accounts;
}

Result<CommitteeState> query_committee_state(const ActRequest& request) {
  constexpr std::uint64_t kActsShown = 20;
  const LocalGroup group = TRY(find_local_group(request.folder, request.group));
  CommitteeState state{.group = group.id, .verdict = check_is_current(group.url, group.id)};
  state.is_governed = TRY(is_governed(*group.client));
  if (state.is_governed) state.committee = TRY(ask_committee(*group.client));
  for (const NodeId& node : group.members.observers) {
    const std::string key = std::string(precompiled::kSuspended) + to_hex(node);
    const std::string value = TRY(client::ask_setting(*group.client, key));
    if (const auto suspension = precompiled::read_suspension({key, value}))
      state.suspended_until.emplace_back(node, suspension->end);
  }
  const std::uint64_t count = TRY(ask_act_count(*group.client));
  for (std::uint64_t number = count; number > 0 && number + kActsShown > count; --number)
    state.acts.emplace_back(number, TRY(ask_act(*group.client, number)));
  return state;
}

std::string governors_text(const Committee& committee) {
  std::string text;
  for (const Governor& one : committee.governors) text += fmt::format(" {}:{}", to_hex0x(one.account), one.weight);
  return text;
}

}  // namespace hanse::admin
