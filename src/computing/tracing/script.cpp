// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a client's JavaScript tracer with geth's callbacks. Use it only in a sandbox (computing/trace_process).
#include <string>
#include <vector>

#include "computing/tracing/names.hpp"
#include "computing/tracing/script_host.hpp"
#include "computing/tracing/trace_budget.hpp"
#include "computing/tracing/tracers.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::tracing {
namespace {

constexpr std::size_t kMemoryMax = 256u << 20;

// Records each instruction's cost and failure in a preliminary run. geth's tracers receive both before an instruction
// executes, but our VM knows them only afterwards.
class Rehearsal final : public vm::Tracer {
 public:
  struct Failure {
    std::size_t place = 0;  // of the instruction in the run
    std::string error;
    bool before_it_runs = false;
  };

  explicit Rehearsal(TraceBudget& budget) : budget_(budget) {}

  bool wants_instructions() const override { return true; }

  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal&) override {
    costs_.clear();
    failures_.clear();
    next_failure_ = 0;
    is_failing_ = false;
  }

  bool enter(std::uint8_t, const vm::Callee&) override { return budget_.allows(costs_.size() * sizeof(std::uint64_t)); }

  void leave(const vm::FrameEnd& end) override {
    if (is_failing_) failures_.back().error = failure_name(vm::CALL, end);
    is_failing_ = false;
  }

  bool instruction(const vm::Instruction& next) override {
    opcode_ = next.opcode;
    return budget_.allows(costs_.size() * sizeof(std::uint64_t));
  }

  void instruction_ran(std::uint64_t gas_cost, vm::Reason reason) override {
    is_failing_ = reason != vm::Reason::none || opcode_ == vm::REVERT;
    if (is_failing_) failures_.push_back({costs_.size(), {}, fails_before_it_runs(reason)});
    costs_.push_back(gas_cost);
  }

  void end(std::uint64_t, std::string_view) override {}

  std::uint64_t cost(std::size_t place) const { return place < costs_.size() ? costs_[place] : 0; }

  // Returns the instruction's failure, or null. Calls must follow execution order.
  const Failure* failure(std::size_t place) {
    while (next_failure_ < failures_.size() && failures_[next_failure_].place < place) ++next_failure_;
    const bool is_there = next_failure_ < failures_.size() && failures_[next_failure_].place == place;
    return is_there ? &failures_[next_failure_] : nullptr;
  }

 private:
  TraceBudget& budget_;
  std::vector<std::uint64_t> costs_;
  std::vector<Failure> failures_;  // in the order of the run
  std::size_t next_failure_ = 0;
  std::uint8_t opcode_ = 0;
  bool is_failing_ = false;  // the last instruction; its frame will tell why
};

class Script final : public vm::Tracer {
 public:
  Script(const port::TraceOptions& options, const TraceOutput& out)
      : options_(options), out_(out), rehearsal_(out.budget), view_{.options = options_, .place = out.place} {}

  bool wants_instructions() const override { return true; }
  vm::Tracer* rehearsal() override { return &rehearsal_; }

  // Creates a new engine for each transaction.
  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override {
    view_.journal = &journal;
    view_.contracts.clear();
    view_.run = {.creates = !message.to,
                 .from = message.from,
                 .to = message.to.value_or(Address{}),
                 .coinbase = block.beneficiary,
                 .value = message.value,
                 .gas_price = message.gas_price,
                 .gas = message.gas_limit,
                 .block = block.number,
                 .input = to_bytes(message.input)};
    refunds_.clear();
    index_ = 0;
    engine_ = std::make_unique<javascript::Engine>(
        kScriptObjects, script_functions(),
        [this](std::size_t function, auto arguments) { return answer_script(view_, function, arguments); }, kMemoryMax);
    const auto loaded = engine_->call("load");
    if (!loaded) return out_.budget.spend(loaded.error());
    const auto methods = static_cast<unsigned>(loaded->number);
    has_step_ = methods & 1;
    has_frames_ = methods & 2;
  }

  bool enter(std::uint8_t opcode, const vm::Callee& frame) override {
    refunds_.enter();
    add_contract(opcode, frame);
    if (view_.contracts.size() == 1) view_.run.to = frame.to;
    else if (has_frames_) {
      view_.frame = {opcode, frame.from, frame.to, frame.value, frame.gas, to_bytes(frame.input)};
      invoke("enter");
    }
    return can_continue();
  }

  void leave(const vm::FrameEnd& end) override {
    refunds_.leave();
    const std::uint8_t opcode = opcodes_.back();
    opcodes_.pop_back();
    view_.contracts.pop_back();
    const bool has_output = end.ending != vm::Ending::halted;
    view_.result = {end.gas_used, has_output ? to_bytes(end.output) : Bytes{}, failure_name(opcode, end)};
    if (view_.contracts.empty()) {
      view_.run.output = view_.result.output;
      view_.run.error = view_.result.error;
    } else if (has_frames_) invoke("exit");
  }

  bool instruction(const vm::Instruction& next) override {
    const Rehearsal::Failure* failure = rehearsal_.failure(index_);
    view_.next = &next;
    view_.cost = rehearsal_.cost(index_++);
    view_.refund = refunds_.at(next);
    view_.error = failure != nullptr && failure->before_it_runs ? failure->error : "";
    if (has_step_) invoke("step");
    if (failure != nullptr && !failure->before_it_runs) {
      view_.error = failure->error;
      invoke("fault");
    }
    view_.next = nullptr;
    return can_continue();
  }

  void end(std::uint64_t gas_used, std::string_view error) override {
    view_.run.gas_used = gas_used;
    if (view_.run.error.empty()) view_.run.error = error;
    const auto json = invoke("result");
    out_.json.raw(json ? as_text(json->bytes) : "null");
    out_.allows();
    engine_.reset();
  }

 private:
  bool can_continue() const { return !out_.budget.spent() && out_.allows(); }

  // Invokes one of the script's callbacks, unless an earlier one has failed.
  std::optional<javascript::Value> invoke(std::string_view event) {
    if (out_.budget.spent()) return std::nullopt;
    auto answer = engine_->call(event);
    if (answer) return *answer;
    out_.budget.spend(
        {Code::execution_failed, fmt::format("{}    in server-side tracer function '{}'", answer.error().text, event)});
    return std::nullopt;
  }

  // With DELEGATECALL and CALLCODE, the code runs at the caller's address.
  void add_contract(std::uint8_t opcode, const vm::Callee& frame) {
    opcodes_.push_back(opcode);
    ScriptView::Contract contract{frame.from, frame.to, frame.value, creates(opcode) ? Bytes{} : to_bytes(frame.input)};
    if (!view_.contracts.empty()) {
      const ScriptView::Contract& caller = view_.contracts.back();
      if (opcode == vm::DELEGATECALL || opcode == vm::CALLCODE) contract.address = caller.address;
      if (opcode == vm::DELEGATECALL) {
        contract.caller = caller.caller;
        contract.value = caller.value;
      }
    }
    view_.contracts.push_back(std::move(contract));
  }

  const port::TraceOptions options_;
  const TraceOutput out_;
  Rehearsal rehearsal_;
  ScriptView view_;
  std::unique_ptr<javascript::Engine> engine_;
  std::vector<std::uint8_t> opcodes_;  // that began each frame
  RefundCounter refunds_;
  std::size_t index_ = 0;  // of the next instruction in the run
  bool has_step_ = false, has_frames_ = false;
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_by_script(const port::TraceOptions& options, const TraceOutput& out) {
  return std::make_unique<Script>(options, out);
}

}  // namespace hanse::tracing
