// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The 2.x contracts whose work Hanse's own contracts do. The adapters add 2.x's signatures, results and lists of
// writers. A successful change returns 1, because 2.x returns the number of rows that it wrote.
#include "base/lower_case.hpp"
#include "computing/fisco2/writers.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/governance/configuration.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "computing/precompiled/privacy/privacy_contracts.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

Result<void> return_governed(Context& call) {
  return call.return_code(ReturnCode::permission_denied, "the committee decides this; use hanse proposal new");
}

Result<std::string> read_setting_key(Context& call) {
  std::string key = in_lower_case(TRY(call.arguments.text()));
  if (key == "rpbft_epoch_sealer_num") key = kSeatsKey;
  if (key == "rpbft_epoch_block_num") key = kPeriodKey;
  return key;
}

Result<void> set_setting(Context& call) {
  const std::string key = TRY(read_setting_key(call));
  const auto value = TRY(call.arguments.text());
  if (is_governed(call.config)) return return_governed(call);
  if (!TRY(may_write(call, kConfigList))) return return_denied(call, kConfigList);
  GroupConfig next = TRY(planned_config(call));
  auto changed = change_setting(next, key, confirmed_value(call, key, value), call.number + 1);
  if (changed) changed = plan_config(call, std::move(next));
  if (!changed) return call.return_code(ReturnCode::invalid_setting, changed.error().text);
  return answer(call, 1);
}

// Unlike Hanse's addSealer, this accepts a node that is not an observer yet. A sealer keeps its weight.
Result<void> add_unweighted_sealer(Context& call) {
  const auto node = node_in(TRY(call.arguments.text()));
  if (is_governed(call.config)) return return_governed(call);
  if (!node) return call.return_code(ReturnCode::invalid_node_id, text_of(MemberRefusal::bad_node_id));
  GroupConfig next = TRY(planned_config(call));
  if (sealer_of(next, *node) != nullptr) return answer(call, 0);
  MemberRefusal refusal = add_observer(next, *node);
  if (refusal == MemberRefusal::none) refusal = add_sealer(next, *node, 1, 0);
  if (refusal == MemberRefusal::none) TRY(plan_config(call, std::move(next)));
  return answer(call, std::to_underlying(refusal));
}

// Wraps a function of Consensus that returns 0 on success.
Method for_node_managers(std::string_view signature, std::function<Result<void>(Context&)> change) {
  return {signature, Access::write, [change = std::move(change)](Context& call) -> Result<void> {
            if (!TRY(may_write(call, kConsensusList))) return return_denied(call, kConsensusList);
            TRY(change(call));
            return call.results == abi::encode({U256()}) ? answer(call, 1) : Result<void>();
          }};
}

// Hanse's verifiers return (code, bool). A 2.x contract expects only the bool, and would read a failure's code as true.
Methods verifier_methods(const Contract& verifier) {
  Methods methods;
  for (const Function& function : verifier.functions) {
    if (function.signature == kFallback) continue;
    methods.push_back({function.signature, Access::read, [verify = function.run](Context& call) -> Result<void> {
                         TRY(verify(call));
                         call.results = to_bytes(BytesView(call.results).last(Hash::kSize));
                         return {};
                       }});
  }
  return methods;
}

Result<void> ignore_call(Context& call) { return answer(call, 0); }

Result<void> reject_text_vrf(Context& call) {
  return call.revert(ReturnCode::not_supported,
                     "VRF proofs as text are not supported; use curve25519VRFVerify(bytes,bytes,bytes)");
}

}  // namespace

Methods system_config_methods() { return {{"setValueByKey(string,string)", Access::write, set_setting}}; }

Methods consensus_methods() {
  Methods methods{for_node_managers("addSealer(string)", add_unweighted_sealer)};
  for (const Function& function : consensus().functions)
    methods.push_back(for_node_managers(function.signature, function.run));
  return methods;
}

// Hanse detects conflicts by itself, so it needs no declarations.
Methods parallel_config_methods() {
  return {{"registerParallelFunctionInternal(address,string,uint256)", Access::read, ignore_call},
          {"unregisterParallelFunctionInternal(address,string)", Access::read, ignore_call}};
}

Methods crypto_methods() {
  Methods methods{{"curve25519VRFVerify(string,string,string)", Access::read, reject_text_vrf}};
  for (const Function& function : crypto_tools().functions)
    methods.push_back({function.signature, Access::read, function.run});
  return methods;
}

Methods group_signature_methods() { return verifier_methods(group_signatures()); }
Methods ring_signature_methods() { return verifier_methods(ring_signatures()); }

}  // namespace hanse::precompiled::fisco2
