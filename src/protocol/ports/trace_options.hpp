// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a run is to be traced: what clients of Ethereum's debug methods choose (docs: geth's "built-in tracers").
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hanse::port {

enum class TracerKind : std::uint8_t {
  instructions,  // the struct logger, which has no name
  calls,         // callTracer
  prestate,      // prestateTracer
  selectors,     // 4byteTracer
  nothing,       // noopTracer
  flat_calls,    // flatCallTracer
  validation,    // erc7562Tracer
  several,       // muxTracer
  javascript,    // a program that the client wrote
  output,        // this and the next two are parts of a response of Parity's trace_replayTransaction
  state_diff,
  vm_trace,
};

struct NamedTracer;

struct TraceOptions {
  TracerKind tracer = TracerKind::instructions;
  std::uint32_t timeout_ms = 5'000;

  // instructions
  bool with_stack = true;
  bool with_memory = false;
  bool with_return_data = false;
  std::uint64_t size_max = 0;  // bytes after which instructions are left out; 0: the node's limit, an error
  // calls
  bool only_top_call = false;
  // calls and validation
  bool with_logs = false;
  // prestate
  bool as_diff = false;
  bool with_code = true;
  bool with_empty = false;  // accounts that did not exist
  // instructions and prestate
  bool with_storage = true;
  // flat_calls
  bool with_parity_errors = false;  // in the words of Parity's nodes
  bool with_precompiles = false;    // also calls of precompiled contracts
  bool omits_location = false;      // leaves out the block and transaction of each call
  // validation
  std::optional<std::vector<std::uint8_t>>
      ignored_opcodes;  // that are not counted; none: the arithmetic that everything uses
  // several
  std::vector<NamedTracer> tracers;
  // javascript
  std::string script;
  std::string script_config = "{}";  // JSON, for its setup()

  static void fields(auto& self, auto&& field) {
    field(1, self.tracer), field(2, self.timeout_ms), field(3, self.with_stack), field(4, self.with_memory);
    field(5, self.with_return_data), field(6, self.size_max), field(7, self.only_top_call), field(8, self.with_logs);
    field(9, self.as_diff), field(10, self.with_code), field(11, self.with_empty), field(12, self.with_storage);
    field(13, self.with_parity_errors), field(14, self.with_precompiles), field(15, self.ignored_opcodes);
    field(16, self.tracers), field(17, self.script), field(18, self.script_config), field(19, self.omits_location);
  }
};

struct NamedTracer {
  std::string name;  // under which it answers
  TraceOptions options;

  static void fields(auto& self, auto&& field) { field(1, self.name), field(2, self.options); }
};

// Whether a client's own program takes part.
inline bool has_script(const TraceOptions& options) {
  return options.tracer == TracerKind::javascript ||
         std::ranges::any_of(options.tracers, [](const NamedTracer& one) { return has_script(one.options); });
}

}  // namespace hanse::port
