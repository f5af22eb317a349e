// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// geth's struct logger. Written while the run goes on, so that nothing is held but the text.
#include <map>

#include "base/hex.hpp"
#include "computing/tracing/names.hpp"
#include "computing/tracing/tracers.hpp"

namespace hanse::tracing {
namespace {

class Instructions final : public vm::Tracer {
 public:
  Instructions(const port::TraceOptions& options, JsonWriter& json, TraceBudget& budget)
      : options_(options), json_(json), budget_(budget) {}

  bool wants_instructions() const override { return true; }

  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal& journal) override {
    journal_ = &journal;
    seen_.clear();
    refunds_.clear();
    output_.clear();
    failed_ = false;
    json_.begin_object().key("structLogs").begin_array();
    size_before_ = json_.size();
  }

  bool enter(std::uint8_t, const vm::Callee&) override {
    refunds_.enter();
    return true;
  }

  void leave(const vm::FrameEnd& end) override {
    refunds_.leave();
    if (refunds_.depth() > 0) return;
    failed_ = end.ending != vm::Ending::success;
    if (end.ending != vm::Ending::halted) output_ = to_bytes(end.output);
  }

  bool instruction(const vm::Instruction& next) override {
    opcode_ = next.opcode;
    const std::int64_t refund = refunds_.at(next);
    left_out_ = options_.size_max != 0 && json_.size() - size_before_ > options_.size_max;
    if (left_out_) return budget_.allows(json_.size());
    json_.begin_object().key("pc").number(next.pc).key("op").text(opcode_name(next.opcode)).key("gas").number(next.gas);
    json_.key("depth").number(std::uint64_t{next.depth} + 1);
    if (refund > 0) json_.key("refund").number(refund);
    if (options_.with_stack) write_stack(next.stack);
    if (options_.with_memory && !next.memory.empty()) write_memory(next.memory);
    if (options_.with_return_data && !next.returned.empty()) json_.key("returnData").hex(next.returned);
    if (options_.with_storage) write_storage(next);
    return budget_.allows(json_.size());
  }

  void instruction_ran(std::uint64_t gas_cost, vm::Reason reason) override {
    if (left_out_) return;
    json_.key("gasCost").number(gas_cost);
    if (fails_before_it_runs(reason))
      json_.key("error").text(failure_name(opcode_, {.ending = vm::Ending::halted, .reason = reason}));
    json_.end_object();
  }

  void end(std::uint64_t gas_used, std::string_view error) override {
    json_.end_array().key("gas").number(gas_used).key("failed").boolean(failed_ || !error.empty());
    json_.key("returnValue").hex(output_).end_object();
  }

 private:
  void write_stack(std::span<const U256> stack) {
    json_.key("stack").begin_array();
    for (const U256& word : stack) json_.quantity(word);
    json_.end_array();
  }

  void write_memory(BytesView memory) {
    json_.key("memory").begin_array();
    for (std::size_t at = 0; at < memory.size(); at += 32) json_.hex(memory.subspan(at, 32));
    json_.end_array();
  }

  // What the contract has read and written so far, at the instructions that do so.
  void write_storage(const vm::Instruction& next) {
    const auto& stack = next.stack;
    const bool reads = next.opcode == vm::SLOAD && !stack.empty();
    if (!reads && !(next.opcode == vm::SSTORE && stack.size() >= 2)) return;
    const U256& key = stack.back();
    auto& slots = seen_[next.contract];
    slots[key.to_be()] = (reads ? journal_->peek_slot(next.contract, key) : stack[stack.size() - 2]).to_be();
    json_.key("storage").begin_object();
    for (const auto& [slot, value] : slots) json_.key(to_hex0x(slot)).hex(value);
    json_.end_object();
  }

  const port::TraceOptions options_;
  JsonWriter& json_;
  TraceBudget& budget_;
  state::Journal* journal_ = nullptr;
  std::map<Address, std::map<Hash, Hash>> seen_;  // slots by contract
  RefundCounter refunds_;
  std::size_t size_before_ = 0;
  std::uint8_t opcode_ = 0;
  bool left_out_ = false;
  bool failed_ = false;
  Bytes output_;
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_instructions(const port::TraceOptions& options, const TraceOutput& out) {
  return std::make_unique<Instructions>(options, out.json, out.budget);
}

}  // namespace hanse::tracing
