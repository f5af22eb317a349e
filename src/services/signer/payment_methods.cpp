// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/signer/payment_methods.hpp"

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "client/outbox/responses.hpp"
#include "client/requests/token_errors.hpp"

namespace hanse::signer {
namespace {

using Kind = SenderRequest::Kind;
using outbox::State;

constexpr int kReverted = 3, kRefused = -32000, kOutcomeUnknown = -32002, kNeverExecuted = -32003, kKeyReused = -32004;

std::string read_id(std::string_view text, rpc::Params& params) {
  const auto id = parse_payment_id(text);
  if (!id) params.refuse("invalid params: " + id.error().text + ", in a string");
  return id.value_or("");
}

// A misspelt or misplaced ID must not pass for a missing one, because a retry could then pay twice.
void check_members(const std::string& object, rpc::Params& params) {
  // clang-format off: a table
  constexpr std::string_view kMembers[] = {
      "from", "to", "value", "data", "input", "gas", "gasPrice", "maxFeePerGas", "maxPriorityFeePerGas", "chainId",
      "type", "accessList", "authorizationList", "nonce", "abi", "idempotencyKey", "deadline"};
  // clang-format on
  for (const auto& [name, is_null] : outbox::members_of(object))
    if (!is_null && std::ranges::count(kMembers, name) == 0)
      params.refuse(
          fmt::format("invalid params: unknown member {:.64}; the ID's member is idempotencyKey", printable(name)));
  if (params.size() > 1) params.refuse("invalid params: idempotencyKey belongs in the transaction object");
}

PaymentRequest read_transaction(const Caller& caller, TransactionKind kind,
                                const std::optional<std::string>& header_key, rpc::Params& params) {
  rpc::TransactionParam param = params.transaction(0);
  if (!params.ok()) return {};
  const std::string object = params.json(0, "transaction");
  if (param.nonce && kind == TransactionKind::native)
    params.refuse("invalid params: leave out the nonce, because this signer sends FISCO BCOS transactions");
  if (!param.call.authorizations.empty() || !param.call.access_list.empty())
    params.refuse(
        "invalid params: the signer does not send access lists or EIP-7702 transactions; give the payment's "
        "ID as idempotencyKey");
  if (param.call.input.size() > kTransactionBytesMax)
    params.refuse(fmt::format("invalid params: oversized data (limit {} bytes)", kTransactionBytesMax));
  check_members(object, params);
  const GivenId given = read_payment_id(header_key, params);

  const port::CallContract& call = param.call;
  const Transaction tx{.kind = kind, .sender = call.from, .to = call.to, .value = call.value, .input = call.input};
  if (const auto allowed = check_rights(caller, tx); !allowed) params.refuse(allowed.error().text, kRefused);
  if (caller.must_send_through_signer() && (param.nonce || !given.id))
    params.refuse("invalid params: a caller with a daily limit or approvals needs idempotencyKey, and no nonce");
  if (!given.id && !param.nonce && !caller.may_omit_ids)
    params.refuse(
        "invalid params: add idempotencyKey or a nonce, because a library that retries would pay twice; see "
        "docs/develop/exactly-once.md");
  outbox::Payment payment{.caller = caller.name};
  payment.call = {.to = call.to, .value = call.value, .input = std::move(param.call.input)};
  payment.call.abi = outbox::read_text(object, "/abi").value_or("");
  payment.call.gas_limit = call.gas_limit;
  payment.call.fee_max = param.gas_price ? param.gas_price : param.max_fee;
  payment.call.chain_id = call.chain_id;
  payment.call.deadline_s = given.deadline_s;
  payment.call.nonce = param.nonce;
  payment.digest = digest_of(payment.call);
  payment.id = given.id      ? *given.id
               : param.nonce ? fmt::format("nonce-{}-{:.16}", *param.nonce, to_hex(payment.digest))
                             : outbox::random_id();
  return {call.from, {.payment = std::move(payment), .needs_approval = needs_approval(caller, tx)}};
}

}  // namespace

GivenId read_payment_id(const std::optional<std::string>& header_key, rpc::Params& params) {
  GivenId given;
  if (!params.ok()) return given;
  const std::string object = params.json(0, "transaction");
  for (const auto& [name, is_null] : outbox::members_of(object)) {
    if (name == "idempotencyKey") given.id = read_id(outbox::read_text(object, "/idempotencyKey").value_or(""), params);
    if (name != "deadline" || is_null) continue;
    // A time in milliseconds would never pass.
    constexpr std::uint64_t kYear5138 = 100'000'000'000;
    given.deadline_s = outbox::read_number(object, "/deadline").value_or(0);
    if (given.deadline_s == 0 || given.deadline_s >= kYear5138)
      params.refuse("invalid params: deadline must be a Unix time in seconds");
  }
  if (header_key) {
    const std::string id = read_id(*header_key, params);
    if (params.in_batch())
      params.refuse("invalid params: a batch cannot have an Idempotency-Key header; use idempotencyKey");
    if (given.id.value_or(id) != id)
      params.refuse("invalid params: the Idempotency-Key header differs from idempotencyKey");
    given.id = id;
  }
  if (given.deadline_s != 0 && !given.id) params.refuse("invalid params: a deadline needs idempotencyKey");
  return given;
}

bool is_payment_method(std::string_view method) {
  return method == "eth_sendTransaction" || method == "hanse_getPayment" || method == "hanse_cancelPayment" ||
         method == "hanse_approvePayment" || method == "hanse_listPayments";
}

PaymentRequest read_payment_request(const Caller& caller, TransactionKind kind, std::string_view method,
                                    const std::optional<std::string>& header_key, rpc::Params& params) {
  if (method == "eth_sendTransaction") return read_transaction(caller, kind, header_key, params);
  PaymentRequest read{params.address(0, "account"),
                      {.kind = Kind::list, .may_cancel_any = caller.is_unlimited || caller.is_approver}};
  if (std::ranges::count(caller.accounts, read.account) == 0)
    params.refuse(fmt::format("{} is not allowed to sign as {}", caller.name, to_hex0x(read.account)), kRefused);
  if (method == "hanse_listPayments") return read;
  read.request.kind = method == "hanse_getPayment" ? Kind::get : Kind::cancel;
  read.request.payment = {.id = read_id(params.text(1, "idempotency key"), params), .caller = caller.name};
  if (method == "hanse_approvePayment") {
    if (!caller.is_approver) params.refuse(fmt::format("{} may not approve payments", caller.name), kRefused);
    read.request.kind = Kind::approve;
    read.request.payment.digest = params.hash(2, "digest");
  }
  return read;
}

std::string render_payments(const Caller& caller, std::span<const outbox::Payment> held,
                            std::span<const outbox::Payment> pending) {
  JsonWriter json;
  json.begin_array();
  for (const auto& [status, payments] : {std::pair("awaiting_approval", held), std::pair("pending", pending)}) {
    for (const outbox::Payment& one : payments) {
      if (one.caller != caller.name && !caller.is_approver && !caller.is_unlimited) continue;
      json.begin_object().key("id").text(one.id).key("status").text(status).key("caller").text(one.caller);
      json.key("digest").hex(one.digest).key("value").quantity(one.call.value).key("data").hex(one.call.input);
      one.call.to ? json.key("to").hex(*one.call.to) : json.key("to").null();
      write_token_payments(json, one.call.input);
      json.end_object();
    }
  }
  return json.end_array().take();
}

rpc::Outcome render_payment(Kind kind, const Result<void>& result, const outbox::Payment& outcome) {
  const outbox::Payment payment = client::with_token_error_name(outcome);
  const auto refuse = [&](int code, const std::string& text) {
    const bool is_known = payment.state != State::pending || !payment.digest.is_zero();
    const std::string hash = payment.transaction ? ", transaction " + to_hex0x(*payment.transaction) : "";
    return rpc::refuse(code, fmt::format("{} (idempotency key {}{})", text, payment.id, hash),
                       is_known ? to_json(payment) : "");
  };
  if (!result) {
    const Error& error = result.error();
    if (error.code == Code::not_found) return "null";
    if (error.rpc_code == kNeedsApproval) return refuse(kNeedsApproval, error.text);
    if (error.code == Code::refused) return rpc::refuse(kRefused, error.text);
    if (error.code == Code::in_use) return refuse(kKeyReused, error.text);
    return refuse(
        kOutcomeUnknown,
        fmt::format("the outcome is unknown: {}; repeat the request with the same idempotency key", error.text));
  }
  if (kind == Kind::get || (kind == Kind::cancel && is_final(payment.state))) return to_json(payment);
  if (payment.state == State::succeeded && payment.transaction)
    return fmt::format(R"("{}")", to_hex0x(*payment.transaction));
  const outbox::Failure failure = payment.failure.value_or(outbox::Failure());
  const bool is_unsent = payment.state == State::not_sent;
  std::string where = "; the request was not sent, and can be repeated";
  if (!is_unsent) where = fmt::format(" (transaction {})", to_hex0x(payment.transaction.value_or(Hash())));
  if (payment.state == State::reverted || (is_unsent && failure.code == Code::execution_reverted))
    return rpc::refuse(kReverted, failure.text + where, failure.data.empty() ? R"("0x")" : failure.data);
  if (is_unsent) return refuse(kRefused, failure.text + where);
  return refuse(kNeverExecuted, fmt::format("the payment {}, and will never be executed{}",
                                            payment.state == State::expired ? "has expired" : "was cancelled",
                                            payment.failure ? ": " + failure.text : ""));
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
