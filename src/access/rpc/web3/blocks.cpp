// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/whole_block.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::size_t kBlockBytesExpected = 2'048, kTransactionBytesExpected = 1'024, kReceiptBytesExpected = 1'400;

// (BLOCK) → what `write` makes of it, null if there is none.
void count_in_block(const Group& group, Params& params, Reply reply, std::uint64_t (*count)(const port::BlockView&)) {
  const port::BlockRef block = params.block_ref(0, "block");
  const bool pending = params.is_pending(0);
  if (!params.ok()) return reply(params.refusal());
  if (pending)
    return with_pending_block(group.node, params, std::move(reply), [count](const WholeBlock& whole) {
      return JsonWriter().quantity(count(whole.block)).take();
    });
  group.node->send(port::GetBlock{block, false},
                   [count, reply = std::move(reply)](Result<port::BlockView> view) mutable {
                     if (view) reply(JsonWriter().quantity(count(*view)).take());
                     else reply(null_or_error(view.error()));
                   });
}

std::vector<Bytes> uncles_of(const port::BlockView& block) {
  auto old = imported_block_of(block.header);
  return old ? std::move(old->uncles) : std::vector<Bytes>();
}

std::string raw_header_json(const WholeBlock& whole) { return JsonWriter().hex(raw_header(whole)).take(); }

std::string raw_block_json(const WholeBlock& whole) { return JsonWriter().hex(raw_block(whole)).take(); }

std::string raw_receipts_json(const WholeBlock& whole) {
  JsonWriter json;
  json.begin_array();
  for (std::size_t i = 0; i < std::min(whole.receipts.size(), whole.block.transactions.size()); ++i) {
    const Receipt& receipt = whole.receipts[i];
    Bytes leaf;
    append_receipt_leaf(leaf, whole.block.transactions[i], receipt, bloom_of({&receipt, 1}));
    json.hex(leaf);
  }
  return json.end_array().take();
}

void get_raw(const Group& group, Params& params, Reply reply, bool with_transactions,
             std::string (*write)(const WholeBlock&)) {
  const port::BlockRef block = params.block_ref(0, "block");
  if (params.is_pending(0)) params.refuse("the pending block has no binary encoding", kServerError);
  if (params.ok()) with_whole_block(group.node, block, with_transactions, std::move(reply), write);
  else reply(params.refusal());
}

}  // namespace

void get_block(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  const bool full = params.boolean_or(1, "full transactions", false), pending = params.is_pending(0);
  if (!params.ok()) return reply(params.refusal());
  const auto write = [full](const WholeBlock& whole) {
    JsonWriter json(kBlockBytesExpected + whole.block.transaction_hashes.size() * (full ? kTransactionBytesExpected : 70));
    write_block(json, whole, full);
    return json.take();
  };
  if (pending) return with_pending_block(group.node, params, std::move(reply), write);
  with_whole_block(group.node, block, full, std::move(reply), write);
}

void get_header(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  if (!params.ok()) return reply(params.refusal());
  const auto write = [](const WholeBlock& whole) {
    JsonWriter json(kBlockBytesExpected);
    write_head(json, whole);
    return json.take();
  };
  if (params.is_pending(0)) with_pending_block(group.node, params, std::move(reply), write);
  else with_whole_block(group.node, block, false, std::move(reply), write);
}

void get_block_receipts(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  const bool pending = params.is_pending(0);
  if (!params.ok()) return reply(params.refusal());
  if (pending) return reply(refuse(kServerError, "pending receipts is not available: the block has not been executed"));
  with_whole_block(group.node, block, true, std::move(reply), [](const WholeBlock& whole) {
    JsonWriter json(whole.receipts.size() * kReceiptBytesExpected);
    const Place first = place_of(whole.block);
    json.begin_array();
    for (std::size_t i = 0; i < std::min(whole.receipts.size(), whole.block.transactions.size()); ++i) {
      const Receipt& receipt = whole.receipts[i];
      write_receipt(json, whole.block.transactions[i], receipt, first.of(receipt));
    }
    return json.end_array().take();
  });
}

void get_block_transaction_count(const Group& group, Params& params, Reply reply) {
  count_in_block(group, params, std::move(reply),
                 [](const port::BlockView& block) { return std::uint64_t{block.transaction_hashes.size()}; });
}

void get_uncle_count(const Group& group, Params& params, Reply reply) {
  count_in_block(group, params, std::move(reply),
                 [](const port::BlockView& block) { return std::uint64_t{uncles_of(block).size()}; });
}

void get_uncle(const Group& group, Params& params, Reply reply) {
  const port::BlockRef block = params.block_ref(0, "block");
  const std::uint64_t index = params.quantity(1, "index");
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const auto write = [index](const Result<port::BlockView>& view) -> Outcome {
    if (!view) return null_or_error(view.error());
    const std::vector<Bytes> uncles = uncles_of(*view);
    if (index >= uncles.size()) return "null";
    const auto json = uncle_json(uncles[index]);
    if (!json) return std::unexpected(node_error(json.error()));
    return *json;
  };
  group.node->send(port::GetBlock{block}, [write, reply = std::move(reply)](
                                              const Result<port::BlockView>& view) mutable { reply(write(view)); });
}

// Headers, blocks and receipts in Ethereum's binary encodings.
void get_raw_header(const Group& group, Params& params, Reply reply) {
  get_raw(group, params, std::move(reply), false, raw_header_json);
}

void get_raw_block(const Group& group, Params& params, Reply reply) {
  get_raw(group, params, std::move(reply), true, raw_block_json);
}

void get_raw_receipts(const Group& group, Params& params, Reply reply) {
  get_raw(group, params, std::move(reply), true, raw_receipts_json);
}

}  // namespace hanse::rpc::web3
