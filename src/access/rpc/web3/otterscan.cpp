// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The calls of the block explorer Otterscan, API level 8 (its book, "ots namespace spec").
#include "access/rpc/call_list.hpp"
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/whole_block.hpp"
#include "protocol/ethereum/imported_block.hpp"

namespace hanse::rpc::web3 {
namespace {

constexpr std::uint64_t kPageSizeMax = 1'000;
constexpr std::size_t kSelectorSize = 4;

std::size_t page_size(Params& params) {
  const std::uint64_t size = params.quantity(2, "page size");
  if (size == 0 || size > kPageSizeMax) params.refuse(fmt::format("page size: expected 1 to {}", kPageSizeMax));
  return size;
}

template <class Request, class Write>
void ask_index(const Group& group, const Params& params, Request request, Reply reply, Write write) {
  if (!params.ok()) return reply(params.refusal());
  if (!group.index)
    return reply(
        refuse(kServerError, "the index is not available through an RPC service; use the node's own Web3 port"));
  group.index->send(std::move(request), answer_with(std::move(reply), node_error, std::move(write)));
}

void with_calls(const Group& group, Params& params, Reply reply, void (*write)(JsonWriter&, const TracedCall&)) {
  const port::TraceTransaction request{params.hash(0, "transaction hash"), {.tracer = port::TracerKind::calls}};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error, [write](const std::string& trace) -> Outcome {
                     const auto calls = list_calls(trace);
                     if (!calls) return std::unexpected(node_error(calls.error()));
                     JsonWriter json;
                     json.begin_array();
                     for (const TracedCall& call : *calls) write(json, call);
                     return json.end_array().take();
                   }));
}

void write_operation(JsonWriter& json, const TracedCall& call) {
  constexpr std::string_view kTypes[] = {"CALL", "SELFDESTRUCT", "CREATE", "CREATE2"};
  const auto* const type = std::ranges::find(kTypes, call.type);
  if (call.depth == 0 || call.is_undone || !call.to || type == std::end(kTypes)) return;
  if (call.type == "CALL" && call.value.is_zero()) return;
  json.begin_object().key("type").number(std::int64_t{type - std::begin(kTypes)}).key("from").hex(call.from);
  json.key("to").hex(*call.to).key("value").quantity(call.value).end_object();
}

void write_trace_entry(JsonWriter& json, const TracedCall& call) {
  json.begin_object().key("type").text(call.type).key("depth").number(std::uint64_t{call.depth});
  json.key("from").hex(call.from).key("to").hex(call.to.value_or(Address())).key("value");
  call.type == "STATICCALL" || call.type == "DELEGATECALL" ? json.null() : json.quantity(call.value);
  json.key("input").hex(call.input).key("output").hex(call.output).end_object();
}

std::string block_details(const WholeBlock& whole) {
  U256 fees;
  for (const Receipt& receipt : whole.receipts) {
    U256 fee = receipt.effective_gas_price;
    if (multiply_by(fee, receipt.gas_used)) static_cast<void>(add_to(fees, fee));
  }
  JsonWriter json;
  write_block_summary(json.begin_object().key("block").begin_object(), whole);
  json.end_object().key("issuance");
  if (is_imported(whole.block.header)) json.raw("{}");  // The old chain's rewards are unknown.
  else json.raw(R"({"blockReward":"0x0","uncleReward":"0x0","issuance":"0x0"})");
  return json.key("totalFees").quantity(fees).end_object().take();
}

std::string block_page(const WholeBlock& whole, std::uint64_t page, std::size_t size) {
  const std::size_t count = std::min(whole.block.transactions.size(), whole.receipts.size());
  const std::size_t end = count - std::min<std::size_t>(count, std::min<std::uint64_t>(page, count) * size),
                    begin = end - std::min(end, size);
  JsonWriter json, receipts;
  write_block_summary(json.begin_object().key("fullblock").begin_object(), whole);
  json.key("transactions").begin_array();
  receipts.begin_array();
  for (std::size_t i = begin; i < end; ++i) {
    Transaction tx = whole.block.transactions[i];
    tx.input.resize(std::min(tx.input.size(), kSelectorSize));
    const Place place = place_of(whole.block).of(whole.receipts[i]);
    write_transaction(json, tx, &whole.receipts[i], &place);
    write_dated_receipt(receipts, tx, whole.receipts[i], place, false);
  }
  return json.end_array().end_object().key("receipts").raw(receipts.end_array().take()).end_object().take();
}

