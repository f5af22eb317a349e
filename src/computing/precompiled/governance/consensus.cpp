// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Consensus: who seals, with which weight, and who only follows. A node comes in as an observer, so that it can have
// the blocks before its vote counts. Refusals are numbers in the result, and the transaction succeeds.
//
// In a governed group only its committee decides about members. What a governor may set by himself is the term weight,
// unless the group rotates: no other rule reads it.
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/governance/members.hpp"

namespace hanse::precompiled {
namespace {

using Refusal = MemberRefusal;

// `change` gets the configuration and the node that the first argument names.
template <class Change>
Result<void> change_members(Call& call, const Change& change) {
  const auto text = TRY(call.arguments.text());
  const auto node = node_in(text);
  if (!node) return answer(call, static_cast<std::int64_t>(Refusal::bad_node_id));
  auto next = TRY(planned_config(call));
  const Refusal refusal = TRY(change(next, *node));
  if (refusal == Refusal::none) TRY(plan_config(call, std::move(next)));
  return answer(call, static_cast<std::int64_t>(refusal));
}

// (string node, uint256 weight, uint256 term weight)
template <bool has_term_weight>
Result<void> seal(Call& call) {
  return change_members(call, [&](GroupConfig& config, const NodeId& node) -> Result<Refusal> {
    const auto weight = call.arguments.number();
    const auto term_weight = has_term_weight ? call.arguments.number() : Result<U256>();
    if (!weight || !term_weight) return pass(weight ? term_weight : weight);
    const auto votes = weight_in(*weight), term = weight_in(*term_weight);
    return votes && term ? add_sealer(config, node, *votes, *term) : Refusal::bad_weight;
  });
}

template <Refusal (*change)(GroupConfig&, const NodeId&)>
Result<void> of_node(Call& call) {
  return change_members(
      call, [](GroupConfig& config, const NodeId& node) -> Result<Refusal> { return change(config, node); });
}

template <Weight Sealer::* member>
Result<void> set_weight(Call& call) {
  return change_members(call, [&](GroupConfig& config, const NodeId& node) -> Result<Refusal> {
    const auto number = TRY(call.arguments.number());
    const auto weight = weight_in(number);
    if (!weight || (*weight == 0 && member == &Sealer::weight)) return Refusal::bad_weight;
    if (config.rotation && is_governed(config))
      return fail(Code::refused, "only the committee can set term weights; submit a proposal");
    if (is_observer(config, node)) return fail(Code::refused, "Cannot set weight to observer.");
    Sealer* sealer = sealer_of(config, node);
    if (sealer == nullptr) return Refusal::no_such_node;
    sealer->*member = *weight;
    return Refusal::none;
  });
}

Result<void> set_term_weight(Call& call) {
  if (is_governed(call.config)) {
    const auto weight = TRY(governor_weight(call, call.callee.from));
    if (weight == 0 || call.config.rotation) return answer(call, kOnlyByCommittee);
  }
  return set_weight<&Sealer::term_weight>(call);
}

constexpr Function kConsensusFunctions[] = {
    {"addSealer(string,uint256)", 0, unless_governed<seal<false>>},
    {"addSealer(string,uint256,uint256)", 0, unless_governed<seal<true>>},
    {"addObserver(string)", 0, unless_governed<of_node<add_observer>>},
    {"remove(string)", 0, unless_governed<of_node<remove_member>>},
    {"setWeight(string,uint256)", 0, unless_governed<set_weight<&Sealer::weight>>},
    {"setTermWeight(string,uint256)", 0, set_term_weight},
};

}  // namespace

Contract consensus() { return {built_in(0x1003), kConsensusFunctions, Feature::membership, kConfigMeeting}; }

}  // namespace hanse::precompiled
