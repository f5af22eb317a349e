// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "base/fuzz_target.hpp"
#include "computing/tracing/access_list.hpp"
#include "computing/tracing/console.hpp"
#include "computing/tracing/script_host.hpp"
#include "computing/tracing/tracers.hpp"
#include "computing/tracing/transfers.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::tracing {
namespace {

// Returns a muxTracer with every built-in tracer. Each bit of `flags` sets one option.
port::TraceOptions every_tracer(std::uint8_t flags) {
  using Kind = port::TracerKind;
  port::TraceOptions one{.with_memory = (flags & 1) != 0,
                         .with_return_data = true,
                         .size_max = (flags & 2) != 0 ? 4096U : 0U,
                         .only_top_call = (flags & 4) != 0,
                         .with_logs = true,
                         .as_diff = (flags & 8) != 0,
                         .with_empty = (flags & 16) != 0,
                         .with_parity_errors = (flags & 32) != 0,
                         .with_precompiles = (flags & 64) != 0};
  port::TraceOptions all{.tracer = Kind::several};
  for (const Kind kind : {Kind::instructions, Kind::calls, Kind::prestate, Kind::selectors, Kind::flat_calls,
                          Kind::validation, Kind::output, Kind::state_diff, Kind::vm_trace}) {
    one.tracer = kind;
    all.tracers.push_back({std::to_string(all.tracers.size()), one});
  }
  return all;
}

// Calls a contract with its own code as the input. Returns the gas used, or nothing if the tracer stopped the call.
std::optional<std::uint64_t> trace_code(BytesView code, vm::Tracer& tracer) {
  const vm::Message call{
      .keep_nonce = true, .from = Address{{1}}, .to = Address{{2}}, .gas_limit = 200'000, .value = 5, .input = code};
  state::MapState accounts;
  accounts.put(call.from, {.balance = U256(1000)});
  accounts.put_code(Suite::standard, *call.to, code, 50);
  const vm::BlockInfo block{.chain_id = 1, .tx_gas_limit_max = 1 << 20, .gas_limit = 1 << 20, .number = 7};
  const vm::Contracts contracts;
  state::CodeCache codes(vm::analyse_code, 1 << 16);
  state::Journal journal(Suite::standard, accounts, codes);
  vm::Evm evm(block, journal, contracts);
  evm.trace(&tracer);
  journal.begin_transaction();
  tracer.begin(call, block, journal);
  const auto outcome = evm.transact(call);
  if (!outcome) return std::nullopt;
  tracer.end(outcome->gas_used, outcome->text);
  return outcome->gas_used;
}

// The first byte has the options. The rest is a contract's code, which controls the stack, memory and frames that
// tracers read. Only the budget stops a trace, a complete trace is valid JSON, and no tracer changes the gas used.
FUZZ_TARGET(evm_trace, .per_byte = 1024, .fixed = 64U << 20) {
  if (input.empty()) return;
  const BytesView code = input.subspan(1);
  static_cast<void>(console_text(code));
  ConsoleTracer console;
  const std::uint64_t gas_used = trace_code(code, console).value();

  TraceBudget budget(4U << 20, [] { return false; });
  TransferTracer transfers(budget);
  CHECK(trace_code(code, transfers) == gas_used);
  AccessListTracer accesses(budget);
  CHECK(trace_code(code, accesses) == gas_used);

  JsonWriter json;
  const RunPlace place{};
  const auto traced = trace_code(code, *make_tracer(every_tracer(input[0]), {json, budget, place}));
  if (budget.spent()) return;
  CHECK(traced == gas_used);
  const std::string trace = json.take();
  CHECK(nlohmann::json::accept(trace));
}

// A JavaScript tracer can replace the globals that check its arguments, so a host function may receive anything. The
// input is three numbers, and then bytes, which are passed with each number.
FUZZ_TARGET(script_host, .per_byte = 64, .fixed = 4U << 20) {
  std::array<javascript::Value, 3> arguments;
  if (input.size() < arguments.size() * sizeof(double)) return;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    std::memcpy(&arguments[i].number, &input[i * sizeof(double)], sizeof(double));
    arguments[i].bytes = input.subspan(arguments.size() * sizeof(double));
  }
  state::MapState accounts;
  accounts.put_code(Suite::standard, Address{{2}}, input, 50);
  state::CodeCache codes(vm::analyse_code, 1 << 16);
  state::Journal journal(Suite::standard, accounts, codes);
  journal.begin_transaction();
  const std::array stack{U256(1), U256(2)};
  const vm::Instruction next{.stack = stack, .memory = input};
  const port::TraceOptions options;
  const RunPlace place{};
  ScriptView view{.options = options, .place = place, .journal = &journal, .next = &next};
  for (std::size_t function = 0; function < script_functions().size(); ++function)
    for (std::size_t count = 0; count <= arguments.size(); ++count)
      static_cast<void>(answer_script(view, function, std::span(arguments).first(count)));
}

}  // namespace
}  // namespace hanse::tracing
