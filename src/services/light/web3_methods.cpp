// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Ethereum's methods. Responses are built by the node's JSON writers, from verified values only.
#include "access/rpc/version.hpp"
#include "access/rpc/web3/errors.hpp"
#include "access/rpc/web3/handlers.hpp"
#include "access/rpc/web3/payments.hpp"
#include "access/rpc/web3/shapes.hpp"
#include "protocol/ethereum/ethereum_header.hpp"
#include "services/light/methods.hpp"
#include "services/light/proven_state.hpp"
#include "services/light/run_call.hpp"
#include "services/light/upstream_answer.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::light {
namespace {

using rpc::Outcome;
using rpc::Params;
namespace web3 = rpc::web3;

Outcome null_or_refusal(const Error& error) {
  return error.code == Code::not_found ? Outcome("null") : refusal_of(error);
}

Response client_version(const Context&, Params&) {
  return JsonWriter().text(fmt::format("hanse-light/{}", kVersion)).take();
}

Response from_config(const Context& context, std::string (*write)(const GroupConfig&)) {
  const auto block = TRY(context.chain.newest());
  return write(TRY(context.chain.config_after(*block)));
}

// The chain id is a setting, which may differ from the genesis.
Response chain_id(const Context& context, Params&) {
  return from_config(context,
                     [](const GroupConfig& config) { return JsonWriter().quantity(config.web3_chain_id).take(); });
}

Response net_version(const Context& context, Params&) {
  return from_config(context, [](const GroupConfig& config) { return fmt::format("\"{}\"", config.web3_chain_id); });
}

Response gas_price(const Context& context, Params&) {
  return from_config(context, [](const GroupConfig& config) { return JsonWriter().quantity(config.gas_price).take(); });
}

Response base_fee(const Context&, Params&) { return R"("0x0")"; }

Response syncing(const Context& context, Params&) {
  const HeadStatus head = context.chain.head_status();
  if (!head.error) return "false";
  JsonWriter json;
  json.begin_object();
  for (const char* key : {"startingBlock", "currentBlock", "highestBlock"})
    json.key(key).quantity(static_cast<std::uint64_t>(head.number));
  if (head.age) json.key("headAgeMs").quantity(static_cast<std::uint64_t>(head.age->count()));
  else json.key("headAgeMs").null();
  return json.end_object().take();
}

Response block_number(const Context& context, Params&) {
  const auto block = TRY(context.chain.newest());
  return JsonWriter().quantity(static_cast<std::uint64_t>(block->header.number)).take();
}

// Foundry's cast estimates fees from this. It returns one block, which the specification allows, and each reward is
// the group's current gas price.
Response fee_history(const Context& context, Params& params) {
  const port::BlockRef newest = params.block_ref(1, "newest block");
  const std::size_t reward_count = params.numbers(2, "percentiles").size();
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.block(newest));
  if (block->old_chain_id)
    return fail(Code::not_supported, "the light client has no fee history for imported blocks; ask a node");
  const auto latest = TRY(context.chain.newest());
  const auto config = TRY(context.chain.config_after(*latest));
  const BlockHeader& header = block->header;
  const double ratio = static_cast<double>(header.gas_used) / static_cast<double>(block->config.block_gas_limit);
  JsonWriter json;
  json.begin_object().key("oldestBlock").quantity(static_cast<std::uint64_t>(header.number));
  json.key("baseFeePerGas").raw(R"(["0x0","0x0"])").key("gasUsedRatio").raw(fmt::format("[{}]", ratio));
  json.key("reward").begin_array().begin_array();
  for (std::size_t i = 0; i < reward_count; ++i) json.quantity(config.gas_price);
  return json.end_array().end_array().end_object().take();
}

// Parses an address at index 0 and a block at index `place`, and calls `read` on the state after that block.
Response from_state(const Context& context, Params& params, std::size_t place,
                    const std::function<Response(const ProvenState&, const Address&)>& read) {
  const Address address = params.address(0, "address");
  const port::BlockRef at = params.block_ref(place, "block");
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.block(at));
  return read(ProvenState(context.chain, block, context.is_late), address);
}

std::string hex_json(BytesView bytes) { return JsonWriter().hex(bytes).take(); }

Response get_balance(const Context& context, Params& params) {
  return from_state(context, params, 1, [](const ProvenState& state, const Address& address) -> Response {
    const auto account = TRY(state.account(address));
    return JsonWriter().quantity(account.balance).take();
  });
}

