// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The functions of ContractAuth that execute and report acts of the sealers.
//
// Stored blocks were executed by releases without these functions. Until the group has executed an act, a transaction
// therefore gets the same text and gas as for an unknown function. The exception is an act signed by a quorum, because
// signing declares that the node supports acts. A failed attempt pays only for its input, so an act must be called
// directly: a contract could repeat it cheaply. Read-only calls are always served.
#include "base/hex.hpp"
#include "base/released_wording.hpp"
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

Result<std::uint64_t> act_count(Call& call) {
  const auto row = TRY(call.row(kActs, {}));
  return row ? read_be<std::uint64_t>(row->data()) : 0;
}

// Fails with no_such_function() if these functions must stay hidden from this call.
Result<void> check_known(Call& call) {
  if (call.is_question) return {};
  const auto count = act_count(call);
  return count && *count != 0 ? Result<void>() : no_such_function();
}

Result<void> check_expiry(const Call& call, const SealersAct& act) {
  const Deadline expiry = act.expiry();
  if (expiry.is_timed()) {
    if (expiry.has_passed(call.now()))
      return fail(Code::refused, "the act expired at {}; create a new act", expiry.text());
    // A query runs at the time of the latest block, which can be long ago.
    if (call.is_question || expiry.time_s <= call.now().time_s + kActSecondsMax) return {};
    return fail(Code::refused, "an act must expire within {}", "30d");
  }
  if (act.last_block < call.number)
    return fail(Code::refused, "the act expired after block {}; create a new act", act.last_block);
  if (act.last_block > call.number + kActBlocksMax)
    return fail(Code::refused, "an act's last_block must be at most {} blocks ahead", kActBlocksMax);
  return {};
}

// Parses the act in the first argument, and checks that it is this group's next act and has not expired.
Result<SealersAct> due_act(Call& call) {
  const auto text = TRY(call.arguments.text());
  if (text.size() > kTextSizeMax) return fail(Code::too_large, "the act exceeds {} bytes", kTextSizeMax);
  auto act = SealersAct::parse(text, call.is_timed());
  if (!act) return act;
  if (act->chain_id != call.config.chain_id || act->group_id != call.config.group_id)
    return fail(Code::refused, "the act is for group {} of chain {}", act->group_id, act->chain_id);
  const auto count = TRY(act_count(call));
  if (act->number != count + 1)
    return fail(Code::refused, "the act has number {}, but the group expects number {}; create a new act", act->number,
                count + 1);
  TRY(check_expiry(call, *act));
  return act;
}

struct Signed {
  Weight weight = 0, quorum = 0;
};
// Returns the weight of the signatures in the second argument, and the quorum.
Result<Signed> count_signatures(Call& call, const SealersAct& act, const GroupConfig& config) {
  auto list = TRY(call.list(call.arguments));
  if (list.size > kSealerCountMax)
    return fail(Code::too_large, "too many signatures: {} (a group has at most {} sealers)", list.size,
                kSealerCountMax);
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

// Creates a committee with default rules. Votes and proposals of the previous committee no longer count.
Result<Changes> new_committee(Call& call, const SealersAct& act, const GroupConfig& before) {
  const auto last = TRY(committee_of(call));
  Committee committee{.governors = act.governors, .change = last.governors.empty() ? 0 : last.change + 1};
  for (Governor& governor : committee.governors) {
    governor.since = committee.change;
    const auto permissions = TRY(permissions_of(call, governor.account));
    if (permissions.status_at(call.now()) != AccountStatus::normal)
      return fail(Code::refused, "account {} is frozen or abolished, so it cannot be a governor",
                  to_hex0x(governor.account));
  }
  TRY(check_committee(committee));
  Changes changes{.committee = std::move(committee), .config = {}};
  if (is_governed(before)) return changes;
  changes.config = before;
  changes.config->features.set(Feature::governance);
  TRY(change_setting(*changes.config, "auth_check_status", "1", call.number + 1));
  return changes;
}

Result<Changes> new_suspension(Call& call, const SealersAct& act, GroupConfig config) {
  if (!is_governed(config))
    return fail(Code::refused,
                "anyone could undo a suspension in a group without a committee; create a committee first");
  const MemberRefusal refusal =
      suspend(config, act.node, call.number + 1, Period{act.blocks, act.seconds}.after(call.now()));
  if (refusal == MemberRefusal::no_such_node) return fail(Code::refused, "node {} is not a sealer", to_hex(act.node));
  if (refusal != MemberRefusal::none) return std::unexpected(literal_error(Code::refused, text_of(refusal)));
  return Changes{.committee = {}, .config = std::move(config)};
}

Result<Changes> changes_of(Call& call, const SealersAct& act, const GroupConfig& before) {
  return act.suspends() ? new_suspension(call, act, before) : new_committee(call, act, before);
}

Result<void> make_changes(Call& call, const SealersAct& act, const GroupConfig& before) {
  auto changes = TRY(changes_of(call, act, before));
  if (changes.committee) TRY(set_committee(call, *changes.committee));
  if (changes.config) TRY(plan_config_of_sealers(call, std::move(*changes.config)));
  const Bytes number = number_key(act.number);
  TRY(call.set_row(kActs, number, tars::encode(CarriedOutAct{act.to_text(), call.number})));
  return call.set_row(kActs, {}, number);
}

// (string act, bytes[] signatures)
Result<void> execute_act(Call& call) {
  if (call.callee.depth != 0) return no_such_function();
  const auto act = due_act(call);
  const auto before = act ? planned_config(call) : pass(act);
  const auto sum = before ? count_signatures(call, *act, *before) : pass(before);
  const bool is_signed = sum && sum->weight >= sum->quorum;
  if (is_signed) return make_changes(call, *act, *before);
  TRY(check_known(call));
  return sum ? fail(Code::refused, "not enough signatures: their total weight is {}, but {} is required", sum->weight,
                    sum->quorum)
             : pass(sum);
}

// (string act, bytes[] signatures) → (uint256 weight of the signatures, uint256 quorum)
Result<void> check(Call& call) {
  TRY(check_known(call));
  const auto before = TRY(planned_config(call));
  const auto act = TRY(due_act(call));
  TRY(changes_of(call, act, before));
  const auto sum = TRY(count_signatures(call, act, before));
  return set_results(call, {U256(sum.weight), U256(sum.quorum)});
}

Result<void> get_act_count(Call& call) {
  TRY(check_known(call));
  return answer(call, static_cast<std::int64_t>(TRY(act_count(call))));
}

// (uint256 number) → (string act, uint256 block that carried it out)
Result<void> get_act(Call& call) {
  TRY(check_known(call));
  const auto number = TRY(call.arguments.number());
  const auto row = TRY(call.row(kActs, number.fits_u64() ? number_key(number.limbs[0]) : Bytes(8)));
  if (!row) return fail(Code::not_found, "the group has not executed act {}", number.to_decimal());
  const auto act = TRY(tars::decode<CarriedOutAct>(*row));
  return set_results(call, {act.text, U256(static_cast<std::uint64_t>(act.block))});
}

constexpr Function kSealersActFunctions[] = {
    {"carryOutAct(string,bytes[])", 0, execute_act, false, true},
    {"checkAct(string,bytes[])", 0, check, false, true},
    {"actCount()", 0, get_act_count, false, true},
    {"getAct(uint256)", 0, get_act, false, true},
};

}  // namespace

Contract sealers_acts() { return {built_in(0x1005), kSealersActFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
