// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The protocol between the node and a tracing process. The node sends the job and responds to the process's read
// requests until the result arrives. Both run the same binary, so the format need not be stable.
#pragma once

#include "codec/tars.hpp"
#include "computing/executor/calls/trace.hpp"

namespace hanse::trace_process {

struct Job {  // executor::TraceJob, and what it points to
  GroupConfig config;
  ProposalHead head;
  Hash parent_header;
  bool is_over = false;
  std::optional<Hash> prevrandao;
  port::TraceOptions options;
  Hash block;
  std::vector<EncodedTransaction> ran;  // with their senders
  std::optional<std::uint64_t> index;
  std::optional<executor::CallRequest> call;
  static void fields(auto& self, auto&& field) {
    field(1, self.config), field(2, self.head), field(3, self.parent_header), field(4, self.is_over);
    field(5, self.prevrandao), field(6, self.options), field(7, self.block), field(8, self.ran), field(9, self.index);
    field(10, self.call);
  }
};
Job message_of(const executor::TraceJob& job);

struct ReadRows {  // answered with Rows
  std::vector<Bytes> keys;
  static void fields(auto& self, auto&& field) { field(1, self.keys); }
};
struct ReadBlockHash {  // answered with a Hash
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.number); }
};
struct Traced {
  std::string_view json;  // borrowed
  static void fields(auto& self, auto&& field) { field(1, self.json); }
};
struct Failed {
  std::int32_t code = 0;
  std::string text;
  static void fields(auto& self, auto&& field) { field(1, self.code), field(2, self.text); }
};
using FromProcess = std::variant<ReadRows, ReadBlockHash, Traced, Failed>;

struct Row {
  std::optional<Bytes> value;
  static void fields(auto& self, auto&& field) { field(1, self.value); }
};
using Rows = std::vector<Row>;

// Returns the response to a request, or nothing if the message was the result. Fails if the state cannot be read.
Result<std::optional<Bytes>> answer_to(const FromProcess& question, const executor::BlockContext& context,
                                       const state::StateReader& state);

}  // namespace hanse::trace_process
