// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/rpc/fisco2/shapes.hpp"

#include "access/rpc/confined/visibility.hpp"
#include "base/parse_int.hpp"
#include "protocol/status.hpp"
#include "protocol/transactions/fisco2_transaction.hpp"

namespace hanse::rpc::fisco2 {
namespace {

constexpr int kUnknownStatus = 1, kPermissionDenied = 25, kRefused = 29;
constexpr std::size_t kScalarSize = 32;

constexpr std::pair<TransactionStatus, int> kStatuses[] = {
    {TransactionStatus::none, 0},
    {TransactionStatus::out_of_gas_limit, 12},
    {TransactionStatus::not_enough_cash, 7},
    {TransactionStatus::bad_instruction, 10},
    {TransactionStatus::bad_jump_destination, 11},
    {TransactionStatus::out_of_gas, 12},
    {TransactionStatus::out_of_stack, 13},
    {TransactionStatus::stack_underflow, 14},
    {TransactionStatus::precompiled_error, 21},
    {TransactionStatus::revert_instruction, 22},
    {TransactionStatus::contract_address_already_used, 24},
    {TransactionStatus::permission_denied, kPermissionDenied},
    {TransactionStatus::call_address_error, 26},
    {TransactionStatus::gas_overflow, 27},
    {TransactionStatus::contract_frozen, 30},
    {TransactionStatus::contract_abolished, 30},
    {TransactionStatus::account_frozen, 31},
    {TransactionStatus::account_abolished, 31},
};

constexpr std::pair<Code, int> kRejections[] = {
    {Code::init_code_too_long, 4},
    {Code::too_large, 4},
    {Code::invalid_signature, 5},
    {Code::insufficient_funds, 7},
    {Code::intrinsic_gas_too_low, 8},
    {Code::nonce_used, 15},
    {Code::block_limit_failed, 16},
    {Code::refused, kPermissionDenied},
    {Code::pool_full, 28},
    {Code::sender_is_contract, kRefused},
    {Code::underpriced, kRefused},
    {Code::rate_limited, kRefused},
    {Code::sender_frozen, 31},
    {Code::sender_abolished, 31},
    {Code::already_in_pool, 10000},
    {Code::already_in_chain, 10001},
    {Code::wrong_chain_id, 10002},
    {Code::wrong_group_id, 10003},
    {Code::wrong_group, 10004},
    {Code::malformed, 10005},
};

// Transactions of the other families are shown with the fields that they share.
Fisco2Fields fields_of(const Transaction& tx) {
  if (is_fisco2(tx))
    if (auto fields = decode_fisco2_fields(tx.encoded)) return std::move(*fields);
  return {.nonce = U256(tx.nonce),
          .gas_price = tx.gas_price,
          .gas = U256(tx.gas_limit),
          .block_limit = static_cast<std::uint64_t>(tx.block_limit)};
}

void write_signature(JsonWriter& json, BytesView signature) {
  const BytesView v = signature.subspan(2 * kScalarSize);
  json.key("signature").begin_object().key("r").hex(signature.first(kScalarSize));
  json.key("s").hex(signature.subspan(kScalarSize, kScalarSize)).key("v");
  if (v.size() == 1) json.quantity(std::uint64_t{v[0]});
  else json.hex(v);
  json.key("signature").hex(signature).end_object();
}

void write_position(JsonWriter& json, const Position& position) {
  json.key("blockHash").hex(position.block_hash).key("blockNumber");
  json.quantity(static_cast<std::uint64_t>(position.block_number)).key("transactionIndex").quantity(position.index);
}

// `root` and `remainGas` exist only to be parsed: there is no state root per transaction, and no gas account.
void write_outcome(JsonWriter& json, const Receipt& receipt, std::uint64_t status) {
  json.key("status").quantity(status).key("statusMsg").text(status == 0 ? "None" : receipt.message);
  json.key("gasUsed").quantity(receipt.gas_used).key("remainGas").text("0x0").key("root").hex(Hash());
  json.key("contractAddress").hex(receipt.contract_address.value_or(Address())).key("output").hex(receipt.output);
  json.key("logsBloom").hex(bloom_of({&receipt, 1})).key("logs").begin_array();
  for (const LogEntry& log : receipt.logs) {
    if (confined::is_placeholder(log)) continue;
    json.begin_object().key("address").hex(log.address).key("data").hex(log.data).key("topics").begin_array();
    for (const Hash& topic : log.topics) json.hex(topic);
    json.end_array().end_object();
  }
  json.end_array();
}

void write_block_signatures(JsonWriter& json, const std::vector<IndexedSignature>& signatures) {
  json.key("signatureList").begin_array();
  for (const IndexedSignature& each : signatures) {
    json.begin_object().key("index").quantity(std::uint64_t{each.node});
    json.key("signature").hex(each.signature).end_object();
  }
  json.end_array();
}

}  // namespace

RpcError node_error(const Error& error) {
  if (error.code == Code::group_not_found) return {kUnknownGroup, error.text, {}};
  return {error.code == Code::bad_request ? kInvalidParams : kInternalError, error.text, {}};
}

RpcError submit_error(const Error& error) {
  for (const auto& [code, status] : kRejections)
    if (code == error.code) return {status, error.text, {}};
  return wait_error(error);
}

RpcError wait_error(const Error& error) {
  return {kOutcomeUnknown, "the outcome is unknown; request the receipt before sending again: " + error.text, {}};
}

std::optional<std::int64_t> parse_number(std::string_view text) {
  return text.starts_with("0x") ? parse_int<std::int64_t>(text.substr(2), 16) : parse_int<std::int64_t>(text);
}

std::uint64_t status_of(std::int32_t receipt_status) {
  for (const auto& [ours, theirs] : kStatuses)
    if (number_of(ours) == receipt_status) return static_cast<std::uint64_t>(theirs);
  return kUnknownStatus;
}

void write_transaction(JsonWriter& json, const Transaction& tx, const std::optional<Position>& position) {
  const Fisco2Fields fields = fields_of(tx);
  json.begin_object().key("hash").hex(tx.hash).key("from").hex(tx.sender).key("to").hex(tx.to.value_or(Address()));
  if (position) write_position(json, *position);
  json.key("nonce").quantity(fields.nonce).key("gas").quantity(fields.gas).key("gasPrice").quantity(fields.gas_price);
  json.key("value").quantity(tx.value).key("input").hex(tx.input).key("blockLimit").quantity(fields.block_limit);
  if (!fields.signature.empty()) {
    json.key("chainId").quantity(fields.chain_id).key("groupId").quantity(fields.group_id);
    write_signature(json.key("extraData").hex(fields.extra_data), fields.signature);
  }
  json.end_object();
}

void write_receipt_members(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Hash& block_hash) {
  json.key("transactionHash").hex(tx.hash);
  write_position(json, {block_hash, receipt.block_number, receipt.transaction_index});
  json.key("from").hex(tx.sender).key("to").hex(tx.to.value_or(Address())).key("input").hex(tx.input);
  write_outcome(json, receipt, status_of(receipt.status));
  if (receipt.status == 0 && !receipt.message.empty()) json.key("message").text(receipt.message);
}

void write_receipt(JsonWriter& json, const Transaction& tx, const Receipt& receipt, const Hash& block_hash) {
  write_receipt_members(json.begin_object(), tx, receipt, block_hash);
  json.end_object();
}

std::string failure_receipt(const Hash& transaction, const RpcError& error) {
  const int status = error.code == kDenied ? kPermissionDenied : error.code > 0 ? error.code : kRefused;
  JsonWriter json;
  json.begin_object().key("transactionHash").hex(transaction).key("message").text(error.message);
  write_position(json, {});
  write_outcome(json, {.message = error.message}, static_cast<std::uint64_t>(status));
  return json.end_object().take();
}

std::string block_json(const port::BlockView& block, const Bloom& bloom, BlockShape shape) {
  const BlockHeader& header = block.header;
  JsonWriter json;
  json.begin_object().key("hash").hex(block.hash).key("parentHash").hex(header.parent_hash).key("number");
  if (shape.is_header) json.number(header.number);
  else json.quantity(static_cast<std::uint64_t>(header.number));
  json.key("transactionsRoot").hex(header.transactions_root).key("receiptsRoot").hex(header.receipts_root);
  json.key("stateRoot").hex(header.state_root).key("dbHash").hex(header.state_root).key("logsBloom").hex(bloom);
  json.key("gasLimit").text("0x0").key("gasUsed").quantity(header.gas_used).key("extraData").raw("[]");
  json.key("timestamp").quantity(static_cast<std::uint64_t>(header.timestamp_ms));
  json.key("sealer").quantity(static_cast<std::uint64_t>(header.sealer)).key("sealerList").begin_array();
  for (const NodeId& node : header.sealer_list)
    if (header.number > 0) json.bare_hex(node);
  json.end_array();
  if (shape.is_full) write_block_signatures(json, block.header_signatures);
  if (shape.is_header) return json.end_object().take();
  json.key("transactions").begin_array();
  for (std::size_t i = 0; i < block.transaction_hashes.size(); ++i) {
    if (i < block.transactions.size()) write_transaction(json, block.transactions[i], {{block.hash, header.number, i}});
    else json.hex(block.transaction_hashes[i]);
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::rpc::fisco2
