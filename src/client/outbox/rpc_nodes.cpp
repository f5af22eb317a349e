// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Implements Node for the Web3 API and for the FISCO BCOS API.
#include "base/hex.hpp"
#include "client/outbox/responses.hpp"
#include "codec/abi.hpp"
#include "codec/json_writer.hpp"

namespace hanse::outbox {
namespace {

// Both APIs show these three facts about block 0, whereas they may show different hashes.
Hash chain_of(std::string_view state_root, std::uint64_t time_s, std::string_view miner) {
  return sha256(as_bytes(fmt::format("{} {} {}", state_root, time_s, miner)));
}

// Only a current node says that an ID is unused, or that its group has none. So a lookup of any ID tells both.
constexpr char kProbeId[] = "hanse-probe";

class RpcNode : public Node {
 public:
  RpcNode(Transport transport, Network network) : transport_(std::move(transport)), network_(std::move(network)) {}

  const Network& network() const override { return network_; }

  std::vector<Lookup> look_up(const Address& account, std::span<const std::string> ids) override {
    std::vector<Lookup> found;
    for (const Response& response : ask_each(ids, [&](const std::string& id) { return payment_request(account, id); }))
      found.push_back(read_lookup(ids[found.size()], response));
    return found;
  }

  std::vector<Delivery> send(std::span<const Bytes> transactions) override {
    std::vector<Delivery> deliveries;
    for (const Response& response :
         ask_each(transactions, [this](const Bytes& bytes) { return send_request(bytes); })) {
      if (!response.result) deliveries.push_back(classify_send_error(network_.kind, response));
      else if (auto receipt = read_receipt(network_.kind, response.result))
        deliveries.push_back({.verdict = Verdict::accepted, .receipt = std::move(*receipt)});
      else deliveries.push_back({Verdict::accepted});
    }
    return deliveries;
  }

  std::vector<Receipt> receipts(std::span<const Hash> transactions) override {
    std::vector<Receipt> found;
    for (const Response& response : ask_each(transactions, [this](const Hash& hash) { return receipt_request(hash); }))
      if (auto receipt = read_receipt(network_.kind, response.result)) found.push_back(std::move(*receipt));
    return found;
  }

  Result<std::vector<Hash>> transactions_in(BlockNumber first, BlockNumber last) override {
    std::vector<Request> requests;
    for (BlockNumber number = first; number <= last; ++number) requests.push_back(block_request(number));
    std::vector<Hash> hashes;
    for (const Response& response : transport_(requests))
      std::ranges::copy(TRY(read_block_transactions(response.result, first++)), std::back_inserter(hashes));
    return hashes;
  }

 protected:
  virtual Request send_request(const Bytes& transaction) const = 0;
  virtual Request payment_request(const Address& account, const std::string& id) const = 0;
  virtual Request receipt_request(const Hash& hash) const = 0;
  virtual Request block_request(BlockNumber number) const = 0;
  virtual bool is_known_to_be_enabled(std::string_view feature) const = 0;

  // A proxy that blocks the look-up responds like a node without payment IDs, but the group's settings differ.
  Lookup read_lookup(const std::string& id, const Response& response) const {
    Lookup found = read_payment(id, response.result);
    if (found || found.error().code != Code::not_supported || !is_known_to_be_enabled(kPaymentIdsKey) ||
        !is_known_to_be_enabled("feature_execution_v2"))
      return found;
    return fail(Code::refused, "the group has payment IDs, but the node or a proxy rejects {}",
                payment_request({}, id).method);
  }
  Result<bool> has_ids(const Response& probe) const {
    const Lookup found = read_lookup(kProbeId, probe);
    if (!found && found.error().code != Code::not_supported) return pass(found);
    return found.has_value();
  }

  Result<std::string> ask(const Request& request) const { return call_one(transport_, request); }
  std::vector<Response> ask_each(const auto& items, const auto& request_of) const {
    std::vector<Request> requests;
    std::ranges::transform(items, std::back_inserter(requests), request_of);
    return transport_(requests);
  }

 private:
  Transport transport_;
  Network network_;
};

class Web3Node final : public RpcNode {
 public:
  using RpcNode::RpcNode;

