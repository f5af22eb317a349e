// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/run_rows.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "codec/tars.hpp"
#include "storage/ledger/log_filter.hpp"
#include "storage/ledger/rows.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::ledger {
namespace {

void add_receipts(kv::WriteBatch& batch, const BlockRun& block) {
  Bytes row, one;
  for (std::uint32_t first = 0; first < block.receipts.size(); first += kTogether) {
    row.clear();
    for (const Receipt& receipt :
         block.receipts.subspan(first, std::min<std::size_t>(kTogether, block.receipts.size() - first))) {
      one.clear();
      tars::encode_to(one, receipt);
      append_sized(row, one);
    }
    batch.put(receipt_key(block.number, first), row);
  }
}

void add_transactions(kv::WriteBatch& batch, const BlockRun& block) {
  Bytes nonce_keys, hashes, place_row;
  for (std::uint32_t index = 0; index < block.run.size(); ++index) {
    const std::uint32_t place = block.run[index];
    const Transaction& tx = *block.transactions[place];
    const bool is_native = tx.kind == TransactionKind::native;
    place_row.clear();
    tars::encode_to(place_row, Place{block.number, index, place});
    batch.put(place_key(tx.hash), place_row);
    if (!is_native && block.receipts[index].gas_used == 0) batch.put(refused_key(tx.hash), {});  // its nonce is unused
    append(hashes, tx.hash);
    if (is_native) append(nonce_keys, nonce_key_of(block.suite, tx.nonce_text));
    if (tx.has_identity_v2) append(nonce_keys, tx.hash);
  }
  if (nonce_keys.empty()) return;
  batch.put(key_of(Tag::nonce_keys, block.number), nonce_keys);
  batch.put(key_of(Tag::native_hashes, block.number), hashes);
}

}  // namespace

void add_state(kv::WriteBatch& batch, const state::StateDiff& diff) {
  for (const auto& [key, value] : diff) {
    CHECK(!key.empty() && key[0] < kFirstLedgerTag);
    if (value) batch.put(key, *value);
    else batch.erase(key);
  }
}

RunRows rows_of(const BlockRun& block) {
  CHECK(block.receipts.size() == block.run.size() && block.run.size() <= block.transactions.size());
  RunRows out;
  add_receipts(out.rows, block);
  add_transactions(out.rows, block);
  if (const Bytes filter = make_log_filter(block.receipts); !filter.empty())
    out.rows.put(key_of(Tag::log_filter, block.number), filter);
  add_state(out.rows, block.diff);
  add_history(out.history, block.diff, block.number);
  out.failed_count = static_cast<std::uint64_t>(
      std::ranges::count_if(block.receipts, [](const Receipt& one) { return one.status != 0; }));
  return out;
}

}  // namespace hanse::ledger
