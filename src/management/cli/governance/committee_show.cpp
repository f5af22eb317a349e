// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/governance/committee_show.hpp"

#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "management/admin/governance/local_group.hpp"
#include "management/admin/governance/signed_act.hpp"

namespace hanse::cli {
namespace {

constexpr std::uint64_t kActsShown = 20;

Result<void> show_suspensions(const LocalGroup& group, Answer& answer, JsonWriter& json) {
  json.key("suspended").begin_array();
  for (const NodeId& node : group.members.observers) {
    const std::string key = std::string(precompiled::kSuspended) + to_hex(node);
    const auto value = ask_setting(*group.client, key);
    if (!value) return pass(value);
    const auto suspension = precompiled::read_suspension({key, *value});
    if (!suspension) continue;
    answer.text += fmt::format("node {:.16}… is suspended until block {}\n", to_hex(node), suspension->last_block);
    json.begin_object().key("node_id").text(to_hex(node)).key("last_block").number(suspension->last_block).end_object();
  }
  json.end_array();
  return {};
}

Result<void> show_acts(const LocalGroup& group, Answer& answer, JsonWriter& json) {
  json.key("acts").begin_array();
  const std::uint64_t count = ask_act_count(*group.client).value_or(0);  // a node of an earlier version knows none
  for (std::uint64_t number = count; number > 0 && number + kActsShown > count; --number) {
    const auto act = ask_act(*group.client, number);
    if (!act) return pass(act);
    answer.text += fmt::format("act {}, block {}: {}\n", number, act->block, words_of(act->act));
    json.begin_object().key("number").number(number).key("block").number(act->block);
    json.key("text").text(act->act.to_text()).end_object();
  }
  json.end_array();
  return {};
}

}  // namespace

std::string governors_text(const Committee& committee) {
  std::string text;
  for (const Governor& one : committee.governors) text += fmt::format(" {}:{}", to_hex0x(one.account), one.weight);
  return text;
}

Result<Answer> show_committee(const std::string& folder, const std::string& group_id) {
  const auto group = find_local_group(folder, group_id);
  if (!group) return pass(group);
  const auto governed = is_governed(*group->client);
  const auto committee = governed && *governed ? ask_committee(*group->client) : Result<Committee>(Committee{});
  if (!governed || !committee) return governed ? pass(committee) : pass(governed);
  Answer answer;
  answer.text = *governed ? fmt::format("group {} is governed by{}\n", group->id, governors_text(*committee))
                          : fmt::format("{}; `hanse committee new` makes one\n", kOpenGroup);
  JsonWriter json;
  json.begin_object().key("group").text(group->id).key("governors").begin_array();
  for (const Governor& one : committee->governors)
    json.begin_object().key("address").hex(one.account).key("weight").number(std::uint64_t{one.weight}).end_object();
  json.end_array();
  if (const auto shown = show_suspensions(*group, answer, json); !shown) return pass(shown);
  if (const auto shown = show_acts(*group, answer, json); !shown) return pass(shown);
  answer.json = json.end_object().take();
  return answer;
}

}  // namespace hanse::cli
