// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// geth's erc7562Tracer: collects what ERC-4337 bundlers need to check a user operation's validation against ERC-7562.
// Names in brackets refer to its rules.
#include <bitset>
#include <map>
#include <set>

#include "base/hex.hpp"
#include "computing/tracing/call_tree.hpp"
#include "computing/tracing/names.hpp"
#include "computing/tracing/tracers.hpp"

namespace hanse::tracing {
namespace {

struct CalledCode {
  std::size_t size = 0;
  std::uint8_t opcode = 0;  // that looked at it first
};

struct Accesses {              // of one frame
  std::map<U256, U256> reads;  // with the value before the frame wrote it
  std::map<U256, std::uint64_t> writes, transient_reads, transient_writes;
  std::vector<Address> code_reads;
  std::map<std::uint8_t, std::uint64_t> opcodes;
  std::map<Address, CalledCode> codes;
};

struct LastInstruction {
  std::uint8_t opcode = 0;
  Address address;  // whose code it met
};

constexpr bool reads_code(std::uint8_t opcode) {
  return opcode == vm::EXTCODESIZE || opcode == vm::EXTCODECOPY || opcode == vm::EXTCODEHASH;
}
constexpr bool calls(std::uint8_t opcode) {
  return opcode == vm::CALL || opcode == vm::CALLCODE || opcode == vm::DELEGATECALL || opcode == vm::STATICCALL;
}

// Stack and arithmetic, which every program uses: POP, ADD, MUL, SUB, DIV, LT, GT, SLT, SGT, EQ, ISZERO, AND, OR, NOT,
// SHL, SHR and all from PUSH0 to SWAP16.
std::bitset<256> ignored_by_default() {
  std::bitset<256> ignored;
  for (const std::size_t op :
       {0x50, 0x01, 0x02, 0x03, 0x04, 0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x19, 0x1b, 0x1c})
    ignored.set(op);
  for (std::size_t op = 0x5f; op <= 0x9f; ++op) ignored.set(op);
  return ignored;
}

std::bitset<256> ignored_by(const port::TraceOptions& options) {
  if (!options.ignored_opcodes) return ignored_by_default();
  std::bitset<256> ignored;
  for (const std::uint8_t op : *options.ignored_opcodes) ignored.set(op);
  return ignored;
}

class Validation final : public CallTree {
 public:
  Validation(const port::TraceOptions& options, const TraceOutput& out)
      : CallTree({.logs = options.with_logs}, out), ignored_(ignored_by(options)) {}

  bool wants_instructions() const override { return true; }

  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override {
    CallTree::begin(message, block, journal);
    accesses_.clear();
    preimages_.clear();
    before_ = {};
  }

  bool enter(std::uint8_t opcode, const vm::Callee& frame) override {
    const bool can_continue = CallTree::enter(opcode, frame);
    accesses_.emplace_back();
    return grows(kAccessesSize, 0) && can_continue;
  }

  void leave(const vm::FrameEnd& end) override {
    // A WebAssembly frame can end without another instruction after it has copied code.
    if (before_.opcode == vm::EXTCODECOPY && !has_failed_) {
      accesses_[running()].code_reads.push_back(before_.address);
      grows(kEntrySize, 0);
      before_ = {};
    }
    CallTree::leave(end);
  }

  void instruction_ran(std::uint64_t, vm::Reason reason) override { has_failed_ = reason != vm::Reason::none; }

  bool instruction(const vm::Instruction& next) override {
    Accesses& frame = accesses_[running()];
    const std::uint8_t opcode = next.opcode;
    if (opcode == vm::RETURN || opcode == vm::REVERT) before_ = {};
    // [OP-051]: testing whether code exists is allowed; any other access to code is reported.
    if (reads_code(before_.opcode) && !(before_.opcode == vm::EXTCODESIZE && opcode == vm::ISZERO)) {
      frame.code_reads.push_back(before_.address);
      grows(kEntrySize, 0);
    }
    // [OP-012]: GAS is allowed only immediately before a call.
    if (before_.opcode == vm::GAS && !calls(opcode)) count(frame.opcodes, std::uint8_t{vm::GAS});
    if (opcode != vm::GAS && !ignored_[opcode]) count(frame.opcodes, opcode);
    before_ = {opcode, {}};
    record_code_access(frame, next);
    record_slot_access(frame, next);
    if (opcode == vm::KECCAK256) keep_preimage(next);
    return grows(0, 0);
  }

 private:
  static constexpr std::size_t kAccessesSize = 200, kEntrySize = 80;  // as JSON

  template <class Key>
  void count(std::map<Key, std::uint64_t>& counts, const Key& key) {
    if (++counts[key] == 1) grows(kEntrySize, 0);
  }

