// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "tests/conformance/ethereum/state/trace_lines.hpp"

#include <ostream>

#include "computing/tracing/names.hpp"

namespace hanse::official {

bool TraceLines::enter(std::uint8_t, const vm::Callee&) { return true; }

void TraceLines::leave(const vm::FrameEnd& end) { output_ = to_bytes(end.output); }

bool TraceLines::instruction(const vm::Instruction& next) {
  opcode_ = next.opcode;
  line_.begin_object().key("pc").number(next.pc).key("op").number(std::uint64_t{next.opcode});
  line_.key("gas").quantity(next.gas).key("memSize").number(next.memory.size()).key("stack").begin_array();
  for (const U256& word : next.stack) line_.quantity(word);
  line_.end_array().key("depth").number(std::uint64_t{next.depth} + 1).key("refund").number(next.refund);
  line_.key("opName").text(tracing::opcode_name(next.opcode));
  return true;
}

void TraceLines::instruction_ran(std::uint64_t gas_cost, vm::Reason reason) {
  line_.key("gasCost").quantity(gas_cost);
  if (reason != vm::Reason::none)
    line_.key("error").text(tracing::failure_name(opcode_, {.ending = vm::Ending::halted, .reason = reason}));
  out_ << line_.end_object().take() << '\n';
}

void TraceLines::end(std::uint64_t gas_used, std::string_view error) {
  JsonWriter json;
  json.begin_object().key("output").hex(output_).key("gasUsed").quantity(gas_used);
  if (!error.empty()) json.key("error").text(error);
  out_ << json.end_object().take() << '\n';
}

}  // namespace hanse::official
