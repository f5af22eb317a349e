// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The command line of `hanse committee` and `hanse node suspend`.
#include <cstdio>

#include "admin/governance/sealer_acts.hpp"
#include "admin/process/quorum_check.hpp"
#include "base/hex.hpp"
#include "base/utc_time.hpp"
#include "cli/command.hpp"
#include "cli/confirm.hpp"
#include "cli/governance/period_options.hpp"
#include "cli/parser/risks.hpp"
#include "codec/json_writer.hpp"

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
                         : fmt::format("{}; create a committee with `hanse committee new`\n", kOpenGroup);
  JsonWriter json;
  json.begin_object().key("group").text(state.group).key("governors").begin_array();
  for (const Governor& one : state.committee.governors)
    json.begin_object().key("address").hex(one.account).key("weight").number(std::uint64_t{one.weight}).end_object();
  json.end_array().key("suspended").begin_array();
  for (const auto& [node, end] : state.suspended_until) {
    const bool is_over = end.has_passed({.time_s = wall_clock_ms() / 1000});
    text += fmt::format("node {:.16}… is suspended until {}{}\n", to_hex(node), end.text(),
                        is_over ? "; send any transaction to end the suspension" : "");
    json.begin_object().key("node_id").text(to_hex(node)).key("last_block").number(end.last_block);
    if (end.is_timed()) json.key("until").text(end.text());
    json.end_object();
  }
  json.end_array().key("acts").begin_array();
  for (const auto& [number, past] : state.acts) {
    text += fmt::format("decision {}, block {}: {}\n", number, past.block, words_of(past.act));
    json.begin_object().key("number").number(number).key("block").number(past.block);
    json.key("text").text(past.act.to_text()).end_object();
  }
  return {text, json.end_array().end_object().take(), kDone, state.verdict};
}

struct ActCommand {
  Command& app;
  std::shared_ptr<ActRequest> options;

  void add_group_option() const { app.add_option("--group", options->group, "group ID (default: the first group)"); }
  void add_sender_options() const {
    app.add_option("--from", options->from, "sending account, as in `hanse contract send` (default: a new account)");
    app.add_option("--accounts", options->accounts, "directory containing account keys")->capture_default_str();
  }
  void add_new_act_options() const {
    add_group_option();
    add_sender_options();
    app.add_option("--out,--file", options->file,
                   "write the decision to this file for other operators to sign, instead of submitting it");
    add_period_options(app, {"--expiry", "--expiry-blocks,--wait", "period for signing and submitting the decision"},
                       options->wait,
                       {kUsualWait, {precompiled::kActBlocksMax - 1, precompiled::kActSecondsMax - kDaySeconds}});
  }
};

}  // namespace

void add_committee(Commands& commands, Command& node) {
  Command& noun = commands.noun("committee", "manage a group's governance committee using the sealers' node keys");
  const auto add = [&](Command& parent, const char* verb, const char* description, const char* example, auto run,
                       auto to_answer) {
    auto options = std::make_shared<ActRequest>();
    Command& app =
        commands.add(parent, verb, description, example, [=](Format) { return render_with(to_answer, run(*options)); });
    app.add_option("DIR", options->folder, "chain or node directory")->required();
    return ActCommand{app, std::move(options)};
  };
  const ActCommand fresh = add(noun, "new", "create a committee, or replace one whose keys have been lost",
                               "hanse committee new /tmp/chain", committee_new, render_act);
  fresh.add_new_act_options();
  fresh.app
      .add_option("--governor", fresh.options->governors,
                  "governor account, as ADDRESS or ADDRESS:WEIGHT (default: each sealer's operator)")
      ->allow_extra_args(false);
  add(noun, "show", "show the governors, suspended nodes and past decisions signed by the sealers",
      "hanse committee show /tmp/chain", query_committee_state, render_committee)
      .add_group_option();
  add(noun, "account", "show a node's governor account, creating it if needed",
      "hanse committee account /tmp/chain/node2", committee_account, render_governor_accounts)
      .add_group_option();
  const ActCommand signing = add(
      noun, "sign",
      "use the node keys in DIR to sign another operator's decision to create a committee or suspend a sealer",
      "hanse committee sign /tmp/chain/node2 act.txt",
      [](const ActRequest& request) {
        return committee_sign(request, [](const std::string& text) { return confirm("Sign it?", text); });
      },
      render_act);
  signing.app
      .add_option("FILE", signing.options->file, "file created by `committee new --out` or `node suspend --out`")
      ->required();
  signing.app.add_flag("--yes", signing.options->is_sure, "do not ask for confirmation");
  const ActCommand sending = add(
      noun, "send", "submit a decision to create a committee or suspend a sealer, once enough sealers have signed it",
      "hanse committee send /tmp/chain/node2 act.txt", committee_send, render_act);
  sending.app
      .add_option("FILES", sending.options->files,
                  "one or more signed copies of the file created by `committee new --out` or `node suspend --out`")
      ->required();
  sending.add_sender_options();
  add_risks(sending.app, sending.options->accepted, {kOutageRisk});
  const ActCommand suspending = add(
      node, "suspend", "temporarily suspend a sealer, using the other sealers' node keys instead of a committee vote",
      "hanse node suspend /tmp/chain node3 --for 2h", node_suspend, render_act);
  suspending.app
      .add_option("NODE", suspending.options->node, "name of a local node, such as node4, or the ID of a remote node")
      ->required();
  suspending.add_new_act_options();
  add_risks(suspending.app, suspending.options->accepted, {kOutageRisk});
  add_period_options(suspending.app, {"--for", "--blocks", "length of the suspension"}, suspending.options->suspension,
                     {kUsualSuspension, {precompiled::kActBlocksMax, precompiled::kActSecondsMax}});
}

}  // namespace hanse::cli
