// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "base/hex.hpp"
#include "client/requests/rpc_transport.hpp"
#include "client/requests/sending.hpp"
#include "codec/abi.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse::client {
namespace {

using Json = nlohmann::json;

std::string text_member(const Json& object, const char* key) {
  return object.is_object() && object.contains(key) && object[key].is_string() ? object[key].get<std::string>() : std::string();
}
std::int64_t number_member(const Json& object, const char* key, std::int64_t otherwise) {
  return object.is_object() && object.contains(key) && object[key].is_number_integer() ? object[key].get<std::int64_t>() : otherwise;
}

class NativeGroupClient : public GroupClient {
 public:
  NativeGroupClient(RpcTransport rpc, std::string group, IfStale if_stale)
      : rpc_(std::move(rpc)), group_(std::move(group)), if_stale_(if_stale) {}

  Result<void> learn() {
    const auto info = TRY(ask("getGroupInfo", Json::array()));
    const Json nodes = info.is_object() ? info.value("nodeList", Json::array()) : Json::array();
    suite_ = !nodes.empty() && number_member(nodes.front(), "type", 0) == 1 ? Suite::sm : Suite::standard;
    return {};
  }

  Suite suite() const override { return suite_; }

  Result<Suite> selector_suite(const Address& contract) override {
    if (suite_ == Suite::standard) return suite_;
    const auto hex = TRY(ask("getCode", Json::array({"", to_hex0x(contract)})));
    const Bytes code = from_hex(hex.is_string() ? hex.get<std::string>() : "").value_or(Bytes());
    return wasm_interface_of(code) == WasmInterface::stylus ? Suite::standard : suite_;
  }

  Result<Outcome> send(const KeyPair& key, const Order& order) override {
    const auto account = TRY(sdk::Account::from_key(suite_, key));
    const auto transport = [this](std::span<const sdk::Request> requests) {
      std::vector<sdk::Response> responses;
      for (const auto& [method, params] : requests) responses.push_back({rpc_.call(method, params)});
      return responses;
    };
    auto outcome = send_through_outbox([&] { return outbox::connect_native(transport, group_); }, account.key, order);
    if (!outcome && outcome.error().code == Code::insufficient_funds && order.tracking.id.empty())
      return fail(
          Code::insufficient_funds,
          "insufficient funds: {} cannot pay for gas and value; fund it or choose another account with --from ({})",
          to_hex0x(account.address), outcome.error().text);
    if (!outcome) return outcome;
    const Json receipt = Json::parse(outcome->receipt, nullptr, false);
    const std::int64_t status = number_member(receipt, "status", -1);
    const std::string message = text_member(receipt, "message");
    if (receipt.is_object())
      outcome->message =
          message.empty() ? fmt::format("status {}", status) : fmt::format("status {}: {}", status, message);
    if (receipt.is_object()) outcome->contract_address = text_member(receipt, "contractAddress");
    outcome->output = from_hex(text_member(receipt, "output")).value_or(Bytes());
    return outcome;
  }

  Result<Bytes> call(const Order& order) override {
    const std::string to = order.to ? to_hex0x(*order.to) : "";
    auto asked = ask("call", Json::array({"", to, to_hex0x(order.input)}));
    if (!asked && asked.error().rpc_code == std::to_underlying(Code::not_current) &&
        if_stale_ == IfStale::read_local_head)
      return call_at_local_head({{"to", to}, {"data", to_hex0x(order.input)}});
    const Json answer = TRY(std::move(asked));
    const std::int64_t status = number_member(answer, "status", -1);
    const std::string hex = text_member(answer, "output");
    const auto output = from_hex(hex);
    if (status == 0) return output;
    const auto why = output ? abi::error_text(*output) : std::nullopt;
    return fail(Code::execution_reverted, "the call failed with status {}: {}", status, why ? *why : hex);
  }

  Result<std::string> block(const std::string& name) override {
    if (name.size() >= 64) return text("getBlockByHash", Json::array({"", name, false, true}));
    std::string number = name;
    if (name == "latest") {  // The API has no such word. Reading the state fails unless the node is current.
      TRY(ask("getCode", Json::array({"", to_hex0x(Address())})));
      const auto head = TRY(ask("getBlockNumber", Json::array({""})));
      number = head.dump();
    }
    const auto value = U256::from_decimal(number);
    if (!value || !value->fits_u64())
      return fail(Code::bad_request, "invalid block \"{}\": expected a number, a hash or latest", name);
    return text("getBlockByNumber", Json::array({"", value->limbs[0], false, true}));
  }
  Result<std::string> transaction(const std::string& hash) override { return text("getTransaction", Json::array({"", hash, false})); }
  Result<std::string> receipt(const std::string& hash) override { return text("getTransactionReceipt", Json::array({"", hash, false})); }

 private:
  Result<Bytes> call_at_local_head(const Json& call) {
    constexpr std::int32_t kReverted = 3;
    const Json head = TRY(ask("getBlockNumber", Json::array({""})));
    const auto output = ask("callAtBlock", Json::array({call, head}));
    if (!output && output.error().rpc_code == kReverted)
      return fail(Code::execution_reverted, "{}", output.error().text);
    if (!output) return pass(output);
    if (!output->is_string()) return fail(Code::bad_encoding, "{}: the result of a call is not text", rpc_.name);
    return from_hex(output->get<std::string>());
  }

  // `params` follow the group.
  Result<Json> ask(std::string_view method, Json params) {
    params.insert(params.begin(), group_);
    const auto answer = TRY(rpc_.call(method, params.dump(-1, ' ', false, Json::error_handler_t::replace)));
    Json value = Json::parse(answer, nullptr, false);
    if (value.is_discarded()) return fail(Code::bad_encoding, "{}: the response to {} is not JSON", rpc_.name, method);
    return value;
  }
  Result<std::string> text(std::string_view method, Json params) {
    const auto value = TRY(ask(method, std::move(params)));
    if (value.is_null())
      return fail(Code::not_found, "not found: {} (group {}) returned null for {}", rpc_.name, group_, method);
    return value.dump();
  }

  RpcTransport rpc_;
  std::string group_;
  IfStale if_stale_;
  Suite suite_ = Suite::standard;
};

}  // namespace

Result<std::unique_ptr<GroupClient>> connect_native(const net::ServerUrl& url, const std::string& group,
                                                    IfStale if_stale) {
  const auto rpc = std::make_shared<sdk::JsonRpcClient>(url);  // owned by the copies of the transport
  const auto call = [rpc](std::string_view method, const std::string& params) { return rpc->call(method, params); };
  return connect_native_over({fmt::format("{}", url), call}, group, if_stale);
}

Result<std::unique_ptr<GroupClient>> connect_native_over(RpcTransport transport, const std::string& group,
                                                         IfStale if_stale) {
  auto client = std::make_unique<NativeGroupClient>(std::move(transport), group, if_stale);
  TRY(client->learn());
  return client;
}

}  // namespace hanse::client
