// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/group_news.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "access/rpc/fisco/shapes.hpp"
#include "protocol/ports/dropped_message.hpp"
#include "protocol/system_contracts.hpp"

namespace hanse::rpc::fisco {
namespace {

using port::TransactionView;
using WriteView = std::move_only_function<std::string(const TransactionView&, const Proofs*)>;

// Proofs need all hashes of the block: two more calls, made only when they are asked for.
void with_proofs(const Group& group, TransactionView view, bool proofs, Reply reply, WriteView write) {
  if (view.receipt) group.news->tell_up_to(view.receipt->block_number);
  // A confined reader sees neither the roots nor the other leaves. An error would make its transaction look rejected.
  if (group.as_web3.confinement) proofs = false;
  if (!proofs || !view.receipt) return reply(write(view, nullptr));
  const Hash block = view.block_hash;
  group.node->send(port::GetBlock{block, false}, then(std::move(reply), node_error,
      [node = group.node, suite = group.suite, view = std::move(view), write = std::move(write)]
      (port::BlockView& block, Reply reply) mutable {
    node->send(port::GetBlockReceipts{block.hash}, answer_with(std::move(reply), node_error,
        [suite, view = std::move(view), write = std::move(write), hashes = std::move(block.transaction_hashes)]
        (const std::vector<Receipt>& receipts) mutable -> Outcome {
      const std::size_t index = view.receipt->transaction_index;
      if (index >= hashes.size() || receipts.size() != hashes.size())
        return refuse(kInternalError, "the receipt's transaction index does not match the block");
      std::vector<Hash> of_receipts(receipts.size());
      receipt_hashes(suite, receipts, of_receipts);
      const Proofs proofs{proof_of(suite, hashes, index), proof_of(suite, of_receipts, index)};
      return write(view, &proofs);
    }));
  }));
}

WriteView receipt_writer(Suite suite, ContractPaths paths) {
  return [suite, paths = std::move(paths)](const TransactionView& view, const Proofs* proofs) {
    JsonWriter json(2'048 + 2 * view.transaction.input.size());
    write_receipt(json, suite, view.transaction, *view.receipt, proofs, paths);
    return json.take();
  };
}

void reply_with_receipt(const Group& group, TransactionView view, bool proofs, Reply reply) {
  if (!group.is_wasm_port || !view.receipt) {
    with_proofs(group, std::move(view), proofs, std::move(reply), receipt_writer(group.suite, {}));
    return;
  }
  // The transaction's own contract keeps the sender's spelling, and needs no lookup.
  ContractPaths paths;
  const Transaction& tx = view.transaction;
  if (const auto own = tx.to ? tx.to : view.receipt->contract_address; own && !tx.path.empty()) paths[*own] = tx.path;
  std::vector<Address> others;
  for (const LogEntry& log : view.receipt->logs)
    if (!paths.contains(log.address)) others.push_back(log.address);
  find_paths(group.node, std::move(others),
             [group, view = std::move(view), proofs, paths = std::move(paths),
              reply = std::move(reply)](Result<ContractPaths> found) mutable {
               if (found) paths.merge(*found);  // an error would make a committed transaction look rejected
               with_proofs(group, std::move(view), proofs, std::move(reply),
                           receipt_writer(group.suite, std::move(paths)));
             });
}

// The caller of a signed call: the signature is over H(`to` as sent ‖ data).
Result<Address> caller_of(Suite suite, const std::string& to, BytesView data, BytesView signature) {
  Bytes signed_bytes = to_bytes(to);
  append(signed_bytes, data);
  const auto key = recover(suite, hash_of(suite, signed_bytes), signature);
  if (!key) return fail(Code::invalid_signature, "{}", key.error().text);
  return address_of(suite, *key);
}

// The transaction is in the pool. That nobody can wait for it must not sound like a refusal: who signs it anew pays
// twice.
RpcError wait_error(const Error& error) {
  if (error.code == Code::timeout) return node_error(error);
  if (error.code != Code::pool_full && error.code != Code::rate_limited && !is_away(error))
    return node_error(error.with_text(error.text + kDroppedFromPool));
  return node_error({Code::timeout, fmt::format("the transaction was accepted, but {}; request its receipt later",
                                                is_away(error) ? error.text : "too many clients are waiting")});
}

void wait_for_receipt(const Group& group, const Hash& hash, bool proofs, Reply reply) {
  group.node->send(port::WaitReceipt{hash, group.receipt_timeout_ms},
                   then(std::move(reply), wait_error, [group, proofs](TransactionView& view, Reply reply) {
                     if (!view.receipt)
                       return reply(refuse(kInternalError, "the committed transaction has no receipt"));
                     reply_with_receipt(group, std::move(view), proofs, std::move(reply));
                   }));
}

// A transaction that is too long has no code of its own that clients know.
RpcError submit_error(const Error& error) {
  return node_error({error.code == Code::too_large ? Code::malformed : error.code, error.text});
}

}  // namespace

void send_transaction(const Group& group, Params& params, Reply reply) {
  Bytes bytes = params.bytes(2, "transaction");
  const bool proofs = params.boolean_or(3, "requireProof", false);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(port::SubmitTransaction{{TransactionKind::native, std::move(bytes)}},
                   then(std::move(reply), submit_error, [group, proofs](const Hash& hash, Reply reply) {
                     wait_for_receipt(group, hash, proofs, std::move(reply));
                   }));
}

void call(const Group& group, Params& params, Reply reply) {
  const std::string to = params.text(2, "to");
  port::CallContract request{.to = system_contract(to), .is_native = true};
  if (group.is_path(to)) request.path = to;
  else if (!request.to) request.to = params.address(2, "to");
  request.input = params.bytes(3, "data");
  const Bytes signature = params.has(4) ? params.bytes(4, "sign") : Bytes();
  if (!params.ok()) return reply(params.refusal());
  if (!signature.empty()) {
    const auto caller = caller_of(group.suite, to, request.input, signature);
    if (!caller) return reply(std::unexpected(node_error(caller.error())));
    request.from = *caller;
  }
  group.node->send(std::move(request), answer_with(std::move(reply), node_error, [](const port::CallContract::Reply& result) {
                     JsonWriter json;
                     json.begin_object().key("blockNumber").number(result.block).key("status").number(std::int64_t{result.status});
                     return json.key("output").hex(result.output).end_object().take();
                   }));
}

void get_transaction(const Group& group, Params& params, Reply reply) {
  const Hash hash = params.hash(2, "hash");
  const bool proofs = params.boolean_or(3, "requireProof", false);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(port::GetTransaction{hash}, then(std::move(reply), node_error, [group, proofs](TransactionView& view, Reply reply) {
    group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error,
        [group, proofs, view = std::move(view)](const port::GetGroupInfo::Reply& info, Reply reply) mutable {
      const GroupNames names{info.config.chain_id, info.config.group_id};
      with_proofs(group, std::move(view), proofs, std::move(reply), [names](const TransactionView& view, const Proofs* proofs) {
        JsonWriter json(2'048 + 2 * view.transaction.input.size());
        write_transaction(json, view.transaction, names, view.block_time_ms, proofs);
        return json.take();
      });
    }));
  }));
}

void get_transaction_receipt(const Group& group, Params& params, Reply reply) {
  const Hash hash = params.hash(2, "hash");
  const bool proofs = params.boolean_or(3, "requireProof", false);
  if (!params.ok()) return reply(params.refusal());
  group.node->send(
      port::GetTransaction{hash},
      then(std::move(reply), node_error, [group, proofs](TransactionView& view, Reply reply) {
        if (!view.receipt)
          return reply(std::unexpected(node_error({Code::not_found, "the transaction is not committed yet"})));
        reply_with_receipt(group, std::move(view), proofs, std::move(reply));
      }));
}

}  // namespace hanse::rpc::fisco
