// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SystemConfig: limits, prices and flags of the group by name (protocol/settings.hpp), in force from the next block on.
// In a governed group only its committee sets them.
#include "base/lower_case.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

Result<std::string> key_of(Call& call) { return in_lower_case(TRY(call.arguments.text())); }

Result<void> set_value(Call& call) {
  const auto key = TRY(key_of(call));
  const auto value = TRY(call.arguments.text());
  auto next = TRY(planned_config(call));
  TRY(change_setting(next, key, confirmed_value(call, key, value), call.number + 1));
  TRY(plan_config(call, std::move(next)));
  return answer(call, 0);
}

// As last set, also where that holds only from the next block on. An unknown key has no value, from block -1 on.
Result<void> get_value(Call& call) {
  const auto key = TRY(key_of(call));
  const auto config = TRY(planned_config(call));
  const Setting setting = setting_of(config, key).value_or(Setting{{}, {}, -1});
  return set_results(call, {setting.value, abi::signed_number(setting.enabled_at)});
}

constexpr Function kFunctions[] = {
    {"setValueByKey(string,string)", 0, unless_governed<set_value>},
    {"getValueByKey(string)", 0, get_value},
};

}  // namespace

Contract system_config() { return {built_in(0x1000), kFunctions, Feature::membership, kConfigMeeting}; }

}  // namespace hanse::precompiled
