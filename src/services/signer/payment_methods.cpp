// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/payment_methods.hpp"

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/outbox/responses.hpp"

namespace hanse::signer {
namespace {

using Kind = SenderRequest::Kind;
using outbox::State;

constexpr int kReverted = 3, kRefused = -32000, kOutcomeUnknown = -32002, kNotSent = -32003, kKeyReused = -32004;

// A misspelt or misplaced ID must not pass for a missing one, because a retry would then pay twice.
std::string read_id(const std::string& object, const std::optional<std::string>& header_key, rpc::Params& params) {
  constexpr std::string_view kMembers[] = {"from",
                                           "to",
                                           "value",
                                           "data",
                                           "input",
                                           "gas",
                                           "gasPrice",
                                           "maxFeePerGas",
                                           "maxPriorityFeePerGas",
                                           "chainId",
                                           "type",
                                           "accessList",
                                           "authorizationList",
                                           "nonce",
                                           "abi"};
  std::optional<std::string> id;
  for (const auto& [name, is_null] : outbox::members_of(object)) {
    if (name == "idempotencyKey") id = outbox::read_text(object, "/idempotencyKey").value_or("");
    else if (!is_null && std::ranges::count(kMembers, name) == 0)
      params.refuse(
          fmt::format("invalid params: unknown member {:.64}; the ID's member is idempotencyKey", printable(name)));
  }
  if (params.size() > 1) params.refuse("invalid params: idempotencyKey belongs in the transaction object");
  if (header_key && params.in_batch())
    params.refuse("invalid params: a batch cannot have an Idempotency-Key header; use idempotencyKey");
  if (header_key && id && id != header_key)
    params.refuse("invalid params: the Idempotency-Key header differs from idempotencyKey");
  return id.value_or(header_key.value_or(outbox::random_id()));
}

PaymentRequest read_transaction(const Caller& caller, TransactionKind kind,
                                const std::optional<std::string>& header_key, rpc::Params& params) {
  rpc::TransactionParam param = params.transaction(0);
  if (!params.ok()) return {};
  const std::string object = params.json(0, "transaction");
  if (param.nonce) params.refuse("invalid params: leave out the nonce, because the signer assigns it");
  if (!param.call.authorizations.empty() || !param.call.access_list.empty())
    params.refuse("invalid params: the signer does not send access lists or EIP-7702 transactions");
  if (param.call.input.size() > kTransactionBytesMax)
    params.refuse(fmt::format("invalid params: oversized data (limit {} bytes)", kTransactionBytesMax));
  std::string id = read_id(object, header_key, params);

  const port::CallContract& call = param.call;
  const auto allowed = check_rights(caller, {.kind = kind, .sender = call.from, .to = call.to, .value = call.value});
  if (!allowed) params.refuse(allowed.error().text, kRefused);
  outbox::Payment payment{.id = std::move(id), .caller = caller.name};
  payment.call = {.to = call.to, .value = call.value, .input = std::move(param.call.input)};
  payment.call.abi = outbox::read_text(object, "/abi").value_or("");
  payment.call.gas_limit = call.gas_limit;
  payment.call.fee_max = param.gas_price ? param.gas_price : param.max_fee;
  payment.call.chain_id = call.chain_id;
  payment.digest = digest_of(payment.call);
  return {call.from, {Kind::send, std::move(payment)}};
}

}  // namespace

bool is_payment_method(std::string_view method) {
  return method == "eth_sendTransaction" || method == "hanse_getPayment" || method == "hanse_cancelPayment";
}

PaymentRequest read_payment_request(const Caller& caller, TransactionKind kind, std::string_view method,
                                    const std::optional<std::string>& header_key, rpc::Params& params) {
  PaymentRequest read;
  if (method == "eth_sendTransaction") {
    read = read_transaction(caller, kind, header_key, params);
  } else {
    read.account = params.address(0, "account");
    read.request.kind = method == "hanse_getPayment" ? Kind::get : Kind::cancel;
    read.request.payment = {.id = params.text(1, "idempotency key"), .caller = caller.name};
    read.request.may_cancel_any = caller.is_unlimited;
    if (std::ranges::count(caller.accounts, read.account) == 0)
      params.refuse(fmt::format("{} is not allowed to sign as {}", caller.name, to_hex0x(read.account)), kRefused);
  }
  if (const auto valid = outbox::check_id(read.request.payment.id); !valid)
    params.refuse("invalid params: " + valid.error().text);
  return read;
}

rpc::Outcome render_payment(Kind kind, const Result<void>& result, const outbox::Payment& payment) {
  const auto refuse = [&](int code, const std::string& text) {
    const std::string hash = payment.transaction ? ", transaction " + to_hex0x(*payment.transaction) : "";
    return rpc::refuse(code, fmt::format("{} (idempotency key {}{})", text, payment.id, hash), to_json(payment));
  };
  if (!result) {
    const Error& error = result.error();
    if (error.code == Code::not_found) return "null";
    if (error.code == Code::refused) return rpc::refuse(kRefused, error.text);
    if (error.code == Code::in_use) return refuse(kKeyReused, error.text);
    return refuse(
        kOutcomeUnknown,
        fmt::format("the outcome is unknown: {}; repeat the request with the same idempotency key", error.text));
  }
  if (kind != Kind::send) return to_json(payment);
  if (payment.state <= State::reverted && payment.transaction)
    return fmt::format(R"("{}")", to_hex0x(*payment.transaction));
  if (!payment.failure) return refuse(kNotSent, "the payment was cancelled");
  if (payment.failure->code == Code::execution_reverted)
    return rpc::refuse(kReverted, payment.failure->text, payment.failure->data);
  return refuse(kNotSent, payment.failure->text + "; the payment was not executed, and never will be");
}

bool is_read_method(std::string_view method) {
  constexpr std::string_view kPrefixes[] = {"eth_get",
                                            "eth_call",
                                            "eth_estimateGas",
                                            "eth_chainId",
                                            "eth_blockNumber",
                                            "eth_gasPrice",
                                            "eth_syncing",
                                            "eth_feeHistory",
                                            "eth_maxPriorityFeePerGas",
                                            "eth_new",
                                            "eth_uninstallFilter",
                                            "eth_createAccessList",
                                            "net_",
                                            "web3_",
                                            "get",
                                            "call"};
  return std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return method.starts_with(prefix); });
}

}  // namespace hanse::signer
