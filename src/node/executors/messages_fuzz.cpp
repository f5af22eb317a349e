// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "node/executors/check_result.hpp"
#include "node/executors/served_state.hpp"
#include "storage/commitment/state_trie.hpp"
#include "storage/ledger/run_rows.hpp"

namespace hanse::node::executors {
namespace {

// A result that passes the checks goes all the way into the ledger's rows.
void take_part_result(BytesView encoded) {
  executor::Chain chain;
  Transaction first = chain.web3({}, Address{}, 0), second = chain.native({}, Address{});
  first.encoded = second.encoded = Bytes(64, 0xc0);
  const Transaction* const transactions[] = {&first, &second};
  auto result = checked_part_result(chain.config, transactions, {.indices = {0, 1}, .is_whole = true}, encoded);
  if (!result || changes_config(result->diff)) return;
  const state::ReadWriteSet* const sets[] = {&result->read_write_set, &result->read_write_set};
  CHECK(state::find_conflicts(sets).accounts.size() < 2);
  executor::BlockContext context = chain.context();
  context.commit = [](const state::StateDiff& diff) { return commitment::commit({Suite::standard}, diff); };
  const auto block = executor::join_parts(context, transactions, {std::move(*result)});
  CHECK(block && !block->run.empty() && !block->next_config);
  ledger::rows_of({1, Suite::standard, transactions, block->run, block->receipts, *block->diff});
}

void answer_rows(const GetRows& request) {
  const state::MapState state;
  const auto rows = ServedState({}, state, {}).rows(request.keys);
  CHECK(!rows || rows->size() == request.keys.size());
  CHECK(!rows || std::ranges::all_of(request.keys, [](const Bytes& key) { return key[0] < 0x80; }));
}

template <class Message>
void read_message(BytesView encoded) {
  const auto message = tars::decode<Message>(encoded);
  if (!message) return;
  const Bytes again = tars::encode(*message);
  const auto same = tars::decode<Message>(again);
  CHECK(same ? tars::encode(*same) == again : same.error().code == Code::too_large);
}

}  // namespace

// The same bytes as each message between a node and an executor.
FUZZ_TARGET(executor_messages, .per_byte = 512, .fixed = 1u << 20) {
  take_part_result(input);
  if (const auto request = tars::decode<GetRows>(input)) answer_rows(*request);
  if (const auto trace = checked_query_result(Query::Kind::trace, input)) CHECK(trace->status == 0);
  read_message<Done>(input);
  read_message<Ready>(input);
  read_message<GetDiffs>(input);
  read_message<RunPart>(input);
  read_message<RunQuery>(input);
  read_message<RecoverSigners>(input);
}

}  // namespace hanse::node::executors
