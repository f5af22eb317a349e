// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a tracer that records nothing. It requests instructions, so the run bypasses the bridge's fast path and
// revm executes every instruction.
#pragma once

#include "computing/vm/tracer.hpp"

namespace hanse::vm {

class NullTracer final : public Tracer {
 public:
  bool wants_instructions() const override { return true; }
  void begin(const Message&, const BlockInfo&, state::Journal&) override {}
  bool enter(std::uint8_t, const Callee&) override { return true; }
  void end(std::uint64_t, std::string_view) override {}
};

}  // namespace hanse::vm
