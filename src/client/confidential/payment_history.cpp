// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/payment_history.hpp"

#include <map>
#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::wallet {
namespace {

using PaymentsInOrder = std::map<std::pair<BlockNumber, std::uint64_t>, PastPayment>;

// Returns the value at a JSON pointer as text, or nothing if there is none.
std::string text_at(const nlohmann::json& json, const char* path) {
  const nlohmann::json::json_pointer pointer(path);
  if (!json.contains(pointer)) return "";
  return json[pointer].is_string() ? json[pointer].get<std::string>() : json[pointer].dump();
}

Result<BlockNumber> number_at(const nlohmann::json& json, const char* path) {
  const auto number = U256::from_text(text_at(json, path));
  if (number && *number <= U256(INT64_MAX)) return static_cast<BlockNumber>(number->limbs[0]);
  return fail(Code::bad_encoding, "the node's response has no valid {}", path);
}

Result<BlockNumber> read_oldest_block(Token& token) {
  const auto parse = [](const std::string& text) { return nlohmann::json::parse(text, nullptr, false); };
  if (token.has_web3_reader()) return number_at(parse(TRY(token.request("eth_capabilities", ""))), "/logs/oldestBlock");
  const std::string status = text_at(parse(TRY(token.request("getSyncStatus", R"("")"))), "");  // JSON within a string
  return number_at(parse(status), "/archivedBlockNumber");
}

Result<PastPayment> parse_log(const nlohmann::json& log) {
  const std::array topics{Hash(), TRY(fixed_from_hex<Hash::kSize>(text_at(log, "/topics/1"))),
                          TRY(fixed_from_hex<Hash::kSize>(text_at(log, "/topics/2")))};
  const Bytes data = TRY(from_hex(text_at(log, "/data")));
  PastPayment payment{.event = TRY(decode_payment_event(topics, data))};
  payment.block = TRY(number_at(log, "/blockNumber"));
  payment.log_index = static_cast<std::uint64_t>(TRY(number_at(log, "/logIndex")));
  payment.transaction = TRY(fixed_from_hex<Hash::kSize>(text_at(log, "/transactionHash")));
  return payment;
}

Result<std::string> request_logs(Token& token, const Address& account, bool is_payee, BlockNumber first,
                                 BlockNumber last) {
  JsonWriter filter;
  filter.begin_object().key("address").hex(token.address());
  filter.key("fromBlock").quantity(static_cast<std::uint64_t>(first));
  filter.key("toBlock").quantity(static_cast<std::uint64_t>(last));
  filter.key("topics").begin_array().hex(hash_of(token.suite(), as_bytes(kPaymentEvent)));
  if (is_payee) filter.null();
  filter.hex(word_of(account).to_be()).end_array().end_object();
  return token.request(token.has_web3_reader() ? "eth_getLogs" : "getLogs", filter.take());
}

// A node limits the results of a query, so the range shrinks after a refusal and grows after a success.
Result<void> add_payments(Token& token, const Address& account, bool is_payee, BlockNumber first,
                          PaymentsInOrder& found) {
  for (BlockNumber span = token.block() - first + 1; first <= token.block();) {
    span = std::min(span, token.block() - first + 1);
    const auto response = request_logs(token, account, is_payee, first, first + span - 1);
    if (!response && (response.error().code != Code::refused || span == 1)) return pass(response);
    if (!response) {
      span /= 2;
      continue;
    }
    const auto logs = nlohmann::json::parse(*response, nullptr, false);
    if (!logs.is_array()) return fail(Code::bad_encoding, "the node's response is not a list of events");
    for (const nlohmann::json& log : logs) {
      const PastPayment payment = TRY(parse_log(log));
      found.insert({{payment.block, payment.log_index}, payment});
    }
    first += span;
    span *= 2;
  }
  return {};
}

}  // namespace

Result<PaymentHistory> find_payments(Token& token, const Address& account, BlockNumber first) {
  const BlockNumber oldest = TRY(read_oldest_block(token));
  // Block 0 has no events.
  PaymentHistory history{.first_block = std::max(first, oldest),
                         .lacks_blocks = oldest > std::max<BlockNumber>(first, 1)};
  PaymentsInOrder found;
  for (const bool is_payee : {false, true}) TRY(add_payments(token, account, is_payee, history.first_block, found));
  for (auto& [position, payment] : found) history.payments.push_back(std::move(payment));
  return history;
}

}  // namespace hanse::wallet