  Result<ChainIdentity> identify() override {
    const auto responses =
        ask_each(std::array{block_request(0), Request{"hanse_getGenesisChainId", "[]"}}, std::identity());
    const Result<std::string>& block = responses[0].result;
    // Two groups can have the same block 0, but not the same first chain ID. A node of 0.4.0 does not report that ID.
    const std::uint64_t id = network().chain_id, first_id = read_number(responses[1].result).value_or(id);
    const auto network_of = [](std::uint64_t chain_id, const std::string& genesis) {
      return sha256(as_bytes(fmt::format("web3 {} {}", chain_id, genesis)));
    };
    if (block == "null") {
      const std::string fork = TRY(read_text(ask({"eth_config", "[]"}), "/current/forkId"));
      return ChainIdentity{network_of(first_id, fork), network_of(first_id, fork), network_of(id, fork), true};
    }
    const std::string hash = TRY(read_text(block, "/hash"));
    const std::string state_root = TRY(read_text(block, "/stateRoot"));
    const std::string miner = TRY(read_text(block, "/miner"));
    const std::uint64_t time_s = TRY(read_number(block, "/timestamp"));
    return ChainIdentity{chain_of(state_root, time_s, miner), network_of(first_id, hash), network_of(id, hash)};
  }

  Result<Status> status(const Address& account) override {
    const std::array requests{
        Request{"eth_blockNumber", "[]"},
        nonce_request(account, "latest"),
        nonce_request(account, "pending"),
        Request{"eth_gasPrice", "[]"},
        Request{"eth_chainId", "[]"},
        Request{"eth_getBalance", JsonWriter().begin_array().hex(account).text("latest").end_array().take()},
        payment_request(account, kProbeId)};
    const auto responses = ask_each(requests, std::identity());
    Status status;
    status.has_ids = TRY(has_ids(responses[6]));  // It comes first, because it recognises a stale node.
    status.head = static_cast<BlockNumber>(TRY(read_number(responses[0].result)));
    status.nonce = TRY(read_number(responses[1].result));
    status.pending_nonce = std::max(status.nonce, TRY(read_number(responses[2].result)));
    status.gas_price = TRY(read_amount(responses[3].result));
    status.chain_id = TRY(read_amount(responses[4].result)).limbs[0];
    status.balance = TRY(read_amount(responses[5].result));
    return status;
  }

  Result<std::uint64_t> nonce_at(const Address& account, BlockNumber number) override {
    return read_number(ask(nonce_request(account, fmt::format("{:#x}", number))));
  }

  std::vector<Estimate> estimate(std::span<const Transaction> calls) override {
    const auto request_of = [](const Transaction& call) {
      JsonWriter json;
      json.begin_array().begin_object().key("from").hex(call.sender).key("data").hex(call.input);
      if (call.to) json.key("to").hex(*call.to);
      json.key("value").quantity(call.value).key("accessList").begin_array();
      for (const auto& [address, slots] : call.access_list) {
        json.begin_object().key("address").hex(address).key("storageKeys").begin_array();
        for (const Hash& slot : slots) json.hex(slot);
        json.end_array().end_object();
      }
      return Request{"eth_estimateGas", json.end_array().end_object().end_array().take()};
    };
    std::vector<Estimate> estimates;
    for (const Response& response : ask_each(calls, request_of)) {
      constexpr std::int32_t kLimitExceeded = -32005, kInternalError = -32603;
      const auto gas = read_number(response.result);
      if (gas) {
        estimates.push_back({.verdict = Verdict::accepted, .gas = *gas});
        continue;
      }
      const Error& error = gas.error();
      const Code known = classify_send_error(TransactionKind::web3, {pass(gas)}).failure.code;
      const bool is_temporary = error.rpc_code == 0 || error.rpc_code == kLimitExceeded ||
                                error.rpc_code == kInternalError || known == Code::rate_limited ||
                                known == Code::duplicate_payment;
      estimates.push_back(is_temporary ? Estimate{Verdict::unknown, {known, error.text}}
                                       : Estimate{Verdict::rejected, {error.code, error.text, response.error_data}});
    }
    return estimates;
  }

