// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Ethereum's debug methods answer: each tracer writes one JSON value for each run that it is told of, in the form
// that geth gives it. A tracer may be told of several runs, one after the other.
#pragma once

#include <memory>

#include "codec/json_writer.hpp"
#include "computing/tracing/trace_budget.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/ports/trace_options.hpp"

namespace hanse::tracing {

// Where the run that is traced stands. A call stands nowhere.
struct RunPlace {
  std::optional<Hash> block, transaction;
  BlockNumber number = 0;
  std::uint64_t index = 0;        // of the transaction in its block
  std::uint64_t logs_before = 0;  // of earlier transactions in the block
};

// Where a tracer writes. All three outlive it; what it writes is worthless once the budget is spent.
struct TraceOutput {
  JsonWriter& json;
  TraceBudget& budget;
  const RunPlace& place;  // of the run that is told

  // Whether the answer may go on, with `more` bytes beside those written.
  bool allows(std::size_t more = 0) const { return budget.allows(json.size() + more); }
};

std::unique_ptr<vm::Tracer> make_tracer(const port::TraceOptions& options, const TraceOutput& out);

// One for each kind.
std::unique_ptr<vm::Tracer> trace_instructions(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_calls(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_flat_calls(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_prestate(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_vm(const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_selectors(const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_validation(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_by_several(const port::TraceOptions& options, const TraceOutput& out);
std::unique_ptr<vm::Tracer> trace_by_script(const port::TraceOptions& options, const TraceOutput& out);

}  // namespace hanse::tracing
