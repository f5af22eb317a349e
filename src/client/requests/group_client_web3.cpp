// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "client/requests/built_in_calls.hpp"
#include "client/requests/group_client.hpp"
#include "codec/json_writer.hpp"
#include "keys/device/device_key.hpp"

namespace hanse::client {
namespace {

class Web3GroupClient : public GroupClient {
 public:
  Web3GroupClient(sdk::Web3Client client, std::uint64_t chain_id) : client_(std::move(client)), chain_id_(chain_id) {}

  Suite suite() const override { return Suite::standard; }

  Result<Outcome> send(const KeyPair& key, const Order& order) override {
    const auto account = TRY(sdk::Account::from_key(Suite::standard, key));
    const auto nonce = TRY(client_.next_nonce(account.address));
    const auto price = TRY(client_.gas_price());
    // The estimate runs the call: a revert is reported before anything is sent.
    const auto gas = TRY(
        client_.estimate_gas({.from = account.address, .to = order.to, .value = order.value, .input = order.input}));
    Bytes expected;
    if (order.needs_output)
      expected = TRY(call({.to = order.to, .value = order.value, .input = order.input, .from = account.address}));
    const auto gas_limit = TRY(with_margin(gas, account.address, order, price));
    const auto signed_form = TRY(signed_with(key, [&] {
      return sdk::sign_web3(account, {.chain_id = chain_id_,
                                      .nonce = nonce,
                                      .to = order.to,
                                      .value = order.value,
                                      .input = order.input,
                                      .gas_limit = gas_limit,
                                      .fee = price});
    }));
    const auto hash = TRY(client_.send_raw(signed_form));
    const auto receipt = TRY(client_.wait_receipt(hash, kDecidedWithinMs));
    return Outcome{.transaction_hash = to_hex0x(hash),
                   .succeeded = receipt.succeeded,
                   .message = "the contract reverted or ran out of gas",
                   .block_number = receipt.block_number,
                   .contract_address = receipt.contract_address ? to_hex0x(*receipt.contract_address) : "",
                   .receipt = receipt.json,
                   .output = order.needs_output ? traced_output(hash).value_or(expected) : Bytes()};
  }

  Result<Bytes> call(const Order& order) override {
    return client_.call({.from = order.from, .to = order.to, .value = order.value, .input = order.input});
  }

  Result<std::string> block(const std::string& name) override {
    const bool is_hash = fixed_from_hex<Hash::kSize>(name).has_value() && name.size() >= 64;
    std::string block = name;
    if (!is_hash && name != "latest") {
      const auto number = U256::from_text(name);
      if (!number) return fail(Code::bad_request, "invalid block \"{}\": expected a number, a hash or latest", name);
      block = number->to_quantity();
    }
    return found(is_hash ? "eth_getBlockByHash" : "eth_getBlockByNumber",
                 JsonWriter().begin_array().text(block).boolean(false).end_array().take(), "block " + name);
  }
  Result<std::string> transaction(const std::string& hash) override {
    return found("eth_getTransactionByHash", JsonWriter().begin_array().text(hash).end_array().take(), "transaction " + hash);
  }
  Result<std::string> receipt(const std::string& hash) override {
    return found("eth_getTransactionReceipt", JsonWriter().begin_array().text(hash).end_array().take(),
                 "receipt of " + hash);
  }

 private:
  // Adds a quarter to an estimate, unless the sender cannot pay for that or the group's tx_gas_limit forbids it.
  Result<std::uint64_t> with_margin(std::uint64_t estimate, const Address& sender, const Order& order, U256 price) {
    std::uint64_t gas = estimate + estimate / 4;
    const auto allowed = U256::from_decimal(ask_setting(*this, "tx_gas_limit").value_or(""));
    if (allowed && *allowed < U256(gas)) gas = std::max(estimate, allowed->limbs[0]);
    if (price.is_zero()) return gas;
    const auto balance = TRY(client_.balance(sender));
    return multiply_by(price, gas) && add_to(price, order.value) && price <= balance ? gas : estimate;
  }

  // Ethereum's receipts have no output. None: the node keeps no state to trace it in, and what the call answered just
  // before it was sent is all there is.
  std::optional<Bytes> traced_output(const Hash& hash) {
    const auto trace = client_.rpc().call(
        "debug_traceTransaction",
        fmt::format(R"(["{}",{{"tracer":"callTracer","tracerConfig":{{"onlyTopCall":true}}}}])", to_hex0x(hash)));
    const auto frame = nlohmann::json::parse(trace.value_or(""), nullptr, false);
    if (!frame.contains("output") || !frame["output"].is_string()) return std::nullopt;
    return from_hex(frame["output"].get<std::string>()).value_or(Bytes());
  }

  Result<std::string> found(std::string_view method, std::string_view params, const std::string& what) {
    auto result = client_.rpc().call(method, params);
    if (result && *result == "null") return fail(Code::not_found, "{} not found at {}", what, client_.rpc().url());
    return result;
  }

  sdk::Web3Client client_;
  std::uint64_t chain_id_;
};

}  // namespace

Result<std::unique_ptr<GroupClient>> connect_web3(const net::ServerUrl& url) {
  sdk::Web3Client client(url);
  const auto chain_id = client.chain_id();
  if (!chain_id && chain_id.error().cause == Cause::unknown_method)
    return fail(chain_id.error(), "{} is not a Web3 port; for a FISCO BCOS port, add --group ID ({})", url,
                chain_id.error().text);
  if (!chain_id) return pass(chain_id);
  return std::make_unique<Web3GroupClient>(std::move(client), *chain_id);
}

}  // namespace hanse::client