Response get_transaction_count(const Context& context, Params& params) {
  return from_state(context, params, 1, [](const ProvenState& state, const Address& address) -> Response {
    const auto account = TRY(state.account(address));
    return JsonWriter().quantity(account.nonce).take();
  });
}

Response get_code(const Context& context, Params& params) {
  return from_state(context, params, 1, [](const ProvenState& state, const Address& address) -> Response {
    return hex_json(TRY(state.code(address)));
  });
}

Response get_storage_at(const Context& context, Params& params) {
  const Hash slot = params.slot(1, "slot");
  return from_state(context, params, 2, [&](const ProvenState& state, const Address& address) -> Response {
    return hex_json(TRY(state.slot(address, slot)));
  });
}

Response get_storage_values(const Context& context, Params& params) {
  const std::vector<AccessListEntry> accounts = params.slots_by_account(0);
  const port::BlockRef at = params.block_ref(1, "block");
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.block(at));
  const ProvenState state(context.chain, block, context.is_late);
  JsonWriter json;
  json.begin_object();
  for (const auto& [address, slots] : accounts) {
    json.key(to_hex0x(address)).begin_array();
    for (const Hash& slot : slots) json.hex(TRY(state.slot(address, slot)));
    json.end_array();
  }
  return json.end_object().take();
}

Response get_proof(const Context& context, Params& params) {
  const Address address = params.address(0, "address");
  std::vector<Hash> slots;
  for (const proof::SlotClaim& one : params.slots(1)) slots.push_back(one.slot);
  const std::vector<std::string> keys = params.texts(1, "slots");
  const port::BlockRef at = params.block_ref(2, "block");
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.block(at));
  if (context.chain.listed_state(*block) != nullptr)
    return rpc::refuse(web3::kServerError,
                       "the light client has no proofs for the genesis block; request block 1 or later");
  const auto shown = TRY(context.chain.account(*block, address, slots));
  return web3::account_proof_json(shown.claim, shown.proven.account, shown.proven.slots, keys);
}

Response eth_call(const Context& context, Params& params) {
  const port::CallContract call = web3::call_with_overrides(params);
  if (!params.ok()) return params.refusal();
  const auto reply = TRY(run_call(context.chain, call, context.is_late));
  if (reply.status != 0) return std::unexpected(web3::call_error(reply));
  return hex_json(reply.output);
}

Response estimate_gas(const Context& context, Params& params) {
  port::CallContract call = web3::call_to_estimate(web3::call_with_overrides(params));
  if (!params.ok()) return params.refusal();
  const auto reply = TRY(run_estimate(context.chain, std::move(call), context.is_late));
  if (reply.status != 0) return std::unexpected(web3::call_error(reply));
  return JsonWriter().quantity(reply.gas_used).take();
}

web3::Place place_of(const Included& included) {
  const BlockHeader& header = included.block->header;
  return {web3_hash_of(header, included.block->hash), header.number, included.receipt.transaction_index,
          header.timestamp_ms};
}

Response get_transaction_by_hash(const Context& context, Params& params) {
  const Hash hash = params.hash(0, "transaction hash");
  if (!params.ok()) return params.refusal();
  const auto included = context.chain.transaction(hash);
  if (!included) return null_or_refusal(included.error());
  const web3::Place place = place_of(*included);
  JsonWriter json;
  web3::write_transaction(json, included->transaction, &included->receipt, &place);
  return json.take();
}

// A client that gets null waits for the next block, which an idle group never produces. Nodes therefore delay their
// response while the transaction is pending. That response is only a signal to request the proof again.
void wait_while_in_pool(const Context& context, const Hash& hash) {
  const Request request{"eth_getTransactionReceipt", fmt::format("[{}]", hex_json(hash)), true};
  std::ignore = context.chain.upstreams().first<std::string>([&](Upstream& upstream) { return upstream.ask(request); });
}

Response get_transaction_receipt(const Context& context, Params& params) {
  const Hash hash = params.hash(0, "transaction hash");
  if (!params.ok()) return params.refusal();
  auto included = context.chain.transaction(hash);
  if (!included && included.error().code == Code::not_found && !context.chain.is_native()) {
    wait_while_in_pool(context, hash);
    included = context.chain.transaction(hash);
  }
  if (!included) return null_or_refusal(included.error());
  JsonWriter json;
  web3::write_receipt(json, included->transaction, included->receipt, place_of(*included));
  std::string text = json.take();
  constexpr std::string_view kNoPrice = R"("effectiveGasPrice":"0x0")";
  if (const std::size_t at = text.find(kNoPrice);
      at != std::string::npos && !is_price_proven(*included->block, included->transaction))
    text.replace(at, kNoPrice.size(), R"("effectiveGasPrice":null)");
  return text;
}

