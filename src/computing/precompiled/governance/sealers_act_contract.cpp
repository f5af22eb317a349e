// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Functions of ContractAuth that carry out acts of the sealers and tell of them.
//
// Groups are older than these functions, and nodes of releases that lack them may serve the same group. As long as a
// group has carried out no act, a transaction therefore meets no such function, whatever it brings: same text, same
// gas. The exception is an act that a quorum has signed, because whoever signs says that his node knows acts. What a
// failed attempt costs the nodes until then is bounded by the data that its sender pays for, so an act has to be the
// transaction itself: a contract could try over and over. Questions change nothing and are answered at any time.
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "computing/precompiled/governance/sealers_act.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::string_view kActs = "acts of sealers";  // number(8) → CarriedOutAct; the empty key: how many there are
constexpr std::size_t kTextSizeMax = 80'000;           // a thousand governors take less
constexpr std::uint64_t kSignatureGas = 3'000, kSmSignatureGas = 45'000;  // as ECRECOVER, and as sm2Verify

Bytes number_bytes(std::uint64_t number) {
  Bytes bytes;
  append_be(bytes, number);
  return bytes;
}

Result<std::uint64_t> act_count(Call& call) {
  const auto row = TRY(call.row(kActs, {}));
  return row ? read_be<std::uint64_t>(row->data()) : 0;
}

// Refused: to this call there is no such function.
Result<void> check_known(Call& call) {
  if (call.is_question) return {};
  const auto count = act_count(call);
  return count && *count != 0 ? Result<void>() : no_such_function();
}

// The act that the first argument is, where it is due.
Result<SealersAct> due_act(Call& call) {
  const auto text = TRY(call.arguments.text());
  if (text.size() > kTextSizeMax) return fail(Code::too_large, "an act has at most {} bytes", kTextSizeMax);
  auto act = SealersAct::parse(text);
  if (!act) return act;
  if (act->chain_id != call.config.chain_id || act->group_id != call.config.group_id)
    return fail(Code::refused, "the act is for group {} of chain {}", act->group_id, act->chain_id);
  const auto count = TRY(act_count(call));
  if (act->number != count + 1)
    return fail(Code::refused, "the act has the number {}, the next one of this group is {}", act->number, count + 1);
  if (act->last_block < call.number)
    return fail(Code::refused, "the act could be carried out until block {}", act->last_block);
  if (act->last_block > call.number + kActBlocksMax)
    return fail(Code::refused, "an act may wait for at most {} blocks", kActBlocksMax);
  return act;
}

struct Signed {
  Weight weight = 0, quorum = 0;
};
// What the signatures in the second argument weigh.
Result<Signed> count_signatures(Call& call, const SealersAct& act, const GroupConfig& config) {
  auto list = TRY(call.list(call.arguments));
  if (list.size > kSealerCountMax)
    return fail(Code::too_large, "{} signatures, a group has at most {} sealers", list.size, kSealerCountMax);
  const Suite suite = call.config.suite;
  TRY(call.charge(list.size * (suite == Suite::sm ? kSmSignatureGas : kSignatureGas)));
  std::vector<BytesView> signatures;
  for (std::size_t i = 0; i < list.size; ++i) {
    const auto signature = TRY(list.items.text());
    signatures.push_back(as_bytes(signature));
  }
  const Electorate electorate = electorate_of(config, act);
  const auto weight = weight_of_signatures(suite, act, electorate, signatures);
  return weight ? Result<Signed>(Signed{*weight, electorate.quorum}) : pass(weight);
}

struct Changes {
  std::optional<Committee> committee;
  std::optional<GroupConfig> config;
};

