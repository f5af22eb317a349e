// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/trace_process/messages.hpp"

namespace hanse::trace_process {
namespace {

Result<Bytes> rows_of(const ReadRows& question, const state::StateReader& state) {
  auto found = TRY(state.get_all(question.keys));
  Rows rows;
  for (auto& value : found) rows.push_back({std::move(value)});
  return tars::encode(rows);
}

}  // namespace

Job message_of(const executor::TraceJob& job) {
  const executor::BlockContext& context = job.context;
  Job message{.config = *context.config,
              .head = context.head,
              .parent_header = context.parent_header,
              .is_over = context.is_over,
              .prevrandao = context.prevrandao,
              .options = job.options,
              .block = job.block,
              .ran = {},
              .index = job.index,
              .call = {}};
  const std::size_t count = job.index ? std::min(*job.index + 1, job.ran.size()) : job.ran.size();
  for (const Transaction& tx : job.ran.first(count)) message.ran.push_back({tx.kind, tx.encoded, tx.sender});
  if (job.call != nullptr) message.call = *job.call;
  return message;
}

Result<std::optional<Bytes>> answer_to(const FromProcess& question, const executor::BlockContext& context,
                                       const state::StateReader& state) {
  if (const auto* rows = std::get_if<ReadRows>(&question)) return rows_of(*rows, state);
  if (const auto* block = std::get_if<ReadBlockHash>(&question))
    return tars::encode(context.block_hash ? context.block_hash(block->number) : Hash{});
  return std::nullopt;
}

}  // namespace hanse::trace_process
