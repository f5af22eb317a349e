// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/whole_block.hpp"

namespace hanse::rpc::web3 {
namespace {

using port::TransactionView;

std::string transaction_json(const TransactionView& view) {
  JsonWriter json(1'024 + 2 * view.transaction.input.size());
  if (!view.receipt) {
    write_transaction(json, view.transaction, nullptr, nullptr);
    return json.take();
  }
  const Place place = place_of(*view.receipt, view);
  write_transaction(json, view.transaction, &*view.receipt, &place);
  return json.take();
}

std::string receipt_json(const TransactionView& view) {
  if (!view.receipt) return "null";
  JsonWriter json(1'400 + 700 * view.receipt->logs.size());
  write_receipt(json, view.transaction, *view.receipt, place_of(*view.receipt, view));
  return json.take();
}

std::string raw_json(const TransactionView& view) { return JsonWriter().hex(view.transaction.encoded).take(); }

// A client that sees null waits for the next block before it asks again, and ethers keeps the null for a while. But
// blocks are made only when there is work: the transaction's own block may be the last for long, and decided a moment
// after the null. So the receipt of a transaction that waits in the pool is answered when it is decided, within a
// second. In a batch the other answers wait with it: no longer than far-off members take to agree on a block, and not
// at all for what lacks a nonce.
constexpr std::uint32_t kReceiptWaitMs = 1'000, kReceiptWaitInBatchMs = 300;
constexpr std::uint64_t kSyncWaitMs = 5'000, kSyncWaitMsMax = 60'000;

bool is_in(const std::vector<Transaction>& transactions, const Hash& hash) {
  return std::ranges::find(transactions, hash, &Transaction::hash) != transactions.end();
}

void wait_for_receipt(const port::Caller<port::NodePort>& node, const Hash& hash, std::uint32_t wait_ms, Reply reply) {
  node->send(port::WaitReceipt{hash, wait_ms}, [reply = std::move(reply)](Result<TransactionView> view) mutable {
    if (!view) return reply("null");  // not decided in time, or it left the pool
    reply(receipt_json(*view));
  });
}

// Null for a transaction that is not known.
void answer_view(const Result<TransactionView>& view, std::string (*write)(const TransactionView&), Reply reply) {
  if (view) reply(write(*view));
  else reply(null_or_error(view.error()));
}

void get_transaction(const port::Caller<port::NodePort>& node, const Hash& hash, Reply reply,
                     std::string (*write)(const TransactionView&)) {
  node->send(port::GetTransaction{hash}, [write, reply = std::move(reply)](Result<TransactionView> view) mutable {
    answer_view(view, write, std::move(reply));
  });
}

// (BLOCK, index) → what `write` makes of the transaction there; null beyond the last.
void get_in_block(const Group& group, Params& params, Reply reply, std::string (*write)(const TransactionView&)) {
  const port::BlockRef block = params.block_ref(0, "block");
  const std::uint64_t index = params.quantity(1, "index");
  const bool pending = params.is_pending(0);
  if (!params.ok()) return reply(params.refusal());
  if (pending)
    return with_pending_block(
        group.node, params, std::move(reply), [index, write](const WholeBlock& whole) -> std::string {
          const auto& transactions = whole.block.transactions;
          return index < transactions.size() ? write({.transaction = transactions[index]}) : "null";
        });
  group.node->send(port::GetBlock{block, false},
                   [node = group.node, index, write, reply = std::move(reply)](Result<port::BlockView> view) mutable {
                     if (!view) return reply(null_or_error(view.error()));
                     if (index >= view->transaction_hashes.size()) return reply("null");
                     get_transaction(node, view->transaction_hashes[index], std::move(reply), write);
                   });
}

// Continues with the transaction's hash once this node holds it. Sending it again is no error, because a client that
// repeats a request after a lost response may take an error for a reason to sign another payment.
void submit(const Group& group, Bytes bytes, Reply reply, std::move_only_function<void(const Hash&, Reply)> next) {
  port::SubmitTransaction request{{TransactionKind::web3, bytes}};
  group.node->send(std::move(request), [bytes = std::move(bytes), reply = std::move(reply),
                                        next = std::move(next)](const Result<Hash>& taken) mutable {
    if (taken) return next(*taken, std::move(reply));
    const Code code = taken.error().code;
    if (code == Code::already_in_pool || code == Code::already_in_chain) next(keccak256(bytes), std::move(reply));
    else reply(std::unexpected(node_error(taken.error())));
  });
}

std::string describe_wait(const Result<port::GetStatus::Reply>& status) {
  if (!status) return "the node's status is unavailable";
  if (status->halted) return "this node has halted";
  if (status->syncing) return "this node is catching up";
  return fmt::format(
      "its nonce leaves no gap, so the group is overloaded or has no quorum (this node is at block {}, with {} "
      "connected members and {} pooled transactions)",
      status->number, status->peers.size(), status->pending);
}

// Replies with the timeout error of EIP-7966, whose message names the cause.
void explain_timeout(const port::Caller<port::NodePort>& node, const Hash& hash, Reply reply) {
  auto respond = [hash, reply = std::move(reply)](const std::string& cause) mutable {
    reply(refuse(4, "the transaction is in the pool but was not committed in time" + cause,
                 JsonWriter().hex(hash).take()));
  };
  node->send(port::GetTransaction{hash}, [node, respond = std::move(respond)](Result<TransactionView> view) mutable {
    if (!view || view->receipt) return respond("");
    node->send(port::GetAccount{view->transaction.sender},
               [node, nonce = view->transaction.nonce,
                respond = std::move(respond)](const Result<port::GetAccount::Reply>& sender) mutable {
                 if (sender && sender->pending_nonce < nonce)
                   return respond(fmt::format(": nonce gap: it has nonce {}, but nonce {} has not been sent", nonce,
                                              sender->pending_nonce));
                 if (!sender) return respond(": " + sender.error().text);
                 node->send(port::GetStatus{}, [respond = std::move(respond)](const auto& status) mutable {
                   respond(": " + describe_wait(status));
                 });
               });
  });
}

}  // namespace

void send_raw_transaction(const Group& group, Params& params, Reply reply) {
  Bytes bytes = params.bytes(0, "signed transaction");
  if (!params.ok()) return reply(params.refusal());
  if (bytes.size() > kTransactionBytesMax)
    return reply(
        refuse(kServerError, fmt::format("oversized data: {} bytes (limit {})", bytes.size(), kTransactionBytesMax)));
  submit(group, std::move(bytes), std::move(reply),
         [](const Hash& hash, Reply reply) { reply(JsonWriter().hex(hash).take()); });
}

// EIP-7966. Code 4 when it is not decided in time: it stays in the pool, and its hash is the error's data.
void send_raw_transaction_sync(const Group& group, Params& params, Reply reply) {
  Bytes bytes = params.bytes(0, "signed transaction");
  const std::uint64_t timeout_ms = params.has(1) ? params.quantity(1, "timeout in ms") : kSyncWaitMs;
  if (!params.ok()) return reply(params.refusal());
  const auto wait_ms = static_cast<std::uint32_t>(std::min(timeout_ms, kSyncWaitMsMax));
  submit(group, std::move(bytes), std::move(reply), [node = group.node, wait_ms](const Hash& hash, Reply reply) {
    node->send(port::WaitReceipt{hash, wait_ms}, [node, hash,
                                                  reply = std::move(reply)](Result<TransactionView> view) mutable {
      if (view) return reply(receipt_json(*view));
      const Code code = view.error().code;
      if (code != Code::timeout && code != Code::pool_full && code != Code::rate_limited && code != Code::unreachable)
        return reply(std::unexpected(node_error(view.error())));
      explain_timeout(node, hash, std::move(reply));
    });
  });
}

void get_transaction_receipt(const Group& group, Params& params, Reply reply) {
  const Hash hash = params.hash(0, "transaction hash");
  if (!params.ok()) return reply(params.refusal());
  group.node->send(port::GetTransaction{hash}, [node = group.node, hash, in_batch = params.in_batch(),
                                                reply = std::move(reply)](Result<TransactionView> view) mutable {
    if (!view || view->receipt) return answer_view(view, receipt_json, std::move(reply));
    if (!in_batch) return wait_for_receipt(node, hash, kReceiptWaitMs, std::move(reply));
    node->send(port::GetPool{view->transaction.sender, true},
               [node, hash, reply = std::move(reply)](const Result<port::GetPool::Reply>& pool) mutable {
                 const bool lacks_nonce = pool && is_in(pool->queued, hash);
                 if (lacks_nonce) return reply("null");
                 wait_for_receipt(node, hash, kReceiptWaitInBatchMs, std::move(reply));
               });
  });
}

void get_transaction_by_hash(const Group& group, Params& params, Reply reply) {
  const Hash hash = params.hash(0, "transaction hash");
  if (!params.ok()) return reply(params.refusal());
  get_transaction(group.node, hash, std::move(reply), transaction_json);
}

void get_raw_transaction(const Group& group, Params& params, Reply reply) {
  const Hash hash = params.hash(0, "transaction hash");
  if (!params.ok()) return reply(params.refusal());
  get_transaction(group.node, hash, std::move(reply), raw_json);
}

void get_transaction_in_block(const Group& group, Params& params, Reply reply) {
  get_in_block(group, params, std::move(reply), transaction_json);
}
void get_raw_transaction_in_block(const Group& group, Params& params, Reply reply) {
  get_in_block(group, params, std::move(reply), raw_json);
}

}  // namespace hanse::rpc::web3
