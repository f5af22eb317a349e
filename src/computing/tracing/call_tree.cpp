// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/tracing/call_tree.hpp"

#include "codec/abi.hpp"
#include "computing/tracing/names.hpp"

namespace hanse::tracing {
namespace {

constexpr std::size_t kFrameSize = 400;  // its JSON without the bytes

}  // namespace

void CallTree::begin(const vm::Message& message, const vm::BlockInfo&, state::Journal& journal) {
  journal_ = &journal;
  frames_.clear();
  running_.clear();
  depth_ = size_ = 0;
  refused_ = {.opcode = message.to ? vm::CALL : vm::CREATE,
              .from = message.from,
              .to = message.to,
              .value = message.value,
              .gas = message.gas_limit,
              .input = to_bytes(message.input)};
}

bool CallTree::enter(std::uint8_t opcode, const vm::Callee& frame) {
  if (depth_++ > 0 && kept_.only_top_call) return out_.allows();
  if (!running_.empty()) frames_[running()].calls.push_back(frames_.size());
  running_.push_back(frames_.size());
  frames_.push_back({.opcode = opcode,
                     .from = frame.from,
                     .to = frame.to,
                     .value = frame.value,
                     .gas = frame.gas,
                     .input = to_bytes(frame.input)});
  return grows(kFrameSize, frame.input.size());
}

void CallTree::leave(const vm::FrameEnd& end) {
  if (--depth_ > 0 && kept_.only_top_call) return;
  CallFrame& frame = frames_[running()];
  running_.pop_back();
  frame.gas_used = end.gas_used;
  frame.error = failure_name(frame.opcode, end);
  frame.reason = end.reason;
  if (end.ending != vm::Ending::halted) frame.output = to_bytes(end.output);
  if (!frame.error.empty() && creates(frame.opcode)) frame.to.reset();
  grows(0, end.output.size());
}

void CallTree::log(const LogEntry& entry) {
  if (!kept_.logs || (kept_.only_top_call && depth_ > 1)) return;
  CallFrame& frame = frames_[running()];
  frame.logs.push_back({entry, out_.place.logs_before + journal_->logs().size(), frame.calls.size()});
  grows(kFrameSize, entry.data.size());
}

void CallTree::end(std::uint64_t gas_used, std::string_view error) {
  if (frames_.empty()) {
    frames_.push_back(refused_);
    frames_[0].error = error;
  }
  frames_[0].gas = refused_.gas;  // with what the transaction itself costs
  frames_[0].gas_used = gas_used;
  write(frames_[0]);
}

bool CallTree::grows(std::size_t size, std::size_t bytes) {
  size_ += size + 2 * bytes;
  return out_.allows(size_);
}

void CallTree::write_frame(const CallFrame& frame) {
  JsonWriter& json = out_.json;
  json.key("type").text(opcode_name(frame.opcode)).key("from").hex(frame.from);
  if (frame.to) json.key("to").hex(*frame.to);
  if (frame.opcode != vm::STATICCALL) json.key("value").quantity(frame.value);
  json.key("gas").quantity(frame.gas).key("gasUsed").quantity(frame.gas_used).key("input").hex(frame.input);
  if (!frame.output.empty()) json.key("output").hex(frame.output);
  if (frame.error.empty()) return;
  json.key("error").text(frame.error);
  if (const auto text = abi::error_text(frame.output)) json.key("revertReason").text(*text);
  else if (const auto panic = abi::panic_text(frame.output)) json.key("revertReason").text(*panic);
}

void CallTree::write_logs(const CallFrame& frame) {
  JsonWriter& json = out_.json;
  json.key("logs").begin_array();
  for (const auto& [entry, index, calls_before] : frame.logs) {
    json.begin_object().key("address").hex(entry.address).key("topics").begin_array();
    for (const Hash& topic : entry.topics) json.hex(topic);
    json.end_array().key("data").hex(entry.data).key("index").quantity(index);
    json.key("position").quantity(std::uint64_t{calls_before}).end_object();
  }
  json.end_array();
}

}  // namespace hanse::tracing