// As `chain new` makes one. Votes and proposals of an earlier committee count for nothing.
Result<Changes> new_committee(Call& call, const SealersAct& act, const GroupConfig& before) {
  const auto last = TRY(committee_of(call));
  Committee committee{.governors = act.governors, .change = last.governors.empty() ? 0 : last.change + 1};
  for (Governor& governor : committee.governors) {
    governor.since = committee.change;
    const auto permissions = TRY(permissions_of(call, governor.account));
    if (permissions.status_at(call.number) != AccountStatus::normal)
      return fail(Code::refused, "the account {} is frozen or abolished: it could not vote",
                  to_hex0x(governor.account));
  }
  TRY(check_committee(committee));
  Changes changes{.committee = std::move(committee), .config = {}};
  if (is_governed(before)) return changes;
  changes.config = before;
  changes.config->features.set(Feature::governance);
  const auto shown = change_setting(*changes.config, "auth_check_status", "1", call.number + 1);
  return shown ? Result<Changes>(std::move(changes)) : pass(shown);
}

Result<Changes> new_suspension(Call& call, const SealersAct& act, GroupConfig config) {
  if (!is_governed(config))
    return fail(Code::refused, "anybody could take a suspension back in a group without a committee: make one first");
  const MemberRefusal refusal = suspend(config, act.node, call.number + 1, call.number + act.blocks);
  if (refusal == MemberRefusal::no_such_node) return fail(Code::refused, "node {} does not seal", to_hex(act.node));
  if (refusal != MemberRefusal::none) return fail(Code::refused, "{}", text_of(refusal));
  return Changes{.committee = {}, .config = std::move(config)};
}

Result<Changes> changes_of(Call& call, const SealersAct& act, const GroupConfig& before) {
  return act.suspends() ? new_suspension(call, act, before) : new_committee(call, act, before);
}

Result<void> make_changes(Call& call, const SealersAct& act, const GroupConfig& before) {
  auto changes = TRY(changes_of(call, act, before));
  if (changes.committee) TRY(set_committee(call, *changes.committee));
  if (changes.config) TRY(plan_config_of_sealers(call, std::move(*changes.config)));
  const Bytes number = number_bytes(act.number);
  TRY(call.set_row(kActs, number, tars::encode(CarriedOutAct{act.to_text(), call.number})));
  return call.set_row(kActs, {}, number);
}

// (string act, bytes[] signatures)
Result<void> carry_out(Call& call) {
  if (call.callee.depth != 0) return no_such_function();
  const auto act = due_act(call);
  const auto before = act ? planned_config(call) : pass(act);
  const auto sum = before ? count_signatures(call, *act, *before) : pass(before);
  const bool is_signed = sum && sum->weight >= sum->quorum;
  if (is_signed) return make_changes(call, *act, *before);
  TRY(check_known(call));
  return sum ? fail(Code::refused, "the signatures weigh {}, it takes {}", sum->weight, sum->quorum) : pass(sum);
}

// (string act, bytes[] signatures) → (uint256 weight of the signatures, uint256 quorum)
Result<void> check(Call& call) {
  TRY(check_known(call));
  const auto before = TRY(planned_config(call));
  const auto act = TRY(due_act(call));
  TRY(changes_of(call, act, before));
  const auto sum = TRY(count_signatures(call, act, before));
  call.results = abi::encode({U256(sum.weight), U256(sum.quorum)});
  return {};
}

Result<void> tell_count(Call& call) {
  TRY(check_known(call));
  const auto count = act_count(call);
  return count ? answer(call, static_cast<std::int64_t>(*count)) : pass(count);
}

// (uint256 number) → (string act, uint256 block that carried it out)
Result<void> tell_act(Call& call) {
  TRY(check_known(call));
  const auto number = TRY(call.arguments.number());
  const auto row = TRY(call.row(kActs, number.fits_u64() ? number_bytes(number.limbs[0]) : Bytes(8)));
  if (!row) return fail(Code::not_found, "the group has carried out no act {}", number.to_decimal());
  const auto act = TRY(tars::decode<CarriedOutAct>(*row));
  call.results = abi::encode({act.text, U256(static_cast<std::uint64_t>(act.block))});
  return {};
}

constexpr Function kSealersActFunctions[] = {
    {"carryOutAct(string,bytes[])", 0, carry_out, false, true},
    {"checkAct(string,bytes[])", 0, check, false, true},
    {"actCount()", 0, tell_count, false, true},
    {"getAct(uint256)", 0, tell_act, false, true},
};

}  // namespace

Contract sealers_acts() { return {built_in(0x1005), kSealersActFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
