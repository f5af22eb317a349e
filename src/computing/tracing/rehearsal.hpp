// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records each instruction's cost and failure in a preliminary run. geth's tracers receive both before an instruction
// executes, but our VM knows them only afterwards.
#pragma once

#include <string>
#include <vector>

#include "computing/tracing/trace_budget.hpp"
#include "computing/vm/tracer.hpp"

namespace hanse::tracing {

class Rehearsal final : public vm::Tracer {
 public:
  struct Failure {
    std::size_t place = 0;  // of the instruction in the run
    std::string error;
    bool before_it_runs = false;
  };

  explicit Rehearsal(TraceBudget& budget) : budget_(budget) {}

  bool wants_instructions() const override { return true; }
  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override;
  bool enter(std::uint8_t opcode, const vm::Callee& frame) override;
  void leave(const vm::FrameEnd& end) override;
  bool instruction(const vm::Instruction& next) override;
  void instruction_ran(std::uint64_t gas_cost, vm::Reason reason) override;
  void end(std::uint64_t, std::string_view) override {}

  std::uint64_t cost(std::size_t place) const { return place < costs_.size() ? costs_[place] : 0; }
  // Returns the instruction's failure, or null. Calls must follow execution order.
  const Failure* failure(std::size_t place);

 private:
  TraceBudget& budget_;
  std::vector<std::uint64_t> costs_;
  std::vector<Failure> failures_;  // in the order of the run
  std::size_t next_failure_ = 0;
  std::uint8_t opcode_ = 0;
  bool is_failing_ = false;  // the last instruction; its frame will tell why
};

}  // namespace hanse::tracing
