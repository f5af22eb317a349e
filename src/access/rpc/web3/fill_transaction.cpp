// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Defaults for the fields that a client leaves out of a transaction.
#include "access/rpc/continuation.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/shapes.hpp"
#include "protocol/transactions/web3_transaction.hpp"

namespace hanse::rpc::web3 {
namespace {

std::uint8_t filled_type(const TransactionParam& param) {
  if (!param.call.authorizations.empty()) return 4;
  const bool is_legacy = param.gas_price || (!param.max_fee && !param.max_tip && param.type.value_or(2) < 2);
  if (!is_legacy) return 2;
  return param.call.access_list.empty() && param.type != 1U ? 0 : 1;
}

// The base fee is zero, so the default tip and fee cap are both the group's gas price.
Result<Transaction> with_default_fees(const TransactionParam& param, const GroupConfig& config) {
  const port::CallContract& call = param.call;
  if (call.chain_id && *call.chain_id != config.web3_chain_id)
    return fail(Code::refused, "chainId does not match node's (have={}, want={})", *call.chain_id,
                config.web3_chain_id);
  if (param.gas_price && !call.authorizations.empty())
    return fail(Code::refused, "both gasPrice and authorizationList specified");
  Transaction tx{.type = filled_type(param),
                 .sender = call.from,
                 .to = call.to,
                 .value = call.value,
                 .gas_limit = call.gas_limit,
                 .chain_id = config.web3_chain_id,
                 .input = call.input,
                 .access_list = call.access_list,
                 .authorizations = call.authorizations};
  if (tx.type < 2) {
    tx.gas_price = param.gas_price.value_or(config.gas_price);
    return tx;
  }
  tx.max_priority_fee = param.max_tip.value_or(config.gas_price);
  tx.gas_price = param.max_fee.value_or(tx.max_priority_fee);
  if (tx.gas_price < tx.max_priority_fee)
    return fail(Code::refused, "maxFeePerGas ({}) < maxPriorityFeePerGas ({})", tx.gas_price.to_quantity(),
                tx.max_priority_fee.to_quantity());
  return tx;
}

void add_gas_limit(const Group& group, port::CallContract call, port::UnsignedTransaction filled, Reply reply,
                   TransactionUser use) {
  const Transaction& tx = filled.fields;
  call.gas_price = tx.gas_price;
  call.tip = tx.type < 2 ? tx.gas_price : tx.max_priority_fee;
  auto next = [filled = std::move(filled), use = std::move(use)](std::uint64_t gas, Reply reply) mutable {
    filled.fields.gas_limit = gas;
    use(std::move(filled), std::move(reply));
  };
  with_gas_of(group, std::move(call), std::move(reply), std::move(next));
}

std::string filled_json(Transaction tx, std::uint64_t nonce) {
  tx.nonce = nonce;
  tx.encoded = encode_web3_transaction(tx, {});
  tx.hash = keccak256(tx.encoded);
  JsonWriter json;
  write_unsigned_transaction(json.begin_object().key("raw").hex(tx.encoded).key("tx"), tx);
  return json.end_object().take();
}

}  // namespace

void with_defaults(const Group& group, TransactionParam param, Reply reply, TransactionUser use) {
  auto next = [group, param = std::move(param), use = std::move(use)](const port::GetGroupInfo::Reply& info,
                                                                      Reply reply) mutable {
    auto tx = with_default_fees(param, info.config);
    if (!tx) {
      reply(std::unexpected(node_error(tx.error())));
      return;
    }
    port::UnsignedTransaction filled{std::move(*tx), param.nonce};
    if (filled.fields.gas_limit != 0) use(std::move(filled), std::move(reply));
    else add_gas_limit(group, std::move(param.call), std::move(filled), std::move(reply), std::move(use));
  };
  group.node->send(port::GetGroupInfo{}, then(std::move(reply), node_error, std::move(next)));
}

void fill_transaction(const Group& group, Params& params, Reply reply) {
  TransactionParam param = params.transaction(0);
  if (!param.call.to && param.call.input.empty())
    params.refuse("contract creation without any data provided", kServerError);
  if (!params.ok()) {
    reply(params.refusal());
    return;
  }
  const auto add_nonce = [node = group.node](port::UnsignedTransaction filled, Reply reply) {
    const port::GetAccount sender{filled.fields.sender};
    auto write = [filled = std::move(filled)](const port::GetAccount::Reply& account) {
      return filled_json(filled.fields, filled.nonce.value_or(account.pending_nonce));
    };
    node->send(sender, answer_with(std::move(reply), node_error, std::move(write)));
  };
  with_defaults(group, std::move(param), std::move(reply), add_nonce);
}

}  // namespace hanse::rpc::web3
