// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/vm/wasm.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

std::string_view interface_kind(WasmInterface interface) {
  return interface == WasmInterface::stylus ? "stylus" : "liquid";
}

}  // namespace

Json contract_kind(BytesView code) {
  if (code.empty()) return nullptr;
  const auto interface = wasm_interface_of(code);
  return interface ? interface_kind(*interface) : "evm";
}

Result<Json> check_wasm(const Call& call) {
  const auto summary = vm::check_wasm_module(call.arguments.bytes("module"));
  if (!summary) return fail(Code::bad_request, "{}", summary.error().text);
  return Json{{"kind", interface_kind(summary->interface)},
              {"functions", summary->functions},
              {"initial_pages", summary->initial_pages},
              {"load_gas", summary->load_gas},
              {"deploy_gas", summary->deploy_gas}};
}

}  // namespace hanse::console
