// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The validator accepts exactly the modules that can be deployed, and an accepted module runs deterministically.
#include "base/fuzz_target.hpp"
#include "computing/vm/evm.hpp"
#include "computing/vm/wasm.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::vm {
namespace {

// A fault, which includes a panic in the engine, is a finding.
Outcome deploy_module(BytesView module, std::uint64_t gas) {
  const BlockInfo block{.chain_id = 1, .tx_gas_limit_max = gas, .gas_limit = gas, .number = 7, .has_wasm = true};
  const Contracts contracts{.wasm = [](const WasmRequest&, Evm&) { return Answer{.gas_used = 100}; }};
  const state::MapState state;
  state::CodeCache codes(analyse_code, 1 << 16);
  state::Journal journal(Suite::standard, state, codes);
  Evm evm(block, journal, contracts);
  journal.begin_transaction();
  const Bytes init_code = encode_wasm_init_code({module, {}, Bytes{1, 2, 3, 4}});
  auto outcome = evm.transact({.keep_nonce = true, .from = Address{{1}}, .gas_limit = gas, .input = init_code});
  CHECK(outcome.has_value());
  return std::move(*outcome);
}

FUZZ_TARGET(wasm_module, .per_byte = 4096, .fixed = 256u << 20) {
  if (input.size() > kWasmModuleSizeMax) return;
  const auto summary = check_wasm_module(input);
  const std::uint64_t gas = summary ? summary->deploy_gas + 40 * input.size() + 100'000 : std::uint64_t{1} << 50;
  const Outcome first = deploy_module(input, gas);
  if (!summary) {
    CHECK(first.reason == Reason::wasm_invalid);
    return;
  }
  // Only a deployment checks that a Liquid contract was built for the group's hash function.
  CHECK(first.reason != Reason::wasm_invalid || summary->interface == WasmInterface::liquid);
  const Outcome second = deploy_module(input, gas);
  CHECK(first.reason == second.reason);
  CHECK(first.gas_used == second.gas_used);
  CHECK(first.output == second.output);
}

}  // namespace
}  // namespace hanse::vm
