// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parity's vmTrace: the instructions of each frame with their effects, and inner frames nested in the instruction that
// started them. An instruction's effects are visible only at the next one of its frame, so its JSON object stays open
// until then.
#include "computing/tracing/names.hpp"
#include "computing/tracing/tracers.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::tracing {
namespace {

// Returns how many words at the top of the stack are shown after the instruction.
std::size_t pushed_count(std::uint8_t opcode) {
  if (opcode >= 0x80 && opcode < 0xa0) return (opcode & 0x0fU) + 2;  // DUP and SWAP show all words that they span
  if (opcode >= 0xa0 && opcode < 0xa5) return 0;                     // LOG
  switch (opcode) {
    case vm::CALLDATACOPY:
    case vm::CODECOPY:
    case vm::EXTCODECOPY:
    case vm::RETURNDATACOPY:
    case vm::POP:
    case vm::MSTORE:
    case 0x53:  // MSTORE8
    case vm::SSTORE:
    case vm::JUMP:
    case vm::JUMPI:
    case vm::JUMPDEST:
    case vm::TSTORE:
    case 0x5e:  // MCOPY
      return 0;
    default:
      return 1;
  }
}

U256 operand(const vm::Instruction& instruction, std::size_t index) {
  const auto& stack = instruction.stack;
  return index < stack.size() ? stack[stack.size() - 1 - index] : U256();
}

struct MemoryRange {
  std::uint64_t offset = 0, size = 0;
};

// Returns the memory that is shown after the instruction. An operand beyond 64 bits makes the instruction fail.
MemoryRange shown_memory(const vm::Instruction& next) {
  const auto at = [&](std::size_t index) { return operand(next, index).limbs[0]; };
  switch (next.opcode) {
    case vm::MLOAD:
    case vm::MSTORE:
      return {at(0), 32};
    case 0x53:  // MSTORE8
      return {at(0), 1};
    case vm::CALLDATACOPY:
    case vm::CODECOPY:
    case vm::RETURNDATACOPY:
    case 0x5e:  // MCOPY
      return {at(0), at(2)};
    case vm::EXTCODECOPY:
      return {at(1), at(3)};
    case vm::CALL:
    case vm::CALLCODE:
      return {at(5), at(6)};
    case vm::DELEGATECALL:
    case vm::STATICCALL:
      return {at(4), at(5)};
    default:
      return {};
  }
}

class VmTrace final : public vm::Tracer {
 public:
  explicit VmTrace(const TraceOutput& out) : out_(out) {}

  bool wants_instructions() const override { return true; }

  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal& journal) override {
    journal_ = &journal;
    has_run_ = false;
  }

  bool enter(std::uint8_t opcode, const vm::Callee& frame) override {
    // A self-destruction is no frame here, and the calls of a built-in contract belong to no instruction.
    if (hidden_depth_ > 0 || opcode == vm::SELFDESTRUCT || (!frames_.empty() && !frames_.back().is_open)) {
      ++hidden_depth_;
      return out_.allows();
    }
    if (!frames_.empty()) {
      frames_.back().has_sub = true;
      out_.json.key("sub");
    }
    const BytesView code = creates(opcode) ? frame.input : executed_code(frame.to);
    frames_.push_back({.is_wasm = creates(opcode) ? is_wasm_init_code(code) : wasm_interface_of(code).has_value()});
    has_run_ = true;
    out_.json.begin_object().key("code").hex(code);
    out_.json.key("ops").begin_array();
    return out_.allows();
  }

  void leave(const vm::FrameEnd&) override {
    if (hidden_depth_ > 0) {
      --hidden_depth_;
      return;
    }
    close(frames_.back());
    frames_.pop_back();
    out_.json.end_array().end_object();
  }

  bool instruction(const vm::Instruction& next) override {
    if (hidden_depth_ > 0) return out_.allows();
    // A WebAssembly frame reports an instruction's result as a POP. Any other instruction has an unrelated state.
    const bool is_wasm = frames_.back().is_wasm;
    if (is_wasm && next.opcode != vm::POP) close(frames_.back());
    else close(frames_.back(), next);
    frames_.back() = {.is_wasm = is_wasm,
                      .is_open = true,
                      .opcode = next.opcode,
                      .gas = next.gas,
                      .memory = shown_memory(next),
                      .key = operand(next, 0),
                      .value = operand(next, 1)};
    out_.json.begin_object().key("pc").number(next.pc);
    return out_.allows();
  }

  void instruction_ran(std::uint64_t gas_cost, vm::Reason reason) override {
    if (hidden_depth_ > 0) return;
    frames_.back().cost = gas_cost;
    frames_.back().has_failed = reason != vm::Reason::none;
  }

  void end(std::uint64_t, std::string_view) override {
    if (!has_run_) out_.json.raw(R"({"code":"0x","ops":[]})");
  }

 private:
  struct Step {
    bool is_wasm = false, is_open = false, has_sub = false, has_failed = false;
    std::uint8_t opcode = 0;
    std::uint64_t gas = 0, cost = 0;
    MemoryRange memory;
    U256 key, value;  // of an SSTORE
  };

  BytesView executed_code(const Address& address) {
    const auto* account = journal_->peek_account(address);
    if (account == nullptr) return {};
    if (const auto delegate = delegate_of(account->code)) account = journal_->peek_account(*delegate);
    return account != nullptr && account->code ? BytesView(account->code->bytes) : BytesView();
  }

  // Closes a step whose resulting stack and memory are unknown.
  void close(const Step& step) { close(step, {.gas = step.gas - std::min(step.gas, step.cost)}); }

  void close(const Step& step, const vm::Instruction& after) {
    if (!step.is_open) return;
    if (!step.has_sub) out_.json.key("sub").null();
    out_.json.key("cost").number(step.cost).key("ex");
    if (step.has_failed) out_.json.null();
    else write_effects(step, after);
    out_.json.end_object();
  }

  void write_effects(const Step& step, const vm::Instruction& after) {
    JsonWriter& json = out_.json;
    const auto [offset, size] = step.memory;
    json.begin_object().key("mem");
    if (size == 0 || offset > after.memory.size() || size > after.memory.size() - offset) json.null();
    else json.begin_object().key("data").hex(after.memory.subspan(offset, size)).key("off").number(offset).end_object();
    json.key("push").begin_array();
    for (const U256& word : after.stack.last(std::min(after.stack.size(), pushed_count(step.opcode))))
      json.quantity(word);
    json.end_array().key("store");
    if (step.opcode != vm::SSTORE) json.null();
    else json.begin_object().key("key").quantity(step.key).key("val").quantity(step.value).end_object();
    json.key("used").number(after.gas).end_object();
  }

  const TraceOutput out_;
  state::Journal* journal_ = nullptr;
  std::vector<Step> frames_;  // the latest instruction of each running frame
  std::size_t hidden_depth_ = 0;
  bool has_run_ = false;
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_vm(const TraceOutput& out) { return std::make_unique<VmTrace>(out); }

}  // namespace hanse::tracing
