// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/trace.hpp"

#include "computing/executor/begin_block.hpp"
#include "computing/tracing/access_list.hpp"

namespace hanse::executor {

Rerun::Rerun(const BlockContext& context, const state::StateReader& parent)
    : config_(*context.config), workspace_(context, parent) {
  begin_block(context, workspace_.journal);
}

Result<Receipt> Rerun::run(const Transaction& tx, vm::Tracer* tracer) {
  if (vm::Tracer* first = tracer ? tracer->rehearsal() : nullptr) {
    workspace_.journal.begin_transaction();
    TRY(run_told(workspace_, config_, tx, first));
    workspace_.journal.end_transaction(false);
  }
  workspace_.journal.begin_transaction();
  auto receipt = run_told(workspace_, config_, tx, tracer);
  if (!receipt) return receipt;
  workspace_.journal.end_transaction(true);
  ++transaction_count_;
  log_count_ += receipt->logs.size();
  return receipt;
}

namespace {

Result<std::string> run_transaction(const TraceJob& job, const state::StateReader& state,
                                    tracing::TraceBudget& budget) {
  const std::size_t index = *job.index;
  if (index >= job.ran.size())
    return fail(Code::not_found, "transaction index out of range: the block has {} transaction(s)", job.ran.size());
  JsonWriter json;
  tracing::RunPlace place{
      .block = job.block, .transaction = job.ran[index].hash, .number = job.context.head.number, .index = index};
  const auto tracer = tracing::make_tracer(job.options, {json, budget, place});
  std::optional<Rerun> own;
  Rerun& rerun = job.resumed != nullptr ? *job.resumed : own.emplace(job.context, state);
  for (std::size_t i = rerun.transaction_count(); i <= index && budget.allows_time(); ++i) {
    place.logs_before = rerun.log_count();
    const auto receipt = rerun.run(job.ran[i], i == index ? tracer.get() : nullptr);
    if (!receipt && !budget.spent()) return pass(receipt);
  }
  rerun.forget_tracer();
  return json.take();
}

Result<std::string> run_traced_block(const TraceJob& job, const state::StateReader& state,
                                     tracing::TraceBudget& budget) {
  JsonWriter json;
  tracing::RunPlace place{.block = job.block, .number = job.context.head.number};
  const auto tracer = tracing::make_tracer(job.options, {json, budget, place});
  Rerun rerun(job.context, state);
  json.begin_array();
  for (std::size_t i = 0; i < job.ran.size() && budget.allows_time() && !budget.spent(); ++i) {
    place.transaction = job.ran[i].hash;
    place.index = i;
    json.begin_object().key("txHash").hex(job.ran[i].hash).key("result");
    const auto receipt = rerun.run(job.ran[i], tracer.get());
    if (!receipt && !budget.spent()) return pass(receipt);
    if (receipt) place.logs_before += receipt->logs.size();
    json.end_object();
  }
  return json.end_array().take();
}

Result<std::string> run_traced_call(const TraceJob& job, const state::StateReader& state,
                                    tracing::TraceBudget& budget) {
  JsonWriter json;
  const tracing::RunPlace nowhere;
  const auto tracer = tracing::make_tracer(job.options, {json, budget, nowhere});
  const auto result = TRY(call(job.context, *job.call, state, tracer.get()));
  if (result.is_rejected) return fail(Code::execution_failed, "tracing failed: {}", result.message);
  return json.take();
}

}  // namespace

// A run that was stopped says so in its own words.
Result<std::string> run(const TraceJob& job, const state::StateReader& state, tracing::TraceBudget& budget) {
  auto json = job.call != nullptr ? run_traced_call(job, state, budget)
              : job.index         ? run_transaction(job, state, budget)
                                  : run_traced_block(job, state, budget);
  if (const auto& spent = budget.spent()) return std::unexpected(*spent);
  return json;
}

// A call may go other ways when it costs less: until it touches nothing new.
Result<AccessListResult> create_access_list(const BlockContext& context, CallRequest request,
                                            const state::StateReader& state, tracing::TraceBudget& budget) {
  tracing::AccessListTracer tracer(budget);
  tracer.add(request.access_list);
  for (;;) {
    const std::size_t known = tracer.count();
    request.access_list = tracer.list();
    auto result = call(context, request, state, &tracer);
    if (budget.spent()) return std::unexpected(*budget.spent());
    if (!result) return pass(result);
    if (result->is_rejected) return fail(Code::execution_failed, "failed to apply transaction: {}", result->message);
    if (tracer.count() == known)
      return AccessListResult{std::move(request.access_list), result->gas_used, tracer.error()};
  }
}

}  // namespace hanse::executor
