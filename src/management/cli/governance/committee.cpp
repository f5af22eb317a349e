// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the operators of a group's sealers decide with their node keys: a committee for a group that has none, or whose
// committee lost its keys; and a sealer that has no vote for a time. Where a folder holds too few of the keys, a file
// goes from one operator to the next.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <filesystem>
#include <iostream>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "keys/device/device_key.hpp"
#include "management/admin/client/account_store.hpp"
#include "management/admin/governance/choose_governors.hpp"
#include "management/cli/command.hpp"
#include "management/cli/governance/committee_show.hpp"
#include "management/admin/governance/local_group.hpp"
#include "management/admin/governance/member_change.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "management/admin/governance/signed_act.hpp"
#include "os/files.hpp"

namespace hanse::cli {
namespace {

struct Options {
  std::string folder, group, node, file, from;
  std::string accounts = default_account_folder();
  std::vector<std::string> governors, files;
  BlockNumber blocks = 10'000;  // of a suspension
  BlockNumber wait = 10'000;    // for signatures
  bool is_sure = false, force = false;
};

Sealers sealers_during_suspension(const LocalGroup& group, const SealersAct& act) {
  Sealers sealers = group.members.sealers;
  std::erase_if(sealers, [&](const Sealer& one) { return one.node == act.node; });
  return sealers;
}

// What the act does, and to what.
Result<std::string> explain(const LocalGroup& group, const SealersAct& act) {
  std::string text = fmt::format("act {} of group {} in chain {}, until block {}:\n  {}\n", act.number, act.group_id,
                                 act.chain_id, act.last_block, words_of(act));
  if (act.suspends()) {
    const Sealers after = sealers_during_suspension(group, act);
    return text + fmt::format("  {}\n", change_text(group.members.sealers, after, group.members.voting));
  }
  const auto governed = is_governed(*group.client);
  if (!governed) return pass(governed);
  if (!*governed) return text + "  so far the group has no committee\n";
  const auto committee = ask_committee(*group.client);
  if (!committee) return pass(committee);
  return text + fmt::format("  so far these govern, and what they proposed ends:{}\n", governors_text(*committee));
}

Result<void> add_signatures(std::span<const KeyPair> keys, SignedAct& act) {
  for (const KeyPair& key : keys) {
    if (act.act.suspends() && key.public_key == act.act.node) continue;
    auto signature = try_sign(key, digest_of(key.suite, act.act));
    if (!signature) return pass(signature);
    act.signatures[key.public_key] = std::move(*signature);
  }
  return {};
}

// `block`: that carried it out; 0: none has.
Answer report(std::string text, const SealersAct& act, const Standing& standing, BlockNumber block = 0) {
  JsonWriter json;
  json.begin_object().key("group").text(act.group_id).key("act").number(act.number).key("text").text(act.to_text());
  json.key("weight").number(standing.weight).key("quorum").number(standing.quorum).key("block");
  block == 0 ? json.null() : json.number(block);
  return {std::move(text), json.end_object().take()};
}

std::string weights_text(const Standing& standing) {
  return fmt::format("the signatures weigh {}, it takes {}", standing.weight, standing.quorum);
}

// Any account can send an act. Where gas has a price, the account of a sealer's node key does so for free.
Result<KeyPair> act_sender(const Options& options, const LocalGroup& group) {
  const Suite suite = group.client->suite();
  if (!options.from.empty()) return find_account(options.accounts, options.from, suite);
  const auto price = ask_setting(*group.client, "tx_gas_price");
  if (!price) return pass(price);
  if (U256::from_quantity(*price).value_or(U256()).is_zero()) return KeyPair::generate(suite);
  const auto keys = keys_of_sealers(group);
  if (!keys) return pass(keys);
  if (keys->empty()) return fail(Code::bad_request, "gas has a price: choose an account that has coins with --from");
  return keys->front();
}

// `otherwise`: what to do where the signatures are too few.
Result<Answer> send(const Options& options, const LocalGroup& group, const SignedAct& act, std::string_view otherwise) {
  const auto standing = check_act(*group.client, act);
  if (!standing) return pass(standing);
  if (!standing->is_signed()) return fail(Code::refused, "{}; {}", weights_text(*standing), otherwise);
  if (act.act.suspends() && !options.force)
    if (auto safe = check_quorum(group.id, sealers_during_suspension(group, act.act), group.members); !safe)
      return pass(safe);
  const auto text = explain(group, act.act);
  if (!text) return pass(text);
  const auto account = act_sender(options, group);
  if (!account) return pass(account);
  const auto sent = carry_out(*group.client, *account, act);
  if (!sent) return pass(sent);
  const std::string done = fmt::format("carried out in block {}; it holds from the next one on\n", sent->block_number);
  return report(*text + done, act.act, *standing, sent->block_number);
}

Result<Answer> save(const LocalGroup& group, const SignedAct& act, const std::string& file) {
  const auto standing = check_act(*group.client, act);
  if (!standing) return pass(standing);
  auto text = explain(group, act.act);
  if (!text) return pass(text);
  if (const auto written = write_small_file(file, act.to_text(), kPublicMode); !written) return pass(written);
  *text += fmt::format("{}: {}\n", file, weights_text(*standing));
  *text += standing->is_signed() ? fmt::format("`hanse committee send DIR {}` carries it out\n", file)
                                 : fmt::format("the next operator signs with `hanse committee sign DIR {}`\n", file);
  return report(std::move(*text), act.act, *standing);
}

// Signed with all keys of the folder, then carried out, or written for others to sign.
Result<Answer> begin(const Options& options, const LocalGroup& group, std::span<const KeyPair> keys, SealersAct what) {
  const auto count = ask_act_count(*group.client);
  if (!count) return pass(count);
  what.chain_id = group.chain_id;
  what.group_id = group.id;
  what.number = *count + 1;
  what.last_block = group.head + options.wait;
  SignedAct act{std::move(what), {}};
  if (const auto added = add_signatures(keys, act); !added) return pass(added);
  if (!options.file.empty()) return save(group, act, options.file);
  return send(options, group, act, "--file FILE writes it for other operators to sign");
}

Result<Answer> committee_new(const Options& options) {
  const auto group = find_local_group(options.folder, options.group);
  if (!group) return pass(group);
  const auto keys = keys_of_sealers(*group);
  if (!keys) return pass(keys);
  auto governors = choose_governors(*group, options.governors);
  if (!governors) return pass(governors);
  SealersAct act;
  act.governors = std::move(*governors);
  return begin(options, *group, *keys, std::move(act));
}

Result<NodeId> node_named(const LocalGroup& group, const std::string& name) {
  for (const LocalNode& node : group.nodes) {
    const node::GroupFolder* part = group.part_of(node);
    if (part == nullptr || name != std::filesystem::path(node.folder).filename().string()) continue;
    const auto key = load_key_file(part->key_file);
    return key ? Result<NodeId>(key->public_key) : pass(key);
  }
  const auto id = fixed_from_hex<NodeId::kSize>(name);
  if (id) return *id;
  return fail(Code::not_found, "\"{}\" is neither a node of this folder, as node3, nor a node id", name);
}

Result<Answer> node_suspend(const Options& options) {
  const auto group = find_local_group(options.folder, options.group);
  if (!group) return pass(group);
  const auto node = node_named(*group, options.node);
  if (!node) return pass(node);
  const auto keys = keys_of_sealers(*group);
  if (!keys) return pass(keys);
  SealersAct act;
  act.node = *node;
  act.blocks = options.blocks;
  return begin(options, *group, *keys, std::move(act));
}

// A person at a terminal reads before he signs; a program has decided.
bool agrees(const std::string& text, bool is_sure) {
  if (is_sure || ::isatty(STDIN_FILENO) == 0) return true;
  std::fputs((text + "Sign it? [y/N] ").c_str(), stderr);
  std::string line;
  std::getline(std::cin, line);
  return line.starts_with('y') || line.starts_with('Y');
}

Result<Answer> committee_sign(const Options& options) {
  auto act = load_signed_act(options.file);
  if (!act) return pass(act);
  const auto group = find_local_group(options.folder, act->act.group_id);
  if (!group) return pass(group);
  const auto keys = keys_of_sealers(*group);
  if (!keys) return pass(keys);
  if (const auto sound = check_act(*group->client, *act); !sound) return pass(sound);
  const auto text = explain(*group, act->act);
  if (!text) return pass(text);
  if (!agrees(*text, options.is_sure)) return fail(Code::refused, "nothing was signed");
  if (const auto added = add_signatures(*keys, *act); !added) return pass(added);
  return save(*group, *act, options.file);
}

Result<Answer> committee_send(const Options& options) {
  const auto act = load_signed_acts(options.files);
  if (!act) return pass(act);
  const auto group = find_local_group(options.folder, act->act.group_id);
  return group ? send(options, *group, *act, "more operators sign with `hanse committee sign`") : pass(group);
}

Result<Answer> committee_account(const Options& options) {
  const auto nodes = load_nodes(options.folder);
  if (!nodes) return pass(nodes);
  Answer answer;
  JsonWriter json;
  json.begin_object().key("accounts").begin_array();
  for (const LocalNode& node : *nodes)
    for (const node::GroupFolder& group : node.config.groups) {
      if (!options.group.empty() && group.id != options.group) continue;
      const auto account = governing_account(group);
      if (!account) return pass(account);
      const std::string file = governance_key_file(group);
      answer.text += fmt::format("{}  {}  {}\n", to_hex0x(*account), group.id, file);
      json.begin_object().key("group").text(group.id).key("address").hex(*account).key("file").text(file).end_object();
    }
  answer.json = json.end_array().end_object().take();
  return answer;
}

using Run = Result<Answer> (*)(const Options&);

struct Added {
  CLI::App& app;
  std::shared_ptr<Options> options;

