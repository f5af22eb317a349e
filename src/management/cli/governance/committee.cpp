// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse committee` and `hanse node suspend`.
#include <unistd.h>

#include <cstdio>
#include <iostream>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "management/admin/governance/quorum_check.hpp"
#include "management/admin/governance/sealer_acts.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {
namespace {

Answer render_act(const ActReport& report) {
  const auto& [description, act, standing, block] = report;
  JsonWriter json;
  json.begin_object().key("group").text(act.group_id).key("act").number(act.number).key("text").text(act.to_text());
  json.key("weight").number(standing.weight).key("quorum").number(standing.quorum).key("block");
  block == 0 ? json.null() : json.number(block);
  return {description, json.end_object().take()};
}

Answer render_governor_accounts(const std::vector<NodeGovernor>& accounts) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("accounts").begin_array();
  for (const auto& [group, address, file] : accounts) {
    text += fmt::format("{}  {}  {}\n", to_hex0x(address), group, file);
    json.begin_object().key("group").text(group).key("address").hex(address).key("file").text(file).end_object();
  }
  return {text, json.end_array().end_object().take()};
}

Answer render_committee(const CommitteeState& state) {
  std::string text = state.is_governed
                         ? fmt::format("group {} is governed by{}\n", state.group, governors_text(state.committee))
                         : fmt::format("{}; `hanse committee new` makes one\n", kOpenGroup);
  JsonWriter json;
  json.begin_object().key("group").text(state.group).key("governors").begin_array();
  for (const Governor& one : state.committee.governors)
    json.begin_object().key("address").hex(one.account).key("weight").number(std::uint64_t{one.weight}).end_object();
  json.end_array().key("suspended").begin_array();
  for (const auto& [node, last_block] : state.suspended_until) {
    text += fmt::format("node {:.16}… is suspended until block {}\n", to_hex(node), last_block);
    json.begin_object().key("node_id").text(to_hex(node)).key("last_block").number(last_block).end_object();
  }
  json.end_array().key("acts").begin_array();
  for (const auto& [number, past] : state.acts) {
    text += fmt::format("act {}, block {}: {}\n", number, past.block, words_of(past.act));
    json.begin_object().key("number").number(number).key("block").number(past.block);
    json.key("text").text(past.act.to_text()).end_object();
  }
  return {text, json.end_array().end_object().take()};
}

// Asks only if standard input is a terminal.
bool confirm_signature(const std::string& text) {
  if (::isatty(STDIN_FILENO) == 0) return true;
  std::fputs((text + "Sign it? [y/N] ").c_str(), stderr);
  std::string line;
  std::getline(std::cin, line);
  return line.starts_with('y') || line.starts_with('Y');
}

struct Added {
  Command& app;
  std::shared_ptr<ActRequest> options;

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
        ->check(Range(BlockNumber{1}, precompiled::kActBlocksMax - 1))
        ->capture_default_str();
  }
};

}  // namespace

void add_committee(Commands& commands, Command& node) {
  Command& noun = commands.noun("committee", "who governs a group, where the owners of its sealers decide it");
  const auto add = [&](Command& parent, const char* verb, const char* description, const char* example, auto run,
                       auto to_answer) {
    auto options = std::make_shared<ActRequest>();
    Command& app =
        commands.add(parent, verb, description, example, [=](Format) { return render_with(to_answer, run(*options)); });
    app.add_option("DIR", options->folder, "the chain's or a node's folder")->required();
    return Added{app, std::move(options)};
  };
  const Added fresh = add(noun, "new", "make a committee for a group that has none, or one that lost its keys",
                          "hanse committee new /tmp/chain", committee_new, render_act);
  fresh.begins();
  fresh.app
      .add_option("--governor", fresh.options->governors,
                  "an account that governs, as ADDRESS or ADDRESS:WEIGHT; without it the owner of each sealer does")
      ->allow_extra_args(false);
  add(noun, "show", "who governs, which nodes are suspended, and what the sealers' owners decided",
      "hanse committee show /tmp/chain", query_committee_state, render_committee)
      .takes_group();
  add(noun, "account", "the account that governs for a node's owner; made where there is none",
      "hanse committee account /tmp/chain/node2", committee_account, render_governor_accounts)
      .takes_group();
  const Added signing = add(
      noun, "sign", "sign what another operator wrote with --file, with the node keys in DIR",
      "hanse committee sign /tmp/chain/node2 act.txt",
      [](const ActRequest& request) { return committee_sign(request, confirm_signature); }, render_act);
  signing.app.add_option("FILE", signing.options->file, "the act")->required();
  signing.app.add_flag("--yes", signing.options->is_sure, "ask nothing");
  const Added sending = add(noun, "send", "carry out what enough operators signed",
                            "hanse committee send /tmp/chain/node2 act.txt", committee_send, render_act);
  sending.app.add_option("FILES", sending.options->files, "the act, or copies of it that were signed apart")
      ->required();
  sending.sends();
  sending.app.add_flag("--force", sending.options->force, kForceHelp);
  const Added suspending =
      add(node, "suspend", "take a sealer's vote for a time, without the committee; the others' node keys sign",
          "hanse node suspend /tmp/chain node3 --blocks 1000", node_suspend, render_act);
  suspending.app.add_option("NODE", suspending.options->node, "node3, or the id of a node that runs elsewhere")
      ->required();
  suspending.begins();
  suspending.app.add_flag("--force", suspending.options->force, kForceHelp);
  suspending.app.add_option("--blocks", suspending.options->blocks, "for how many blocks")
      ->check(Range(BlockNumber{1}, precompiled::kActBlocksMax))
      ->capture_default_str();
}

}  // namespace hanse::cli
