// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The messages between a node and an executor (docs/internals/wire/site.md). Only identical builds exchange them, so
// their format may change between builds.
#pragma once

#include "access/port/wire.hpp"
#include "computing/executor/run_part.hpp"
#include "computing/trace_process/messages.hpp"

namespace hanse::node::executors {

// Identifies a job. While the job exists, the node serves its state to the executors that run it.
using Token = std::uint64_t;

inline constexpr std::size_t kThreadsMax = 1'024;      // of one executor
inline constexpr std::size_t kRowsMax = 4'096;         // of one GetRows
inline constexpr std::size_t kRowBytesMax = 8u << 20;  // A reply ends with the row that exceeds this size.
inline constexpr std::size_t kSignersMax = 4'096;      // of one RecoverSigners

// Identifies the state after a block, decided or not. The header commits to the result, so the name is unambiguous.
struct StateName {
  Hash header;
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.number); }
};

// executor::BlockContext, and the state that a job reads.
struct JobContext {
  GroupConfig config;
  ProposalHead head;
  Hash proposal, parent_header;
  bool is_over = false;
  std::optional<Hash> prevrandao;
  StateName state;

  static JobContext of(const executor::BlockContext& context, const StateName& state) {
    return {*context.config,    context.head, context.proposal, context.parent_header, context.is_over,
            context.prevrandao, state};
  }
  static void fields(auto& self, auto&& field) {
    field(1, self.config), field(2, self.head), field(3, self.proposal), field(4, self.parent_header);
    field(5, self.is_over), field(6, self.prevrandao), field(7, self.state);
  }
};

// The reply to every job. An error reply means that the executor did not complete the job.
struct Done {
  Bytes result;               // Identical on all correct executors.
  std::uint32_t run_us = 0;   // The duration of the final run, excluding waits.
  std::uint32_t wait_us = 0;  // Time spent waiting for the node and in mispredicted runs.
  static void fields(auto& self, auto&& field) { field(1, self.result), field(2, self.run_us), field(3, self.wait_us); }
};

struct RunPart {  // the result is an executor::PartResult
  using Reply = Done;
  Token token = 0;
  JobContext context;
  executor::Part part;
  std::vector<Transaction> transactions;  // one for each of the part's indices
  std::uint64_t expected_gas = 0;
  static void fields(auto& self, auto&& field) {
    field(1, self.token), field(2, self.context), field(3, self.part), field(4, self.transactions);
    field(5, self.expected_gas);
  }
};

// A client's query: a call, a gas estimate, or a trace as in executor::TraceJob.
struct Query {
  enum class Kind : std::uint8_t { call, estimate, trace };
  Kind kind = Kind::call;
  std::optional<executor::CallRequest> call;
  std::vector<port::AccountOverride> overrides;
  port::TraceOptions options;
  Hash block;
  std::vector<Transaction> ran;
  std::optional<std::uint64_t> index;
  static void fields(auto& self, auto&& field) {
    field(1, self.kind), field(2, self.call), field(3, self.overrides), field(4, self.options), field(5, self.block);
    field(6, self.ran), field(7, self.index);
  }
};
struct QueryResult {
  std::int32_t status = 0;  // A call's status. For an estimate, 0 or the Code with which the call fails.
  Bytes output;
  std::uint64_t gas = 0;
  std::string text;  // why it fails, or the JSON of a trace
  bool operator==(const QueryResult&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.status), field(2, self.output), field(3, self.gas), field(4, self.text);
  }
};
struct RunQuery {  // the result is a QueryResult
  using Reply = Done;
  Token token = 0;
  JobContext context;
  Query query;
  static void fields(auto& self, auto&& field) { field(1, self.token), field(2, self.context), field(3, self.query); }
};

struct RecoverSigners {  // the result is an address for each; zero for a transaction that is not valid
  using Reply = Done;
  Suite suite = Suite::standard;
  std::vector<EncodedTransaction> transactions;
  static void fields(auto& self, auto&& field) { field(1, self.suite), field(2, self.transactions); }
};

struct Cancel {  // Abandons a job. The executor must still reply to it.
  Token token = 0;
  static void fields(auto& self, auto&& field) { field(1, self.token); }
};

using ToExecutor = port::Wire<port::PortId::to_executor, std::tuple<RunPart, RunQuery, RecoverSigners, Cancel>>;

struct Ready {  // an executor's first message
  std::uint32_t threads = 0;
  std::string machine;
  static void fields(auto& self, auto&& field) { field(1, self.threads), field(2, self.machine); }
};

struct GetRows {
  using Reply = trace_process::Rows;  // The values of a non-empty prefix of `keys`.
  Token token = 0;
  std::vector<Bytes> keys;
  static void fields(auto& self, auto&& field) { field(1, self.token), field(2, self.keys); }
};

struct GetBlockHash {
  using Reply = Hash;
  Token token = 0;
  BlockNumber number = 0;
  static void fields(auto& self, auto&& field) { field(1, self.token), field(2, self.number); }
};

struct BlockDiff {
  Hash header;
  state::StateDiff diff;
  static void fields(auto& self, auto&& field) { field(1, self.header), field(2, self.diff); }
};
struct GetDiffs {
  using Reply = std::vector<BlockDiff>;  // The diffs up to the job's state, oldest first; empty if unknown.
  Token token = 0;
  Hash from;  // The header hash of the state to start from.
  static void fields(auto& self, auto&& field) { field(1, self.token), field(2, self.from); }
};

using FromExecutor = port::Wire<port::PortId::from_executor, std::tuple<Ready, GetRows, GetBlockHash, GetDiffs>>;

}  // namespace hanse::node::executors
