// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The frames of a run, kept until it has ended, for the tracers that show them: callTracer, flatCallTracer and
// erc7562Tracer.
#pragma once

#include "computing/tracing/tracers.hpp"

namespace hanse::tracing {

struct CallLog {
  LogEntry entry;
  std::uint64_t index = 0;  // in the block
  std::size_t calls_before = 0;
};

struct CallFrame {
  std::uint8_t opcode = 0;
  Address from;
  std::optional<Address> to;  // none: a creation that failed
  U256 value;
  std::uint64_t gas = 0, gas_used = 0;
  Bytes input, output;
  std::string error;
  vm::Reason reason = vm::Reason::none;
  std::vector<CallLog> logs;
  std::vector<std::size_t> calls;  // The indices of the child frames.
};

class CallTree : public vm::Tracer {
 public:
  struct Kept {
    bool logs = false, only_top_call = false;
  };
  CallTree(Kept kept, const TraceOutput& out) : out_(out), kept_(kept) {}

  void begin(const vm::Message& message, const vm::BlockInfo& block, state::Journal& journal) override;
  bool enter(std::uint8_t opcode, const vm::Callee& frame) override;
  void leave(const vm::FrameEnd& end) override;
  void log(const LogEntry& entry) override;
  void end(std::uint64_t gas_used, std::string_view error) override;

 protected:
  // Called once per run with the root frame.
  virtual void write(const CallFrame& top) = 0;

  // Accounts for `size` bytes of JSON and `bytes` bytes of data in the output. Returns false if it becomes too large.
  bool grows(std::size_t size, std::size_t bytes);
  const CallFrame& frame(std::size_t place) const { return frames_[place]; }
  std::size_t place_of(const CallFrame& frame) const { return static_cast<std::size_t>(&frame - frames_.data()); }
  std::size_t running() const { return running_.back(); }  // Returns the index of the innermost recorded frame.

  // Writes a frame's own fields, except its logs, into an open JSON object.
  void write_frame(const CallFrame& frame);
  void write_logs(const CallFrame& frame);

  const TraceOutput out_;
  state::Journal* journal_ = nullptr;

 private:
  const Kept kept_;
  CallFrame refused_;                 // stands for a transaction that is refused before its first frame
  std::vector<CallFrame> frames_;     // in the order in which they began
  std::vector<std::size_t> running_;  // the innermost last
  std::size_t depth_ = 0;             // also of those that are not kept
  std::size_t size_ = 0;              // The size of the frames as JSON.
};

}  // namespace hanse::tracing
