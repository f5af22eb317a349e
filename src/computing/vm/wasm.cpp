// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/vm/wasm.hpp"

#include "computing/vm/host_table.hpp"

namespace hanse::vm {

static_assert(int(Reason::wasm_invalid) == BRIDGE_WASM_INVALID && int(Reason::wasm_trap) == BRIDGE_WASM_TRAP);

Result<WasmSummary> check_wasm_module(BytesView module) {
  bridge_wasm_summary summary{};
  bridge_wasm_check(module.data(), module.size(), &summary);
  if (summary.interface == 0) return fail(Code::malformed, "{}", std::string_view(summary.error));
  return WasmSummary{.interface = static_cast<WasmInterface>(summary.interface),
                     .functions = summary.functions,
                     .initial_pages = summary.initial_pages,
                     .load_gas = summary.load_gas,
                     .deploy_gas = summary.deploy_gas};
}

void set_wasm_cache_limit(std::size_t bytes) { bridge_wasm_set_cache_limit(bytes); }

std::size_t wasm_cache_bytes() { return bridge_wasm_cache_bytes(); }

}  // namespace hanse::vm