  void takes_group() const { app.add_option("--group", options->group, "the group; without it the first"); }
  void sends() const {
    app.add_option("--from", options->from,
                   "who sends the transaction, as for `hanse contract send`; without it a new account");
    app.add_option("--accounts", options->accounts, "the folder that keeps the accounts")->capture_default_str();
  }
  void begins() const {
    takes_group();
    sends();
    app.add_option("--file", options->file, "write the act there for other operators to sign, and change nothing");
    app.add_option("--wait", options->wait, "for how many blocks it may wait for signatures")
        ->check(CLI::Range(BlockNumber{1}, precompiled::kActBlocksMax - 1))
        ->capture_default_str();
  }
};

}  // namespace

void add_committee(Commands& commands, CLI::App& node) {
  CLI::App& noun = commands.noun("committee", "who governs a group, where the owners of its sealers decide it");
  const auto add = [&](CLI::App& parent, const char* verb, const char* description, const char* example, Run run) {
    auto options = std::make_shared<Options>();
    CLI::App& app = commands.add(parent, verb, description, example, [options, run](Format) { return run(*options); });
    app.add_option("DIR", options->folder, "the chain's or a node's folder")->required();
    return Added{app, std::move(options)};
  };
  const Added fresh = add(noun, "new", "make a committee for a group that has none, or one that lost its keys",
                          "hanse committee new /tmp/chain", committee_new);
  fresh.begins();
  fresh.app
      .add_option("--governor", fresh.options->governors,
                  "an account that governs, as ADDRESS or ADDRESS:WEIGHT; without it the owner of each sealer does")
      ->allow_extra_args(false);
  add(noun, "show", "who governs, which nodes are suspended, and what the sealers' owners decided",
      "hanse committee show /tmp/chain",
      [](const Options& options) { return show_committee(options.folder, options.group); })
      .takes_group();
  add(noun, "account", "the account that governs for a node's owner; made where there is none",
      "hanse committee account /tmp/chain/node2", committee_account)
      .takes_group();
  const Added signing = add(noun, "sign", "sign what another operator wrote with --file, with the node keys in DIR",
                            "hanse committee sign /tmp/chain/node2 act.txt", committee_sign);
  signing.app.add_option("FILE", signing.options->file, "the act")->required();
  signing.app.add_flag("--yes", signing.options->is_sure, "ask nothing");
  const Added sending = add(noun, "send", "carry out what enough operators signed",
                            "hanse committee send /tmp/chain/node2 act.txt", committee_send);
  sending.app.add_option("FILES", sending.options->files, "the act, or copies of it that were signed apart")
      ->required();
  sending.sends();
  sending.app.add_flag("--force", sending.options->force, kForceHelp);
  const Added suspending =
      add(node, "suspend", "take a sealer's vote for a time, without the committee; the others' node keys sign",
          "hanse node suspend /tmp/chain node3 --blocks 1000", node_suspend);
  suspending.app.add_option("NODE", suspending.options->node, "node3, or the id of a node that runs elsewhere")
      ->required();
  suspending.begins();
  suspending.app.add_flag("--force", suspending.options->force, kForceHelp);
  suspending.app.add_option("--blocks", suspending.options->blocks, "for how many blocks")
      ->check(CLI::Range(BlockNumber{1}, precompiled::kActBlocksMax))
      ->capture_default_str();
}

}  // namespace hanse::cli
