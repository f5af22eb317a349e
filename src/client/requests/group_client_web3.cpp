// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "client/requests/sending.hpp"
#include "codec/json_writer.hpp"

namespace hanse::client {
namespace {

class Web3GroupClient : public GroupClient {
 public:
  explicit Web3GroupClient(sdk::Web3Client client) : client_(std::move(client)) {}

  Suite suite() const override { return Suite::standard; }

  Result<Outcome> send(const KeyPair& key, const Order& order) override {
    const auto account = TRY(sdk::Account::from_key(Suite::standard, key));
    Bytes expected;
    if (order.needs_output)
      expected =
          call({.to = order.to, .value = order.value, .input = order.input, .from = account.address}).value_or(Bytes());
    Order estimated = order;
    estimated.gas_limit_max = UINT64_MAX;
    const auto connect = outbox::connector(client_.rpc().url(), "", sdk::JsonRpcClient::kAnswerWithinMs);
    Outcome outcome = TRY(send_through_outbox(connect, account.key, estimated));
    // What the call returns now says nothing about a transaction that was sent earlier.
    if (order.needs_output)
      outcome.output = traced_output(outcome.transaction_hash).value_or(outcome.is_repeat ? Bytes() : expected);
    return outcome;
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
  // Ethereum's receipts have no output. None: the node keeps no state to trace it in, and what the call answered just
  // before it was sent is all there is.
  std::optional<Bytes> traced_output(const std::string& hash) {
    const auto trace = client_.rpc().call(
        "debug_traceTransaction",
        fmt::format(R"(["{}",{{"tracer":"callTracer","tracerConfig":{{"onlyTopCall":true}}}}])", hash));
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
};

}  // namespace

Result<std::unique_ptr<GroupClient>> connect_web3(const net::ServerUrl& url) {
  sdk::Web3Client client(url);
  const auto chain_id = client.chain_id();
  if (!chain_id && chain_id.error().cause == Cause::unknown_method)
    return fail(chain_id.error(), "{} is not a Web3 port; for a FISCO BCOS port, add --group ID ({})", url,
                chain_id.error().text);
  if (!chain_id) return pass(chain_id);
  return std::make_unique<Web3GroupClient>(std::move(client));
}

}  // namespace hanse::client
