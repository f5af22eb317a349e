// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/tracing/tracers.hpp"

namespace hanse::tracing {
namespace {

// For measuring what a run costs that is only told of.
class Nothing final : public vm::Tracer {
 public:
  explicit Nothing(const TraceOutput& out) : out_(out) {}
  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal&) override {}
  bool enter(std::uint8_t, const vm::Callee&) override { return out_.allows(); }
  void end(std::uint64_t, std::string_view) override { out_.json.begin_object().end_object(); }

 private:
  const TraceOutput out_;
};

// Writes the data that the run returned or reverted with.
class ReturnData final : public vm::Tracer {
 public:
  explicit ReturnData(const TraceOutput& out) : out_(out) {}
  void begin(const vm::Message&, const vm::BlockInfo&, state::Journal&) override { output_.clear(); }
  bool enter(std::uint8_t, const vm::Callee&) override {
    ++depth_;
    return out_.allows();
  }
  void leave(const vm::FrameEnd& end) override {
    --depth_;
    if (depth_ == 0 && end.ending != vm::Ending::halted) output_ = to_bytes(end.output);
  }
  void end(std::uint64_t, std::string_view) override { out_.json.hex(output_); }

 private:
  const TraceOutput out_;
  std::size_t depth_ = 0;
  Bytes output_;
};

}  // namespace

std::unique_ptr<vm::Tracer> make_tracer(const port::TraceOptions& options, const TraceOutput& out) {
  switch (options.tracer) {
    using enum port::TracerKind;
    case instructions:
      return trace_instructions(options, out);
    case calls:
      return trace_calls(options, out);
    case flat_calls:
      return trace_flat_calls(options, out);
    case prestate:
    case state_diff:
      return trace_prestate(options, out);
    case selectors:
      return trace_selectors(out);
    case validation:
      return trace_validation(options, out);
    case several:
      return trace_by_several(options, out);
    case javascript:
      return trace_by_script(options, out);
    case output:
      return std::make_unique<ReturnData>(out);
    case vm_trace:
      return trace_vm(out);
    case nothing:
      break;
  }
  return std::make_unique<Nothing>(out);
}

}  // namespace hanse::tracing
