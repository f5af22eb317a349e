// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What Ethereum's debug methods answer: each tracer writes one JSON value for each run that it is told of, in the form
// that geth gives it. A tracer may be told of several runs, one after the other.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "base/bytes.hpp"
#include "base/uint256.hpp"
#include "codec/json_writer.hpp"
#include "computing/tracing/trace_budget.hpp"
#include "computing/vm/tracer.hpp"
#include "protocol/ports/trace_options.hpp"
#include "storage/state/journal.hpp"

namespace hanse::tracing {

// Tracks a transaction's total gas refund. An instruction reports only the refund of its own frame.
class RefundCounter {
 public:
  void clear() { *this = {}; }
  void enter() { before_.push_back(refund_); }
  void leave() { before_.pop_back(); }
  std::size_t depth() const { return before_.size(); }
  std::int64_t at(const vm::Instruction& next) { return refund_ = before_.back() + next.refund; }

 private:
  std::vector<std::int64_t> before_;  // The total on entry to each active frame.
  std::int64_t refund_ = 0;
};

// Reads a frame's memory before the current instruction has expanded it.
//
// Pads with zeros beyond the end. Like geth, it returns nothing if that would take more than 1 MiB.
inline std::optional<Bytes> memory_slice(BytesView memory, const U256& offset, const U256& size) {
  constexpr std::size_t kBeyondMax = 1u << 20;
  if (size.is_zero()) return Bytes();
  if (!offset.fits_u64() || !size.fits_u64()) return std::nullopt;
  const std::uint64_t limit = memory.size() + kBeyondMax, from = offset.limbs[0], count = size.limbs[0];
  if (from > limit || count > limit - from) return std::nullopt;
  Bytes slice(count);
  if (from < memory.size())
    std::ranges::copy(memory.subspan(from, std::min(count, memory.size() - from)), slice.begin());
  return slice;
}

// Returns the address that the code delegates to, if it is an EIP-7702 delegation.
inline std::optional<Address> delegate_of(const state::CodeRef& code) {
  constexpr std::uint8_t kDelegation[] = {0xef, 0x01, 0x00};
  if (!code || code->bytes.size() != 23 || !equal(BytesView(code->bytes).first(3), kDelegation)) return std::nullopt;
  return Address::of(BytesView(code->bytes).subspan(3));
}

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
