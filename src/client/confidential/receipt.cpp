// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/receipt.hpp"

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"
#include "client/prover/prover.hpp"
#include "codec/json_depth.hpp"
#include "codec/json_writer.hpp"
#include "computing/confidential/verifier.hpp"

namespace hanse::wallet {
namespace {

constexpr std::size_t kReceiptMemberCount = 11;
constexpr int kReceiptDepthMax = 7;

// A payment as the proven event describes it.
struct LoggedPayment {
  std::uint32_t log_index = 0;
  Address from, to;
  confidential::Bucket refund;
  std::string reference;
};

Result<std::vector<LoggedPayment>> logged_payments(const proof::Proven& proven, const Address& token) {
  const auto* const transaction = std::get_if<proof::ProvenTransaction>(&proven.fact);
  if (transaction == nullptr || !transaction->receipt || !transaction->receipt->succeeded)
    return fail(Code::refused, "the proof does not show a successful transaction");
  const Hash event = hash_of(proven.config.suite, as_bytes(kPaymentEvent));
  std::vector<LoggedPayment> payments;
  for (std::uint32_t i = 0; i < transaction->receipt->logs.size(); ++i) {
    const LogEntry& log = transaction->receipt->logs[i];
    if (log.address != token || log.topics.size() != 3 || log.topics[0] != event) continue;
    const auto payment = decode_payment_event(log.topics, log.data);
    if (!payment) return fail(Code::refused, "event {} is malformed", i);
    payments.push_back(
        {i, payment->from, payment->to, confidential::refund_of(payment->encrypted), payment->reference});
  }
  return payments;
}

Hash proven_domain(const proof::Proven& proven, const Address& token) {
  return confidential::domain_of(proven.config.chain_id, proven.config.group_id, proven.config.web3_chain_id, token);
}

const Hash& proven_hash(const proof::Proven& proven) {
  return std::get<proof::ProvenTransaction>(proven.fact).transaction.hash;
}

Bytes receipt_context(const LoggedPayment& payment) {
  Bytes context{static_cast<std::uint8_t>(Operation::receipt)};
  append(context, payment.from);
  append(context, payment.to);
  return context;
}

std::unexpected<Error> invalid_member(const char* name) {
  return fail(Code::bad_encoding, "invalid receipt: \"{}\" is missing or malformed", name);
}

std::string text_member(const nlohmann::json& file, const char* name) {
  return file.contains(name) && file[name].is_string() ? file[name].get<std::string>() : "";
}

template <std::size_t N>
Result<void> read_member(const nlohmann::json& file, const char* name, FixedBytes<N>& value) {
  const auto parsed = fixed_from_hex<N>(text_member(file, name));
  if (!parsed) return invalid_member(name);
  value = *parsed;
  return {};
}

// A duplicate member could show a person another amount than the one that was verified.
Result<nlohmann::json> parse_members(const std::string& text) {
  if (text.contains('\0') || exceeds_json_depth(text, kReceiptDepthMax))
    return fail(Code::bad_encoding, "invalid receipt: it contains a NUL byte or is nested too deeply");
  std::size_t key_count = 0;
  const auto count_keys = [&key_count](int depth, nlohmann::json::parse_event_t event, const nlohmann::json&) {
    if (depth == 1 && event == nlohmann::json::parse_event_t::key) ++key_count;
    return true;
  };
  nlohmann::json file = nlohmann::json::parse(text, count_keys, false);
  if (!file.is_object()) return fail(Code::bad_encoding, "invalid receipt: it is not a JSON object");
  if (file.value("version", nlohmann::json()) != 1) return invalid_member("version");
  if (key_count > kReceiptMemberCount)
    return fail(Code::bad_encoding, "invalid receipt: it has an unknown or duplicate member");
  return Result<nlohmann::json>(std::in_place, std::move(file));
}

}  // namespace

std::string format_receipt(const PaymentReceipt& receipt) {
  JsonWriter json;
  json.begin_object().key("version").number(std::uint64_t{1}).key("domain").hex(receipt.domain);
  json.key("token").hex(receipt.token).key("transaction").hex(receipt.transaction);
  json.key("log_index").number(std::uint64_t{receipt.log_index}).key("from").hex(receipt.from);
  json.key("to").hex(receipt.to).key("amount").text(std::to_string(receipt.amount)).key("key").hex(receipt.key);
  return json.key("proof").hex(receipt.proof).key("inclusion").raw(receipt.inclusion).end_object().take() + "\n";
}

Result<PaymentReceipt> parse_receipt(std::string_view saved) {
  const std::string text = TRY(decode_text(saved, "the receipt"));
  const nlohmann::json file = TRY(parse_members(text));
  PaymentReceipt receipt;
  TRY(read_member(file, "domain", receipt.domain));
  TRY(read_member(file, "token", receipt.token));
  TRY(read_member(file, "transaction", receipt.transaction));
  TRY(read_member(file, "from", receipt.from));
  TRY(read_member(file, "to", receipt.to));
  TRY(read_member(file, "key", receipt.key));
  const auto log_index = parse_int<std::uint32_t>(file.value("log_index", nlohmann::json()).dump());
  const auto amount = parse_int<std::uint64_t>(text_member(file, "amount"));
  const auto disclosure = from_hex(text_member(file, "proof"));
  if (!log_index) return invalid_member("log_index");
  if (!amount) return invalid_member("amount");
  if (!disclosure || disclosure->empty()) return invalid_member("proof");
  if (!file.contains("inclusion") || !file["inclusion"].is_object()) return invalid_member("inclusion");
  receipt.log_index = *log_index;
  receipt.amount = *amount;
  receipt.proof = *disclosure;
  receipt.inclusion = file["inclusion"].dump();
  return receipt;
}

Result<ProvenPayment> make_receipt(Token& token, const Address& payer, const confidential::SecretKey& key,
                                   const std::string& transaction, std::optional<std::uint32_t> log_index) {
  PaymentReceipt receipt{.token = token.address(), .from = payer, .key = key.public_key()};
  auto inclusion = TRY(client::fetch_proof({.endpoint = token.endpoint(), .receipt = transaction}, receipt.inclusion));
  auto payments = TRY(logged_payments(inclusion.proven, token.address()));
  std::erase_if(payments, [&](const LoggedPayment& one) {
    return one.from != payer || log_index.value_or(one.log_index) != one.log_index;
  });
  if (payments.empty())
    return fail(Code::not_found,
                "found no confidential payment from {} in that transaction; for a hold, name the "
                "transaction that released it",
                to_hex0x(payer));
  if (payments.size() > 1)
    return fail(Code::bad_request, "the transaction has {} payments from {}; choose one, such as --event {}",
                payments.size(), to_hex0x(payer), payments.front().log_index);
  const LoggedPayment& payment = payments.front();
  const auto amount = confidential::decrypt(key, confidential::Reader::owner, payment.refund, 1);
  if (!amount) return fail(Code::bad_key, "this is not the encryption key of {}", to_hex0x(payer));
  receipt.domain = proven_domain(inclusion.proven, token.address());
  receipt.transaction = proven_hash(inclusion.proven);
  receipt.to = payment.to;
  receipt.log_index = payment.log_index;
  receipt.amount = *amount;
  receipt.proof = TRY(confidential::prove_disclosure(receipt.domain, key, confidential::Reader::owner,
                                                     {&payment.refund, 1}, *amount, receipt_context(payment)));
  return ProvenPayment{std::move(receipt), payment.reference, std::move(inclusion)};
}

// The key needs no proof of registration: only the key that an amount was encrypted for can open its ciphertext.
Result<ProvenPayment> verify_receipt(const PaymentReceipt& receipt, const Address& token,
                                     const client::ProofRequest& trust) {
  if (receipt.token != token)
    return fail(Code::refused, "the receipt is for another token, {}", to_hex0x(receipt.token));
  auto inclusion = TRY(client::check_proof_text(trust, receipt.inclusion));
  const auto payments = TRY(logged_payments(inclusion.proven, token));
  const auto payment = std::ranges::find(payments, receipt.log_index, &LoggedPayment::log_index);
  if (payment == payments.end() || payment->from != receipt.from || payment->to != receipt.to ||
      proven_hash(inclusion.proven) != receipt.transaction || proven_domain(inclusion.proven, token) != receipt.domain)
    return fail(Code::refused, "invalid receipt: it does not match the proven transaction");
  if (!confidential::verify_disclosure(receipt.domain, receipt.key, confidential::Reader::owner, {&payment->refund, 1},
                                       receipt.amount, receipt_context(*payment), receipt.proof))
    return fail(Code::refused, "invalid receipt: its proof does not show that this amount was paid");
  return ProvenPayment{receipt, payment->reference, std::move(inclusion)};
}

}  // namespace hanse::wallet
