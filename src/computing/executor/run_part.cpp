// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/run_part.hpp"

#include <algorithm>

#include "codec/tars.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/parallel_proofs.hpp"
#include "computing/executor/prefetch.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/executor/slot_prefetch.hpp"

namespace hanse::executor {

void read_ahead(state::Journal& journal, std::span<const Transaction* const> transactions) {
  std::vector<Address> named;
  named.reserve(2 * transactions.size());
  for (const Transaction* transaction : transactions) {
    named.push_back(transaction->sender);
    if (transaction->to) named.push_back(*transaction->to);
  }
  journal.read_ahead(named);
}

Result<PartResult> run_part(const BlockContext& context, std::span<const Transaction* const> transactions,
                            const state::StateReader& parent, const Part& part, SharedBudget* shared,
                            const std::atomic<bool>* superseded) {
  std::vector<const Transaction*> own;
  own.reserve(part.indices.size());
  for (const std::uint32_t index : part.indices) own.push_back(transactions[index]);
  SlotPrefetch slots(context.config->suite, parent, own);
  Workspace workspace(context, slots);
  state::Journal& journal = workspace.journal;
  if (part.begins_block) begin_block(context, journal);
  read_ahead(journal, own);

  PartResult result{.indices = part.indices};
  result.receipts.reserve(own.size());
  BlockBudget budget(*context.config);
  for (const std::uint32_t index : part.indices) {
    if ((shared != nullptr && shared->is_exceeded()) || (superseded != nullptr && *superseded)) break;
    if (!prepare_proofs(*transactions[index], result.receipts)) break;
    prefetch_after(own, result.receipts.size());
    journal.begin_transaction();
    auto receipt = TRY(run_transaction(workspace, *context.config, *transactions[index]));
    const bool fits = budget.admits(index, receipt);
    const bool is_dropped = part.is_whole ? !fits : part.drops_last && index == part.indices.back();
    journal.end_transaction(!is_dropped);
    if (is_dropped) break;
    slots.after_transaction(result.receipts.size());
    if (shared != nullptr) shared->charge(receipt);
    result.receipts.push_back(std::move(receipt));
    if (!fits) break;  // its receipt stays, to show where the block ends
  }
  result.indices.resize(result.receipts.size());
  result.diff = TRY(journal.diff());
  result.read_write_set = journal.read_write_set(read_be<std::uint64_t>(context.proposal.bytes.data()));
  return result;
}

Result<PartResult> decode_part_result(const Part& part, BytesView encoded) {
  auto result = tars::decode<PartResult>(encoded);
  if (!result) return result;
  const bool is_prefix = std::ranges::mismatch(result->indices, part.indices).in1 == result->indices.end();
  if (!is_prefix || result->receipts.size() != result->indices.size())
    return fail(Code::bad_encoding, "the partition's receipts do not match its transactions");
  if (!result->diff.is_well_formed()) return fail(Code::bad_encoding, "the partition's state changes are malformed");
  return result;
}

}  // namespace hanse::executor
