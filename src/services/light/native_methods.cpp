// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The methods of FISCO BCOS's light node. Responses contain only the fields that can be verified.
#include "access/rpc/fisco/errors.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"
#include "services/light/methods.hpp"
#include "services/light/run_call.hpp"

namespace hanse::light {
namespace {

using rpc::Outcome;
using rpc::Params;

// (group, node, …). The node parameter is ignored, because any upstream can supply the proof.
void check_group(const Context& context, Params& params) {
  const std::string& own = context.chain.first_config().group_id;
  if (params.text(0, "group") != own)
    params.refuse(fmt::format("this light client serves only group {}", own), rpc::fisco::kGroupNotExist);
}

void write_transaction_members(JsonWriter& json, const Included& included) {
  const Transaction& tx = included.transaction;
  json.key("blockNumber").number(included.block->header.number).key("from").hex(tx.sender);
  json.key("to").text(tx.to ? to_hex0x(*tx.to) : "").key("input").hex(tx.input);
}

Response native_receipt(const Context& context, const Hash& hash) {
  const auto included = TRY(context.chain.transaction(hash));
  const Receipt& receipt = included.receipt;
  JsonWriter json;
  write_transaction_members(json.begin_object().key("transactionHash").hex(hash), included);
  json.key("status").number(std::int64_t{receipt.status}).key("gasUsed").text(std::to_string(receipt.gas_used));
  json.key("contractAddress").text(contract_address_text(receipt)).key("logEntries").begin_array();
  for (const LogEntry& log : receipt.logs) {
    json.begin_object().key("address").bare_hex(log.address).key("topics").begin_array();
    for (const Hash& topic : log.topics) json.hex(topic);
    json.end_array().key("data").hex(log.data).end_object();
  }
  return json.end_array().end_object().take();
}

Response native_block_number(const Context& context, Params& params) {
  check_group(context, params);
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.newest());
  return std::to_string(block->header.number);
}

Response native_call(const Context& context, Params& params) {
  check_group(context, params);
  const std::string to = params.text(2, "to");
  port::CallContract call{.to = system_contract(to), .is_native = true};
  if (!call.to && to.starts_with('/')) call.path = to;
  else if (!call.to) call.to = params.address(2, "to");
  call.input = params.bytes(3, "data");
  const Bytes signature = params.has(4) ? params.bytes(4, "sign") : Bytes();
  if (!params.ok()) return params.refusal();
  if (!signature.empty()) {  // over H(`to` as sent ‖ data)
    const Suite suite = context.chain.first_config().suite;
    const auto key = recover(suite, Hasher(suite).update(as_bytes(to)).update(call.input).finish(), signature);
    if (!key) return fail(Code::invalid_signature, "{}", key.error().text);
    call.from = address_of(suite, *key);
  }
  const auto reply = TRY(run_call(context.chain, call, context.is_late));
  JsonWriter json;
  json.begin_object().key("blockNumber").number(reply.block).key("status").number(std::int64_t{reply.status});
  return json.key("output").hex(reply.output).end_object().take();
}

Response native_get_transaction(const Context& context, Params& params) {
  check_group(context, params);
  const Hash hash = params.hash(2, "hash");
  if (!params.ok()) return params.refusal();
  const auto included = TRY(context.chain.transaction(hash));
  JsonWriter json;
  write_transaction_members(json.begin_object().key("hash").hex(hash), included);
  return json.key("value").quantity(included.transaction.value).end_object().take();
}

Response native_get_receipt(const Context& context, Params& params) {
  check_group(context, params);
  const Hash hash = params.hash(2, "hash");
  if (!params.ok()) return params.refusal();
  return native_receipt(context, hash);
}

Response native_send_transaction(const Context& context, Params& params) {
  check_group(context, params);
  const Bytes bytes = params.bytes(2, "transaction");
  if (!params.ok()) return params.refusal();
  if (!context.chain.is_native())
    return fail(Code::not_supported, "the upstreams are Web3 ports; use eth_sendRawTransaction");
  const GroupConfig& config = context.chain.first_config();
  const auto tx = TRY(decode_transaction(config.suite, TransactionKind::native, bytes));
  const Outcome sent = forward_to_all(
      context, {"sendTransaction",
                JsonWriter().begin_array().text(config.group_id).text("").hex(bytes).end_array().take(), true});
  return sent ? native_receipt(context, tx.hash) : Response(sent);
}

Response native_get_payment(const Context& context, Params& params) {
  check_group(context, params);
  params.skip(1);
  return get_payment(context, params);
}

constexpr Method kNativeMethods[] = {
    {"getBlockNumber", native_block_number},      {"call", native_call},
    {"getTransaction", native_get_transaction},   {"getTransactionReceipt", native_get_receipt},
    {"sendTransaction", native_send_transaction}, {"getPayment", native_get_payment},
};

}  // namespace

std::span<const Method> native_methods() { return kNativeMethods; }

}  // namespace hanse::light