 private:
  static Request nonce_request(const Address& account, std::string_view block) {
    return {"eth_getTransactionCount", JsonWriter().begin_array().hex(account).text(block).end_array().take()};
  }
  bool is_known_to_be_enabled(std::string_view feature) const override {
    const auto result = ask({"eth_call", fmt::format(R"([{{"to":"0x{:040x}","data":"0x{:.8}{}"}},"latest"])", 0x1000,
                                                     to_hex(keccak256(as_bytes("getValueByKey(string)"))),
                                                     to_hex(abi::encode({feature})))});
    const Bytes output = from_hex(read_text(result, "").value_or("")).value_or(Bytes());
    return abi::Reader(output).text() == "1";
  }
  Request send_request(const Bytes& transaction) const override {
    return {"eth_sendRawTransaction", JsonWriter().begin_array().hex(transaction).end_array().take()};
  }
  Request payment_request(const Address& account, const std::string& id) const override {
    return {"hanse_getPayment", JsonWriter().begin_array().hex(account).text(id).end_array().take()};
  }
  Request receipt_request(const Hash& hash) const override {
    return {"eth_getTransactionReceipt", JsonWriter().begin_array().hex(hash).end_array().take()};
  }
  Request block_request(BlockNumber number) const override {
    return {"eth_getBlockByNumber", fmt::format(R"(["{:#x}",false])", number)};
  }
};

class NativeNode final : public RpcNode {
 public:
  using RpcNode::RpcNode;

  Result<ChainIdentity> identify() override {
    const auto block = ask(block_request(0));
    const std::string hash = TRY(read_text(block, "/hash"));
    const std::string state_root = TRY(read_text(block, "/stateRoot"));
    const std::uint64_t time_ms = TRY(read_number(block, "/timestamp"));
    const auto sealer = fixed_from_hex<PublicKey::kSize>(read_text(block, "/sealerList/0").value_or(""));
    const Address miner = sealer ? address_of(Suite::standard, *sealer) : Address();
    const Hash native = sha256(as_bytes("native " + hash));
    return ChainIdentity{chain_of(state_root, time_ms / 1000, to_hex0x(miner)), native, native};
  }

  Result<Status> status(const Address& account) override {
    const std::array requests{Request{"getBlockNumber", params().end_array().take()},
                              payment_request(account, kProbeId)};
    const auto responses = ask_each(requests, std::identity());
    return Status{.head = static_cast<BlockNumber>(TRY(read_number(responses[0].result))),
                  .has_ids = TRY(has_ids(responses[1]))};
  }

  Result<std::uint64_t> nonce_at(const Address& /*account*/, BlockNumber /*number*/) override {
    return fail(Code::not_supported, "FISCO BCOS transactions do not use the account's nonce");
  }

  std::vector<Estimate> estimate(std::span<const Transaction> calls) override {
    constexpr std::uint64_t kUsualGasLimit = 300'000'000;  // FISCO BCOS clients send this limit.
    const auto limit =
        read_number(ask({"getSystemConfigByKey", params().text("tx_gas_limit").end_array().take()}), "/value");
    const Estimate one = limit ? Estimate{.verdict = Verdict::accepted, .gas = std::min(*limit, kUsualGasLimit)}
                               : Estimate{Verdict::unknown, {limit.error().code, limit.error().text}};
    return {calls.size(), one};
  }

 private:
  JsonWriter params() const { return JsonWriter().begin_array().text(network().group_text).text(""); }
  bool is_known_to_be_enabled(std::string_view feature) const override {
    return read_text(ask({"getSystemConfigByKey", params().text(feature).end_array().take()}), "/value") == "1";
  }
  Request send_request(const Bytes& transaction) const override {
    return {"sendTransaction", params().hex(transaction).boolean(false).end_array().take()};
  }
  Request payment_request(const Address& account, const std::string& id) const override {
    return {"getPayment",
            JsonWriter().begin_array().text(network().group_text).hex(account).text(id).end_array().take()};
  }
  Request receipt_request(const Hash& hash) const override {
    return {"getTransactionReceipt", params().hex(hash).boolean(false).end_array().take()};
  }
  Request block_request(BlockNumber number) const override {
    return {"getBlockByNumber", params().number(number).boolean(false).boolean(true).end_array().take()};
  }
};

}  // namespace

Result<std::unique_ptr<Node>> connect_web3(Transport transport) {
  const U256 chain_id = TRY(read_amount(call_one(transport, {"eth_chainId", "[]"})));
  return std::make_unique<Web3Node>(std::move(transport), Network{.chain_id = chain_id.limbs[0]});
}

Result<std::unique_ptr<Node>> connect_native(Transport transport, const std::string& group) {
  const auto info = call_one(transport, {"getGroupInfo", JsonWriter().begin_array().text(group).end_array().take()});
  Network network{.kind = TransactionKind::native, .group_text = group};
  network.chain_text = TRY(read_text(info, "/chainID"));
  network.suite = read_number(info, "/nodeList/0/type") == 1U ? Suite::sm : Suite::standard;
  return std::make_unique<NativeNode>(std::move(transport), std::move(network));
}

Connect connector(const net::ServerUrl& url, const std::string& group, std::uint32_t timeout_ms) {
  return [=] {
    Transport transport = sdk::batching_transport(url, timeout_ms);
    return group.empty() ? connect_web3(std::move(transport)) : connect_native(std::move(transport), group);
  };
}

}  // namespace hanse::outbox