std::string search_page(const port::SearchTransactions& request, const port::SearchTransactions::Reply& page) {
  JsonWriter json, receipts;
  json.begin_object().key("txs").begin_array();
  receipts.begin_array();
  for (const port::TransactionView& one : page.found) {
    const Place place = place_of(*one.receipt, one);
    write_transaction(json, one.transaction, &*one.receipt, &place);
    write_dated_receipt(receipts, one.transaction, *one.receipt, place, true);
  }
  const bool began_at_an_end = request.block == 0, reached_an_end = !page.has_more;
  json.end_array().key("receipts").raw(receipts.end_array().take());
  json.key("firstPage").boolean(request.is_after ? reached_an_end : began_at_an_end);
  return json.key("lastPage").boolean(request.is_after ? began_at_an_end : reached_an_end).end_object().take();
}

void search(const Group& group, Params& params, Reply reply, bool is_after) {
  constexpr std::uint64_t kBlockMax = std::numeric_limits<BlockNumber>::max();
  const port::SearchTransactions request{params.address(0, "address"),
                                         static_cast<BlockNumber>(std::min(params.quantity(1, "block"), kBlockMax)),
                                         is_after, page_size(params)};
  ask_index(group, params, request, std::move(reply), std::bind_front(search_page, request));
}

void with_block(const Group& group, Params& params, bool with_transactions, Reply reply,
                std::move_only_function<std::string(const WholeBlock&)> write) {
  const port::BlockRef block = params.block_ref(0, "block");
  if (!params.ok()) return reply(params.refusal());
  with_whole_block(group.node, block, with_transactions, std::move(reply), std::move(write));
}

}  // namespace

void ots_api_level(const Group&, Params&, Reply reply) { reply("8"); }

void ots_header(const Group& group, Params& params, Reply reply) {
  with_block(group, params, false, std::move(reply), [](const WholeBlock& whole) {
    JsonWriter json;
    write_head(json, whole);
    return json.take();
  });
}

void ots_has_code(const Group& group, Params& params, Reply reply) {
  const port::GetAccount request{params.address(0, "address"), params.block_ref(1, "block")};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error, [](const auto& account) {
                     return JsonWriter().boolean(!account.code.empty()).take();
                   }));
}

void ots_transaction_error(const Group& group, Params& params, Reply reply) {
  const port::GetTransaction request{params.hash(0, "transaction hash")};
  if (!params.ok()) return reply(params.refusal());
  group.node->send(request, answer_with(std::move(reply), node_error, [](const port::TransactionView& view) {
                     const bool has_failed = view.receipt && view.receipt->status != 0;
                     return JsonWriter().hex(has_failed ? BytesView(view.receipt->output) : BytesView()).take();
                   }));
}

void ots_internal_operations(const Group& group, Params& params, Reply reply) {
  with_calls(group, params, std::move(reply), write_operation);
}

void ots_trace(const Group& group, Params& params, Reply reply) {
  with_calls(group, params, std::move(reply), write_trace_entry);
}

void ots_block_details(const Group& group, Params& params, Reply reply) {
  with_block(group, params, false, std::move(reply), block_details);
}

void ots_block_transactions(const Group& group, Params& params, Reply reply) {
  const std::uint64_t page = params.quantity(1, "page");
  const std::size_t size = page_size(params);
  with_block(group, params, true, std::move(reply),
             [page, size](const WholeBlock& whole) { return block_page(whole, page, size); });
}

void ots_search_before(const Group& group, Params& params, Reply reply) {
  search(group, params, std::move(reply), false);
}

void ots_search_after(const Group& group, Params& params, Reply reply) {
  search(group, params, std::move(reply), true);
}

void ots_by_nonce(const Group& group, Params& params, Reply reply) {
  const port::FindByNonce request{params.address(0, "address"), params.quantity(1, "nonce")};
  ask_index(group, params, request, std::move(reply),
            [](const std::optional<Hash>& hash) { return hash ? JsonWriter().hex(*hash).take() : "null"; });
}

void ots_contract_creator(const Group& group, Params& params, Reply reply) {
  const port::FindCreator request{params.address(0, "address")};
  ask_index(group, params, request, std::move(reply), [](const port::FindCreator::Reply& found) -> std::string {
    if (!found) return "null";
    JsonWriter json;
    json.begin_object().key("hash").hex(found->transaction);
    return json.key("creator").hex(found->creator).end_object().take();
  });
}

}  // namespace hanse::rpc::web3
