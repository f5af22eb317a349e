// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/transaction_traces.hpp"

#include <thread>

#include "node/queries/node_service.hpp"
#include "node/queries/traces.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::node {
namespace {

constexpr std::size_t kRunsPerThreadMax = 2;
constexpr std::chrono::seconds kRunIdleMax{5};

}  // namespace

struct TransactionTraces::Run {
  Hash header;
  Hash web3_hash;
  std::vector<Transaction> transactions;
  std::unique_ptr<StatePoint> before;
  executor::Rerun rerun{before->context(), before->state()};
  std::thread::id thread = std::this_thread::get_id();  // The run uses this thread's code cache.
  std::chrono::steady_clock::time_point used_at = {};
};

TransactionTraces::TransactionTraces() = default;
TransactionTraces::~TransactionTraces() = default;

Result<std::unique_ptr<TransactionTraces::Run>> TransactionTraces::take_or_start(const ViewPtr& view,
                                                                                 const ledger::Place& place) {
  const Hash hash = TRY(view->header_hash(place.number));
  {
    const std::lock_guard lock(mutex_);
    const auto found = std::ranges::find_if(runs_, [&](const auto& run) {
      return run->header == hash && run->thread == std::this_thread::get_id() &&
             run->rerun.transaction_count() <= place.index;
    });
    if (found != runs_.end()) {
      auto run = std::move(*found);
      runs_.erase(found);
      return run;
    }
  }
  const auto header = TRY(view->header(place.number));
  auto transactions = TRY(transactions_that_ran(*view, header.header));
  auto before = TRY(StatePoint::before(view, place.number));
  return std::make_unique<Run>(hash, web3_hash_of(header.header, hash), std::move(transactions), std::move(before));
}

Result<std::string> TransactionTraces::trace(const ViewPtr& view, const port::TraceTransaction& request) {
  const Error unknown{Code::not_found, "transaction not found"};
  const auto place = TRY(view->place_of(request.hash));
  if (!place) return unknown_hash(*view, unknown);
  auto run = TRY(take_or_start(view, *place));
  const std::vector<Transaction>& all = run->transactions;
  if (place->index >= all.size() || all[place->index].hash != request.hash) return std::unexpected(unknown);
  auto json = trace_without_script(
      *run->before, run->before->state(),
      {run->before->context(), request.options, run->web3_hash, all, place->index, nullptr, &run->rerun});
  if (!json || place->index + 1 == all.size()) return json;
  run->used_at = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  runs_.push_front(std::move(run));
  std::size_t own_count = 0;
  runs_.remove_if(
      [&](const auto& one) { return one->thread == std::this_thread::get_id() && ++own_count > kRunsPerThreadMax; });
  return json;
}

void TransactionTraces::expire() {
  const std::lock_guard lock(mutex_);
  runs_.remove_if([](const auto& run) { return std::chrono::steady_clock::now() - run->used_at > kRunIdleMax; });
}

}  // namespace hanse::node
