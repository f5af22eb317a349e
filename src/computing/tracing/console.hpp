// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Captures the `console.log` of Hardhat and Foundry, which is a call to an address without code. The call is only
// observed, so tracing changes neither gas nor behaviour.
#pragma once

#include "computing/vm/tracer.hpp"

namespace hanse::tracing {

// Formats one such call. The first argument is a format string if it contains specifiers such as %s. Returns nothing if
// the input is truncated or matches no function of console.sol.
std::optional<std::string> console_text(BytesView input);

class ConsoleTracer final : public vm::Tracer {
 public:
  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal&) override {
    runs_.emplace_back();
    bytes_ = 0;
  }
  bool enter(std::uint8_t opcode, const vm::Callee& frame) override;
  void end(std::uint64_t, std::string_view) override {}

  // Returns each run's messages in order. Excessive output is truncated, and the last message says so.
  const std::vector<std::vector<std::string>>& runs() const { return runs_; }

 private:
  std::vector<std::vector<std::string>> runs_;
  std::size_t bytes_ = 0;  // of the last run
};

}  // namespace hanse::tracing
