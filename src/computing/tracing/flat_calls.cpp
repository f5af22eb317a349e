// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// geth's flatCallTracer: the frames of a run side by side, as Parity's nodes list them.

#include "base/lower_case.hpp"
#include "computing/tracing/call_tree.hpp"
#include "computing/tracing/names.hpp"

namespace hanse::tracing {
namespace {

// How failures begin, and what Parity's nodes call them. geth's trace format forces the text matches in this file:
// these names are its identifiers for failures (names.cpp), and revm reports some of the failures only by name.
constexpr std::pair<std::string_view, std::string_view> kParityErrors[] = {
    {"contract creation code storage out of gas", "Out of gas"},
    {"out of gas", "Out of gas"},
    {"max code size exceeded", "Out of gas"},
    {"invalid jump destination", "Bad jump destination"},
    {"execution reverted", "Reverted"},
    {"return data out of bounds", "Out of bounds"},
    {"stack limit reached", "Out of stack"},
    {"stack underflow", "Stack underflow"},
    {"invalid opcode:", "Bad instruction"},
};

std::string_view parity_error(const CallFrame& frame) {
  if (frame.reason == vm::Reason::precompile_failed) return "Built-in failed";
  if (frame.reason == vm::Reason::wasm_invalid) return "Invalid code";
  if (frame.reason == vm::Reason::wasm_unreachable || frame.reason == vm::Reason::wasm_trap)
    return "Wasm runtime error";
  for (const auto& [geths, paritys] : kParityErrors)
    if (frame.error.starts_with(geths)) return paritys;
  return frame.error;
}

class FlatCalls final : public CallTree {
 public:
  FlatCalls(const port::TraceOptions& options, const TraceOutput& out) : CallTree({}, out), options_(options) {}

 private:
  void write(const CallFrame& top) override {
    out_.json.begin_array();
    address_.clear();
    write_with_calls(top);
    out_.json.end_array();
  }

  void write_with_calls(const CallFrame& call) {
    std::vector<std::size_t> inner = call.calls;
    if (!options_.with_precompiles)
      std::erase_if(inner, [this](std::size_t at) { return is_precompile_call(frame(at)); });
    write_one(call, inner.size());
    address_.push_back(0);
    for (const std::size_t at : inner) {
      if (!out_.allows()) break;  // deep frames have long addresses
      write_with_calls(frame(at));
      ++address_.back();
    }
    address_.pop_back();
  }

  bool is_precompile_call(const CallFrame& call) const {
    if (call.opcode != vm::CALL && call.opcode != vm::STATICCALL) return false;
    const auto* callee = journal_->peek_account(*call.to);
    return callee != nullptr && callee->is_precompile;
  }

  void write_one(const CallFrame& call, std::size_t call_count) {
    JsonWriter& json = out_.json;
    const RunPlace& place = out_.place;
    json.begin_object().key("action");
    write_action(call);
    if (!options_.omits_location) {
      place.block ? json.key("blockHash").hex(*place.block) : json.key("blockHash").null();
      json.key("blockNumber").number(place.number);
    }
    if (!call.error.empty()) json.key("error").text(options_.with_parity_errors ? parity_error(call) : call.error);
    const bool has_result = call.error.empty() || call.error == "execution reverted";
    if (has_result && call.opcode != vm::SELFDESTRUCT) write_result(call);
    json.key("subtraces").number(std::uint64_t{call_count}).key("traceAddress").begin_array();
    for (const std::uint64_t step : address_) json.number(step);
    json.end_array();
    if (!options_.omits_location) {
      place.transaction ? json.key("transactionHash").hex(*place.transaction) : json.key("transactionHash").null();
      json.key("transactionPosition").number(place.index);
    }
    json.key("type").text(type_of(call)).end_object();
  }

  static std::string_view type_of(const CallFrame& call) {
    return creates(call.opcode) ? "create" : call.opcode == vm::SELFDESTRUCT ? "suicide" : "call";
  }

  void write_action(const CallFrame& call) {
    JsonWriter& json = out_.json;
    json.begin_object();
    if (call.opcode == vm::SELFDESTRUCT) {
      json.key("address").hex(call.from).key("balance").quantity(call.value);
      json.key("refundAddress").hex(*call.to).end_object();
      return;
    }
    const bool is_creation = creates(call.opcode);
    json.key(is_creation ? "creationMethod" : "callType").text(in_lower_case(opcode_name(call.opcode)));
    json.key("from").hex(call.from).key("gas").quantity(call.gas);
    json.key(is_creation ? "init" : "input").hex(call.input);
    if (!is_creation) json.key("to").hex(*call.to);
    json.key("value").quantity(call.value).end_object();
  }

  void write_result(const CallFrame& call) {
    JsonWriter& json = out_.json;
    json.key("result").begin_object();
    if (creates(call.opcode) && call.to) json.key("address").hex(*call.to);
    json.key(creates(call.opcode) ? "code" : "output").hex(call.output);
    json.key("gasUsed").quantity(call.gas_used).end_object();
  }

  const port::TraceOptions options_;
  std::vector<std::uint64_t> address_;  // The traceAddress of the current frame.
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_flat_calls(const port::TraceOptions& options, const TraceOutput& out) {
  return std::make_unique<FlatCalls>(options, out);
}

}  // namespace hanse::tracing
