// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/outbox/responses.hpp"

#include <simdjson.h>

#include "access/sdk/rejection.hpp"
#include "base/hex.hpp"
#include "codec/json_document.hpp"
#include "protocol/ports/accepted_risks.hpp"
#include "protocol/ports/dropped_message.hpp"
#include "protocol/status.hpp"

namespace hanse::outbox {
namespace {

using simdjson::dom::element;

// The element is valid until this thread parses another result.
Result<element> parse_result(const Result<std::string>& json) {
  thread_local simdjson::dom::parser parser;
  if (!json) return pass(json);
  element root;
  if (parse_document(parser, *json).get(root) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the node's result is not JSON");
  if (root.is_null()) return fail(Code::not_found, "the node does not have the requested data");
  return root;
}

std::string_view text_at(const element& root, std::string_view path) {
  std::string_view text;
  return root.at_pointer(path).get(text) == simdjson::SUCCESS ? text : "";
}

Result<U256> amount_at(const element& root, std::string_view path) {
  if (std::uint64_t number = 0; root.at_pointer(path).get(number) == simdjson::SUCCESS) return U256(number);
  return U256::from_text(text_at(root, path));
}

Result<std::uint64_t> number_at(const element& root, std::string_view path) {
  const U256 amount = TRY(amount_at(root, path));
  if (amount > U256(INT64_MAX)) return fail(Code::bad_encoding, "the node returned a number that is out of range");
  return amount.limbs[0];
}

Failure revert_failure(std::string_view reason, std::string_view data) {
  return {Code::execution_reverted, std::string(reason.empty() ? "execution reverted" : reason),
          fmt::format(R"("{}")", to_hex0x(from_hex(data).value_or(Bytes())))};
}

struct KnownError {
  std::string_view heading;  // Ethereum's errors share one code, so clients must match the start of geth's messages.
  Verdict verdict;
  Code code;
};

// A nonce that is in use proves nothing, because the transaction that uses it may be this one.
constexpr KnownError kKnownErrors[] = {
    {"already known", Verdict::accepted, Code::already_in_pool},
    {"already known", Verdict::accepted, Code::already_in_chain},
    {"nonce too low", Verdict::unknown, Code::nonce_used},
    {"replacement transaction underpriced", Verdict::unknown, Code::nonce_used},
    {"duplicate payment", Verdict::unknown, Code::duplicate_payment},
    {"txpool is full", Verdict::unknown, Code::pool_full},
    {"nonce too high", Verdict::unknown, Code::nonce_too_high},
    {"limit exceeded", Verdict::unknown, Code::rate_limited},
    {"access denied", Verdict::rejected, Code::refused},
    {kUnacceptedRisk, Verdict::rejected, Code::refused},
    {"insufficient funds", Verdict::rejected, Code::insufficient_funds},
    {"exceeds block gas limit", Verdict::rejected, Code::gas_limit_too_high},
    {"block limit", Verdict::rejected, Code::block_limit_failed},
    {"transaction underpriced", Verdict::rejected, Code::underpriced},
    {"sender not authorized", Verdict::rejected, Code::sender_frozen},
    {"sender not an eoa", Verdict::rejected, Code::sender_is_contract},
    {"malformed transaction", Verdict::rejected, Code::malformed},
    {"oversized data", Verdict::rejected, Code::too_large},
    {"invalid chain id", Verdict::rejected, Code::wrong_chain_id},
    {"invalid sender", Verdict::rejected, Code::invalid_signature},
    {"transaction value too large", Verdict::rejected, Code::value_too_long},
    {"max initcode size exceeded", Verdict::rejected, Code::init_code_too_long},
    {"intrinsic gas too low", Verdict::rejected, Code::intrinsic_gas_too_low},
};

}  // namespace

std::vector<std::pair<std::string, bool>> members_of(const std::string& object) {
  std::vector<std::pair<std::string, bool>> members;
  const auto root = parse_result(object);
  if (simdjson::dom::object fields; root && root->get(fields) == simdjson::SUCCESS)
    for (const auto& [name, value] : fields) members.emplace_back(name, value.is_null());
  return members;
}

Result<U256> read_amount(const Result<std::string>& json, std::string_view path) {
  return amount_at(TRY(parse_result(json)), path);
}

Result<std::uint64_t> read_number(const Result<std::string>& json, std::string_view path) {
  return number_at(TRY(parse_result(json)), path);
}

Result<std::string> read_text(const Result<std::string>& json, std::string_view path) {
  const std::string_view text = text_at(TRY(parse_result(json)), path);
  if (text.empty()) return fail(Code::bad_encoding, "the node's result lacks {}", path);
  return std::string(text);
}

Result<Receipt> read_receipt(TransactionKind kind, const Result<std::string>& json) {
  const element root = TRY(parse_result(json));
  Receipt receipt{.json = *json};
  receipt.transaction = TRY(fixed_from_hex<Hash::kSize>(text_at(root, "/transactionHash")));
  receipt.sender = TRY(fixed_from_hex<Address::kSize>(text_at(root, "/from")));
  const std::uint64_t status = TRY(number_at(root, "/status"));
  receipt.is_success = status == (kind == TransactionKind::web3 ? 1 : 0);
  receipt.block_number = static_cast<BlockNumber>(TRY(number_at(root, "/blockNumber")));
  if (const auto contract = fixed_from_hex<Address::kSize>(text_at(root, "/contractAddress")))
    receipt.contract = *contract;
  const bool is_web3 = kind == TransactionKind::web3;
  if (!receipt.is_success)
    receipt.failure = revert_failure(text_at(root, is_web3 ? "/failureReason" : "/message"),
                                     text_at(root, is_web3 ? "/revertReason" : "/output"));
  return receipt;
}

Lookup read_payment(const std::string& id, const Result<std::string>& json) {
  constexpr std::int32_t kNotCurrent = -32002;
  if (!json && json.error().cause == Cause::unknown_method) return fail(Code::not_supported, "{}", json.error().text);
  if (!json && json.error().rpc_code == kNotCurrent) return fail(Code::not_current, "{}", json.error().text);
  if (json == "null") return std::nullopt;
  const element root = TRY(parse_result(json));
  Payment payment{.id = id};
  for (const State state : {State::succeeded, State::reverted, State::cancelled, State::expired})
    if (text_at(root, "/status") == name_of(state)) payment.state = state;
  if (!is_final(payment.state) || text_at(root, "/id") != id)
    return fail(Code::bad_encoding, "the node did not return the outcome of payment {}", id);
  payment.transaction = TRY(fixed_from_hex<Hash::kSize>(text_at(root, "/transactionHash")));
  payment.content = TRY(fixed_from_hex<Hash::kSize>(text_at(root, "/digest")));
  payment.block_number = static_cast<BlockNumber>(TRY(number_at(root, "/blockNumber")));
  if (const auto contract = fixed_from_hex<Address::kSize>(text_at(root, "/contractAddress")))
    payment.contract = *contract;
  if (payment.state == State::reverted)
    payment.failure = revert_failure(text_at(root, "/reason"), text_at(root, "/revertData"));
  return payment;
}

Result<std::vector<Hash>> read_block_transactions(const Result<std::string>& json, BlockNumber number) {
  const element root = TRY(parse_result(json));
  simdjson::dom::array items;
  if (number_at(root, "/number") != static_cast<std::uint64_t>(number) ||
      root["transactions"].get(items) != simdjson::SUCCESS)
    return fail(Code::bad_encoding, "the node did not return the transactions of block {}", number);
  std::vector<Hash> hashes;
  for (const element item : items) hashes.push_back(TRY(fixed_from_hex<Hash::kSize>(text_at(item, ""))));
  return hashes;
}

Delivery classify_send_error(TransactionKind kind, const Response& response) {
  constexpr std::int32_t kServerError = -32000;
  const Error& error = response.result.error();
  Delivery delivery{.failure = {error.code, error.text, response.error_data}};
  const auto is = [&](const KnownError& known) {
    if (kind == TransactionKind::web3) return error.rpc_code == kServerError && error.text.starts_with(known.heading);
    return error.rpc_code == std::to_underlying(known.code) ||
           (error.code == known.code && known.code != Code::refused);
  };
  // FISCO BCOS reports these with a receipt's status.
  const auto is_status = [&](TransactionStatus status) { return error.rpc_code == number_of(status); };
  if (error.text.contains(kDroppedFromPool)) return delivery;
  if (const auto* known = std::ranges::find_if(kKnownErrors, is); known != std::end(kKnownErrors))
    return {known->verdict, {known->code, error.text, response.error_data}};
  if (sdk::is_access_error(error) || error.cause == Cause::unknown_method ||
      is_status(TransactionStatus::account_frozen) || is_status(TransactionStatus::account_abolished) ||
      is_status(TransactionStatus::out_of_gas))
    delivery.verdict = Verdict::rejected;
  return delivery;
}

}  // namespace hanse::outbox
