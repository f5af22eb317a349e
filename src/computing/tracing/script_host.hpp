// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The host functions through which a JavaScript tracer reads the execution. script_objects.cpp builds geth's objects on
// them.
#pragma once

#include "computing/javascript/engine.hpp"
#include "computing/tracing/tracers.hpp"

namespace hanse::tracing {

extern const std::string_view kScriptObjects;

struct ScriptView {
  const port::TraceOptions& options;
  const RunPlace& place;
  state::Journal* journal = nullptr;

  // The instruction passed to step() and fault(), or null outside those calls.
  const vm::Instruction* next = nullptr;
  std::uint64_t cost = 0;
  std::int64_t refund = 0;
  std::string error;  // empty: none

  struct Contract {  // The contract that executes in a frame.
    Address caller, address;
    U256 value;
    Bytes input;
  };
  std::vector<Contract> contracts;

  struct Frame {  // The argument of enter().
    std::uint8_t opcode = 0;
    Address from, to;
    U256 value;
    std::uint64_t gas = 0;
    Bytes input;
  } frame;
  struct FrameResult {  // The argument of exit().
    std::uint64_t gas_used = 0;
    Bytes output;
    std::string error;
  } result;

  struct Run {  // The argument of result().
    bool creates = false;
    Address from, to, coinbase;
    U256 value, gas_price;
    std::uint64_t gas = 0, gas_used = 0;
    BlockNumber block = 0;
    Bytes input, output;
    std::string error;
  } run;

  // These buffers back the last returned value.
  std::string text;
  Bytes bytes;
};

std::span<const std::string_view> script_functions();
Result<javascript::Value> answer_script(ScriptView& view, std::size_t function,
                                        std::span<const javascript::Value> arguments);

}  // namespace hanse::tracing
