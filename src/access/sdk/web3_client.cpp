// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <chrono>
#include <thread>

#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::sdk {
namespace {

constexpr std::chrono::milliseconds kReceiptPollInterval{20};

// The text inside a JSON string of hex digits.
Result<std::string_view> unquoted(const Result<std::string>& json) {
  if (!json) return pass(json);
  const std::string_view text = *json;
  if (text.size() < 2 || text.front() != '"')
    return fail(Code::bad_encoding, "expected a string, got {}", text.substr(0, 200));
  return text.substr(1, text.size() - 2);
}

Result<U256> quantity_of(const Result<std::string>& json) { return U256::from_quantity(TRY(unquoted(json))); }

Result<std::uint64_t> quantity64_of(const Result<std::string>& json) {
  const auto quantity = TRY(quantity_of(json));
  if (!quantity.fits_u64()) return fail(Code::bad_encoding, "{} does not fit in 64 bits", quantity.to_quantity());
  return quantity.limbs[0];
}

Result<Bytes> bytes_of(const Result<std::string>& json) { return from_hex(TRY(unquoted(json))); }

std::string account_params(const Address& account, std::string_view block) {
  return JsonWriter().begin_array().hex(account).text(block).end_array().take();
}

std::string call_params(const Web3Call& call, std::string_view block = {}) {
  JsonWriter json(256 + 2 * call.input.size());
  json.begin_array().begin_object();
  if (call.from) json.key("from").hex(*call.from);
  if (call.to) json.key("to").hex(*call.to);
  if (!call.value.is_zero()) json.key("value").quantity(call.value);
  json.key("data").hex(call.input).end_object();
  if (!block.empty()) json.text(block);
  return json.end_array().take();
}

}  // namespace

Result<std::uint64_t> Web3Client::chain_id() { return quantity64_of(rpc_.call("eth_chainId", "[]")); }

Result<BlockNumber> Web3Client::block_number() {
  return static_cast<BlockNumber>(TRY(quantity64_of(rpc_.call("eth_blockNumber", "[]"))));
}

Result<std::uint64_t> Web3Client::next_nonce(const Address& sender) {
  return quantity64_of(rpc_.call("eth_getTransactionCount", account_params(sender, "pending")));
}

Result<U256> Web3Client::balance(const Address& account) {
  return quantity_of(rpc_.call("eth_getBalance", account_params(account, "latest")));
}

Result<U256> Web3Client::gas_price() { return quantity_of(rpc_.call("eth_gasPrice", "[]")); }

Result<Bytes> Web3Client::code(const Address& contract) {
  return bytes_of(rpc_.call("eth_getCode", account_params(contract, "latest")));
}

Result<Bytes> Web3Client::call(const Web3Call& call) {
  return bytes_of(rpc_.call("eth_call", call_params(call, "latest")));
}

Result<std::uint64_t> Web3Client::estimate_gas(const Web3Call& call) {
  return quantity64_of(rpc_.call("eth_estimateGas", call_params(call)));
}

Result<Hash> Web3Client::send_raw(BytesView signed_transaction) {
  JsonWriter params(16 + 2 * signed_transaction.size());
  const auto text = rpc_.call("eth_sendRawTransaction", params.begin_array().hex(signed_transaction).end_array().take());
  return fixed_from_hex<Hash::kSize>(TRY(unquoted(text)));
}

Result<std::optional<Web3Receipt>> Web3Client::receipt(const Hash& transaction) {
  auto json =
      TRY(rpc_.call("eth_getTransactionReceipt", JsonWriter().begin_array().hex(transaction).end_array().take()));
  if (json == "null") return std::nullopt;
  return read_web3_receipt(std::move(json));
}

Result<Web3Receipt> Web3Client::wait_receipt(const Hash& transaction, std::uint32_t timeout_ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  while (true) {
    auto found = TRY(receipt(transaction));
    if (found) return std::move(*found);
    if (std::chrono::steady_clock::now() >= deadline)
      return fail(Code::timeout, "{}: no receipt for {} within {} ms; the transaction may still be committed",
                  rpc_.url(), to_hex0x(transaction), timeout_ms);
    std::this_thread::sleep_for(kReceiptPollInterval);
  }
}

}  // namespace hanse::sdk
