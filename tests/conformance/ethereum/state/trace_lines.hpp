// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A run as EIP-3155 has it: a line of JSON for each instruction, and one for the end.
#pragma once

#include <iosfwd>

#include "codec/json_writer.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::official {

class TraceLines final : public vm::Tracer {
 public:
  explicit TraceLines(std::ostream& out) : out_(out) {}

  bool wants_instructions() const override { return true; }
  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal&) override {}
  bool enter(std::uint8_t opcode, const vm::Callee& frame) override;
  void leave(const vm::FrameEnd& end) override;
  bool instruction(const vm::Instruction& next) override;
  void instruction_ran(std::uint64_t gas_cost, vm::Reason reason) override;
  void end(std::uint64_t gas_used, std::string_view error) override;

 private:
  std::ostream& out_;
  JsonWriter line_;  // of the instruction that runs
  Bytes output_;
  std::uint8_t opcode_ = 0;
};

}  // namespace hanse::official