Response block_json(const Context& context, const port::BlockRef& at, Params& params) {
  const bool is_full = params.boolean_or(1, "full transactions", false);
  if (!params.ok()) return params.refusal();
  const auto block = context.chain.block(at);
  if (!block) return null_or_refusal(block.error());
  const auto body = TRY(context.chain.body(**block));
  web3::WholeBlock whole{{(*block)->header, (*block)->hash}, body->receipts, (*block)->config.block_gas_limit};
  whole.block.size = header_message(whole.block.header).size();
  for (const Transaction& tx : body->transactions) {
    if (is_full) TRY(proof::check_sender_is_proven(**block, tx));
    whole.block.transaction_hashes.push_back(tx.hash);
    whole.block.size += std::max(tx.encoded.size(), tx.input.size());
  }
  if (is_full || (*block)->old_chain_id) whole.block.transactions = body->transactions;
  JsonWriter json;
  web3::write_block(json, whole, is_full);
  return json.take();
}

Response get_block_by_number(const Context& context, Params& params) {
  return block_json(context, params.block_ref(0, "block"), params);
}
Response get_block_by_hash(const Context& context, Params& params) {
  return block_json(context, params.hash(0, "block hash"), params);
}

Response send_raw_transaction(const Context& context, Params& params) {
  const Bytes bytes = params.bytes(0, "signed transaction");
  if (!params.ok()) return params.refusal();
  if (context.chain.is_native())
    return rpc::refuse(web3::kServerError, "the upstreams are native ports; use sendTransaction");
  const Outcome sent = forward_to_all(context, {"eth_sendRawTransaction", fmt::format("[{}]", hex_json(bytes))});
  return sent ? hex_json(keccak256(bytes)) : sent;
}

constexpr Method kWeb3Methods[] = {
    {"web3_clientVersion", client_version},
    {"eth_chainId", chain_id},
    {"net_version", net_version},
    {"eth_blockNumber", block_number},
    {"eth_syncing", syncing},
    {"eth_gasPrice", gas_price},
    {"eth_maxPriorityFeePerGas", gas_price},
    {"eth_baseFee", base_fee},
    {"eth_feeHistory", fee_history},
    {"eth_getBalance", get_balance},
    {"eth_getTransactionCount", get_transaction_count},
    {"eth_getCode", get_code},
    {"eth_getStorageAt", get_storage_at},
    {"eth_getStorageValues", get_storage_values},
    {"eth_getProof", get_proof},
    {"eth_call", eth_call},
    {"eth_estimateGas", estimate_gas},
    {"eth_getTransactionByHash", get_transaction_by_hash},
    {"eth_getTransactionReceipt", get_transaction_receipt},
    {"eth_getBlockByNumber", get_block_by_number},
    {"eth_getBlockByHash", get_block_by_hash},
    {"hanse_getPayment", get_payment},
    {"eth_sendRawTransaction", send_raw_transaction},
};

}  // namespace

std::span<const Method> web3_methods() { return kWeb3Methods; }

Response get_payment(const Context& context, Params& params) {
  const port::GetPayment query = web3::read_payment_query(params);
  if (!params.ok()) return params.refusal();
  const auto block = TRY(context.chain.latest());
  const auto config = TRY(context.chain.config_after(*block));
  if (!has_payment_ids(config.features))
    return web3::payment_outcome(query.id, fail(Code::not_supported, "the group lacks {}", kPaymentIdsKey));
  const ProvenState state(context.chain, block, context.is_late);
  const auto record = TRY(state::find_payment(state, query.sender, payment_key(config.suite, query.id)));
  return web3::payment_outcome(query.id, port::GetPayment::Reply{record});
}

std::unexpected<rpc::RpcError> refusal_of(const Error& error) {
  rpc::RpcError refusal = web3::node_error(error);
  if (refusal.code == rpc::kInternalError) refusal.code = web3::kServerError;  // the upstreams failed, not this program
  return std::unexpected(std::move(refusal));
}

Outcome forward_to_all(const Context& context, const Request& request) {
  std::optional<rpc::RpcError> refusal;
  const auto sent =
      context.chain.upstreams().query_all(request, [&](Upstream&, const Outcome& outcome) -> Result<void> {
        if (outcome) return {};
        if (!refusal) refusal = outcome.error();
        return std::unexpected(error_of(outcome.error()));
      });
  if (sent) return "null";
  return refusal ? std::unexpected(*refusal) : refusal_of(sent.error());
}

}  // namespace hanse::light
