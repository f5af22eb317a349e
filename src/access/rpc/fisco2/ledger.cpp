// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <zlib.h>

#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/group_news.hpp"
#include "access/rpc/fisco2/handlers.hpp"
#include "access/rpc/fisco2/merkle.hpp"
#include "access/rpc/fisco2/shapes.hpp"
#include "base/encoding/base64.hpp"

namespace hanse::rpc::fisco2 {
namespace {

using port::BlockView, port::TransactionView;

template <int Unknown>
RpcError block_error(const Error& error) {
  return error.code == Code::not_found ? RpcError{Unknown, error.text, {}} : node_error(error);
}

// Calls `next(block, reply)` if the parameters are valid and the block exists.
void with_block(const Group& group, port::GetBlock request, const Params& params, Reply reply, auto next) {
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const auto as_error =
      std::holds_alternative<Hash>(request.block) ? block_error<kUnknownBlockHash> : block_error<kUnknownBlockNumber>;
  group.node->send(request, then(std::move(reply), as_error, std::move(next)));
}

// Returns a function that replaces the roots of a header with those that proofs lead to. A confined reader, who sees
// only a part of the block, keeps its redacted header.
auto root_replacer(const Group& group) {
  return [suite = group.suite, is_confined = group.as_web3.confinement != nullptr](
             BlockView& block, const std::vector<Receipt>* receipts) {
    if (is_confined) return;
    block.header.transactions_root = MerkleTree(suite, block.transaction_hashes).root();
    block.header.receipts_root = receipts != nullptr ? MerkleTree::of_receipts(suite, *receipts).root() : Hash();
  };
}

void reply_with_block(const Group& group, port::BlockRef block, BlockShape shape, const Params& params, Reply reply) {
  const auto add_bloom = [node = group.node, shape, replace_roots = root_replacer(group)](BlockView& view,
                                                                                          Reply reply) {
    const port::GetBlockReceipts request{view.hash};
    node->send(request, [=, view = std::move(view), reply = std::move(reply)](const auto& receipts) mutable {
      Bloom bloom;
      if (receipts) bloom = bloom_of(*receipts);
      else bloom.bytes.fill(0xff);  // Without the receipts, no log can be ruled out.
      replace_roots(view, receipts ? &*receipts : nullptr);
      reply(block_json(view, bloom, shape));
    });
  };
  with_block(group, {block, shape.is_full && !shape.is_header}, params, std::move(reply), add_bloom);
}

void submit(const Group& group, Params& params, Reply reply, auto next) {
  port::SubmitTransaction request{{TransactionKind::native, params.bytes(1, "transaction")}};
  if (params.ok()) group.node->send(std::move(request), then(std::move(reply), submit_error, std::move(next)));
  else reply(params.refusal());
}

// Replies for a committed transaction.
using Responder = std::function<void(const TransactionView&, const Receipt&, Reply)>;

void reply_with_receipt(const TransactionView& view, const Receipt& receipt, Reply reply) {
  JsonWriter json;
  write_receipt(json, view.transaction, receipt, view.block_hash);
  reply(json.take());
}

void reply_with_transaction(const TransactionView& view, const Receipt& receipt, Reply reply) {
  JsonWriter json;
  write_transaction(json, view.transaction, {{view.block_hash, receipt.block_number, receipt.transaction_index}});
  reply(json.take());
}

enum class Proven : std::uint8_t { transaction, receipt, both };

Outcome proof_json(Suite suite, Proven proven, const TransactionView& view, const std::vector<Hash>& transactions,
                   const std::vector<Receipt>& receipts) {
  const auto index =
      static_cast<std::size_t>(std::ranges::find(transactions, view.transaction.hash) - transactions.begin());
  if (index == transactions.size() || receipts.size() != transactions.size())
    return refuse(kInternalError, "the receipts do not match the block");
  const Receipt& receipt = receipts[index];
  JsonWriter json;
  json.begin_object();
  if (proven == Proven::transaction)
    write_transaction(json.key("transaction"), view.transaction, {{view.block_hash, receipt.block_number, index}});
  else if (proven == Proven::receipt)
    write_receipt(json.key("transactionReceipt"), view.transaction, receipt, view.block_hash);
  else write_receipt_members(json, view.transaction, receipt, view.block_hash);
  if (proven != Proven::receipt) MerkleTree(suite, transactions).write_proof(json.key("txProof"), index);
  if (proven != Proven::transaction)
    MerkleTree::of_receipts(suite, receipts).write_proof(json.key("receiptProof"), index);
  return json.end_object().take();
}

// After a submission, an error must not look like a rejection.
Responder prover(const Group& group, Proven proven) {
  const auto as_error = proven == Proven::both ? wait_error : node_error;
  return [=, node = group.node, suite = group.suite](const TransactionView& view, const Receipt&, Reply reply) {
    const auto get_receipts = [=](BlockView& block, Reply reply) {
      auto write = std::bind_front(proof_json, suite, proven, view, std::move(block.transaction_hashes));
      node->send(port::GetBlockReceipts{view.block_hash}, answer_with(std::move(reply), as_error, std::move(write)));
    };
    node->send(port::GetBlock{view.block_hash}, then(std::move(reply), as_error, get_receipts));
  };
}

// Replies with null for a transaction that is unknown or pending.
void with_committed(const Group& group, Params& params, Reply reply, Responder respond) {
  const port::GetTransaction request{params.hash(1, "hash")};
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  group.node->send(
      request, [respond = std::move(respond), reply = std::move(reply)](const Result<TransactionView>& view) mutable {
        if (!view && view.error().code != Code::not_found) reply(std::unexpected(node_error(view.error())));
        else if (view && view->receipt) respond(*view, *view->receipt, std::move(reply));
        else reply("null");
      });
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): the analyser misses that a callback frees its closure.
void submit_and_wait(const Group& group, Params& params, Reply reply, const Responder& respond) {
  const auto on_commit = [news = group.news, respond](const TransactionView& view, Reply reply) {
    if (!view.receipt) {
      reply(std::unexpected(wait_error({Code::internal, "the node returned no receipt"})));
      return;
    }
    news->tell_up_to(view.receipt->block_number);
    respond(view, *view.receipt, std::move(reply));
  };
  submit(group, params, std::move(reply),
         [node = group.node, timeout_ms = group.receipt_timeout_ms, on_commit](const Hash& hash, Reply reply) {
           node->send(port::WaitReceipt{hash, timeout_ms}, then(std::move(reply), wait_error, on_commit));
         });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

// A zlib stream in Base64, as a JSON string.
Outcome compressed(const std::string& json) {
  uLongf size = compressBound(json.size());
  Bytes stream(size);
  if (compress2(stream.data(), &size, as_bytes(json).data(), json.size(), Z_BEST_SPEED) != Z_OK)
    return refuse(kInternalError, "cannot compress the receipts");
  return JsonWriter().text(to_base64(as_text(stream).substr(0, size))).take();
}

// A negative count means all from `first` on.
Outcome receipts_json(const BlockView& block, const std::vector<Receipt>& receipts, std::int64_t first,
                      std::int64_t count) {
  if (receipts.size() != block.transactions.size())
    return refuse(kInternalError, "the receipts do not match the block");
  const std::int64_t size = std::ssize(receipts);
  if (first < 0 || first > size) return refuse(kBadIndex, fmt::format("the block has {} receipts", size));
  JsonWriter json;
  json.begin_object().key("blockInfo").begin_object().key("blockHash").hex(block.hash);
  json.key("blockNumber").quantity(static_cast<std::uint64_t>(block.header.number));
  json.key("receiptRoot").hex(block.header.receipts_root).key("receiptsCount").quantity(receipts.size()).end_object();
  json.key("transactionReceipts").begin_array();
  const auto end = static_cast<std::size_t>(count < 0 ? size : first + std::min(count, size - first));
  for (auto i = static_cast<std::size_t>(first); i < end; ++i)
    write_receipt(json, block.transactions[i], receipts[i], block.hash);
  return json.end_array().end_object().take();
}

}  // namespace

std::int64_t number_param(Params& params, std::size_t place, std::string_view name) {
  const auto number = parse_number(params.json(place, name));
  if (!number) params.refuse(fmt::format("invalid params: {}: expected a decimal or hex number", name));
  return number.value_or(0);
}

void send_transaction(const Group& group, Params& params, Reply reply) {
  submit(group, params, std::move(reply), [](const Hash& hash, Reply reply) { reply(JsonWriter().hex(hash).take()); });
}

void send_and_wait(const Group& group, Params& params, Reply reply) {
  submit_and_wait(group, params, std::move(reply), reply_with_receipt);
}

void send_and_prove(const Group& group, Params& params, Reply reply) {
  submit_and_wait(group, params, std::move(reply), prover(group, Proven::both));
}

void call(const Group& group, Params& params, Reply reply) {
  port::CallContract given = params.contract_call(1);
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const auto write = [](const port::CallContract::Reply& result) {
    JsonWriter json;
    json.begin_object().key("currentBlockNumber").quantity(static_cast<std::uint64_t>(result.block));
    return json.key("status").quantity(status_of(result.status)).key("output").hex(result.output).end_object().take();
  };
  port::CallContract request{
      .from = given.from, .to = given.to, .value = given.value, .input = std::move(given.input), .is_native = true};
  group.node->send(std::move(request), answer_with(std::move(reply), node_error, write));
}

void get_code(const Group& group, Params& params, Reply reply) {
  const port::GetAccount request{.address = params.address(1, "address"), .skips_pool = true};
  const auto write = [](const port::GetAccount::Reply& account) { return JsonWriter().hex(account.code).take(); };
  if (params.ok()) group.node->send(request, answer_with(std::move(reply), node_error, write));
  else reply(params.refusal());
}

void get_transaction(const Group& group, Params& params, Reply reply) {
  with_committed(group, params, std::move(reply), reply_with_transaction);
}

void get_receipt(const Group& group, Params& params, Reply reply) {
  with_committed(group, params, std::move(reply), reply_with_receipt);
}

void get_transaction_proof(const Group& group, Params& params, Reply reply) {
  with_committed(group, params, std::move(reply), prover(group, Proven::transaction));
}

void get_receipt_proof(const Group& group, Params& params, Reply reply) {
  with_committed(group, params, std::move(reply), prover(group, Proven::receipt));
}

void get_pending_transactions(const Group& group, Params&, Reply reply) {
  const auto write = [](const port::GetPool::Reply& pool) {
    JsonWriter json;
    json.begin_array();
    for (const Transaction& tx : pool.pending) write_transaction(json, tx, std::nullopt);
    return json.end_array().take();
  };
  group.node->send(port::GetPool{.with_transactions = true}, answer_with(std::move(reply), node_error, write));
}

void get_block_number(const Group& group, Params&, Reply reply) {
  const auto write = [](const port::GetHead::Reply& head) {
    return JsonWriter().quantity(static_cast<std::uint64_t>(head.number)).take();
  };
  group.node->send(port::GetHead{}, answer_with(std::move(reply), node_error, write));
}

void get_block(const Group& group, port::BlockRef block, Params& params, Reply reply) {
  reply_with_block(group, block, {.is_full = params.boolean_or(2, "full", false)}, params, std::move(reply));
}

void get_header(const Group& group, port::BlockRef block, Params& params, Reply reply) {
  reply_with_block(group, block, {true, params.boolean_or(2, "full", false)}, params, std::move(reply));
}

void get_block_hash(const Group& group, port::BlockRef block, Params& params, Reply reply) {
  with_block(group, {block}, params, std::move(reply),
             [](const BlockView& view, Reply reply) { reply(JsonWriter().hex(view.hash).take()); });
}

void get_transaction_at(const Group& group, port::BlockRef block, Params& params, Reply reply) {
  const auto index = static_cast<std::uint64_t>(number_param(params, 2, "index"));
  with_block(group, {block, true}, params, std::move(reply), [index](const BlockView& view, Reply reply) {
    if (index >= view.transactions.size()) {
      reply(refuse(kBadIndex, fmt::format("the block has {} transactions", view.transactions.size())));
      return;
    }
    JsonWriter json;
    write_transaction(json, view.transactions[index], {{view.hash, view.header.number, index}});
    reply(json.take());
  });
}

void get_receipts(const Group& group, port::BlockRef block, Params& params, Reply reply) {
  const std::int64_t first = number_param(params, 2, "from");
  const std::int64_t count = number_param(params, 3, "count");
  const bool compresses = params.boolean_or(4, "compressed", false);
  const auto replace_roots = root_replacer(group);
  with_block(group, {block, true}, params, std::move(reply), [=, node = group.node](BlockView& view, Reply reply) {
    const port::GetBlockReceipts request{view.hash};
    auto write = [=, view = std::move(view)](const std::vector<Receipt>& receipts) mutable {
      replace_roots(view, &receipts);
      const Outcome json = receipts_json(view, receipts, first, count);
      return json && compresses ? compressed(*json) : json;
    };
    node->send(request, answer_with(std::move(reply), node_error, std::move(write)));
  });
}

}  // namespace hanse::rpc::fisco2