  // [OP-041]: called contracts have code.
  void record_code_access(Accesses& frame, const vm::Instruction& next) {
    const std::size_t below_top = calls(next.opcode) ? 1 : 0;
    if ((!calls(next.opcode) && !reads_code(next.opcode)) || next.stack.size() <= below_top) return;
    before_.address = Address::of(BytesView(next.stack[next.stack.size() - 1 - below_top].to_be()).subspan(12));
    const auto [place, is_new] = frame.codes.try_emplace(before_.address);
    if (!is_new) return;
    const auto* account = journal_->peek_account(before_.address);
    place->second = {account != nullptr && account->code ? account->code->bytes.size() : 0, next.opcode};
    grows(kEntrySize, 0);
  }

  void record_slot_access(Accesses& frame, const vm::Instruction& next) {
    if (next.stack.empty()) return;
    const U256& slot = next.stack.back();
    switch (next.opcode) {
      case vm::SLOAD:
        if (frame.writes.contains(slot) || frame.reads.contains(slot)) return;
        frame.reads[slot] = journal_->peek_slot(next.contract, slot);
        grows(2 * kEntrySize, 0);
        return;
      case vm::SSTORE:
        return count(frame.writes, slot);
      case vm::TLOAD:
        return count(frame.transient_reads, slot);
      case vm::TSTORE:
        return count(frame.transient_writes, slot);
      default:
        return;
    }
  }

  // Says which slots of a mapping belong to an account.
  void keep_preimage(const vm::Instruction& next) {
    if (next.stack.size() < 2) return;
    const U256 &offset = next.stack.back(), &size = next.stack[next.stack.size() - 2];
    auto preimage = memory_slice(next.memory, offset, size);
    if (!preimage) return;  // out of gas
    const std::size_t bytes = preimage->size();
    if (preimages_.insert(std::move(*preimage)).second) grows(10, bytes);
  }

  void write(const CallFrame& top) override {
    if (accesses_.empty()) accesses_.emplace_back();  // refused before its first frame
    write(top, false);
  }

  // The call depth limit bounds this recursion.
  void write(const CallFrame& call, bool undone) {
    undone |= !call.error.empty();
    JsonWriter& json = out_.json;
    json.begin_object();
    write_frame(call);
    if (!undone && !call.logs.empty()) write_logs(call);
    write(accesses_[place_of(call)]);
    const bool is_top = place_of(call) == 0;
    json.key("outOfGas").boolean(!is_top && call.reason == vm::Reason::out_of_gas);  // Root: false, as in geth.
    if (is_top && !preimages_.empty()) {
      json.key("keccak").begin_array();
      for (const Bytes& preimage : preimages_) json.hex(preimage);
      json.end_array();
    }
    if (!call.calls.empty()) {
      json.key("calls").begin_array();
      for (const std::size_t inner : call.calls) write(frame(inner), undone);
      json.end_array();
    }
    json.end_object();
  }

  void write(const Accesses& frame) {
    JsonWriter& json = out_.json;
    json.key("accessedSlots").begin_object().key("reads").begin_object();
    for (const auto& [slot, value] : frame.reads) json.key(name_of(slot)).begin_array().hex(value.to_be()).end_array();
    json.end_object();
    write("writes", frame.writes);
    write("transientReads", frame.transient_reads);
    write("transientWrites", frame.transient_writes);
    json.end_object().key("extCodeAccessInfo").begin_array();
    for (const Address& address : frame.code_reads) json.hex(address);
    json.end_array().key("usedOpcodes").begin_object();
    for (const auto& [opcode, times] : frame.opcodes) json.key(fmt::format("{:#x}", opcode)).number(times);
    json.end_object().key("contractSize").begin_object();
    for (const auto& [address, code] : frame.codes) {
      json.key(to_hex0x(address)).begin_object().key("contractSize").number(std::uint64_t{code.size});
      json.key("opcode").number(std::uint64_t{code.opcode}).end_object();
    }
    json.end_object();
  }

  static std::string name_of(const U256& slot) { return to_hex0x(slot.to_be()); }

  void write(std::string_view name, const std::map<U256, std::uint64_t>& counts) {
    out_.json.key(name).begin_object();
    for (const auto& [slot, times] : counts) out_.json.key(name_of(slot)).number(times);
    out_.json.end_object();
  }

  const std::bitset<256> ignored_;
  std::vector<Accesses> accesses_;  // of each frame
  std::set<Bytes> preimages_;       // of all
  LastInstruction before_;
  bool has_failed_ = false;  // Whether the instruction in `before_` failed.
};

}  // namespace

std::unique_ptr<vm::Tracer> trace_validation(const port::TraceOptions& options, const TraceOutput& out) {
  return std::make_unique<Validation>(options, out);
}

}  // namespace hanse::tracing
