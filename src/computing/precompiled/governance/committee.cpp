// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/committee.hpp"

#include <map>

#include "codec/tars.hpp"
#include "protocol/committee_plant.hpp"

namespace hanse::precompiled {

Result<Committee> committee_of(Call& call) {
  if (!is_governed(call.config)) return Committee{};
  const auto row = TRY(call.row(kCommitteeTable, {}, length_in(call)));
  if (!row) return Committee{};
  if (PLANTED_IN_COMMITTEE(committee_of_epoch)) {
    static thread_local std::map<Epoch, Bytes> first;
    return tars::decode<Committee>(first.try_emplace(call.config.epoch, to_bytes(*row)).first->second);
  }
  return tars::decode<Committee>(*row);
}

Result<void> set_committee(Call& call, const Committee& committee) {
  return call.set_row(kCommitteeTable, {}, tars::encode(committee), length_in(call));
}

Result<std::uint32_t> governor_weight(Call& call, const Address& account) {
  const auto committee = TRY(committee_of(call));
  const Governor* governor = governor_for(committee, account);
  return governor ? governor->weight : 0;
}

Result<void> answer_is_governor(Call& call) {
  const auto account = TRY(call.arguments.number());
  const auto committee = committee_of(call);
  return committee ? answer(call, governor_of(*committee, address_in(account)) != nullptr) : pass(committee);
}

}  // namespace hanse::precompiled
