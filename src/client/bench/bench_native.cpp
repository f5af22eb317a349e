// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <nlohmann/json.hpp>
#include <thread>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "access/sdk/jsonrpc_text.hpp"
#include "base/cores.hpp"
#include "base/hex.hpp"
#include "client/bench/bench_setup.hpp"
#include "client/requests/test_accounts.hpp"
#include "codec/abi.hpp"

namespace hanse::bench {
namespace {

using Json = nlohmann::json;
using namespace nlohmann::literals;

constexpr std::size_t kUsers = 64;
constexpr BlockNumber kBlocksToLive = 900;
constexpr std::uint64_t kGasLimit = 300'000'000;

struct NativeTerms {
  std::string group, chain_id;
  Suite suite = Suite::standard;
  BlockNumber last_block = 0;                        // that may hold a transaction
};

std::string user(std::size_t place) { return fmt::format("user {}", place % kUsers); }

std::string signed_call(const NativeTerms& terms, const sdk::Account& from, std::string_view signature,
                        std::initializer_list<abi::Value> arguments) {
  Bytes input = to_bytes(BytesView(hash_of(terms.suite, as_bytes(signature))).first(4));
  append(input, abi::encode(arguments));
  const Bytes bytes = sdk::sign_native(from, {.chain_id = terms.chain_id, .group_id = terms.group, .block_limit = terms.last_block,
                                              .to = kDagTransfer, .input = std::move(input), .gas_limit = kGasLimit});
  return Json::array({terms.group, "", to_hex0x(bytes), false}).dump();
}

Result<NativeTerms> learn(sdk::JsonRpcClient& client, const std::string& group) {
  const auto info = TRY(client.call("getGroupInfo", Json::array({group}).dump()));
  const auto head = TRY(client.call("getBlockNumber", Json::array({group, ""}).dump()));
  const Json parsed = Json::parse(info, nullptr, false), number = Json::parse(head, nullptr, false);
  if (!parsed.is_object() || !parsed.contains("chainID") || !parsed["chainID"].is_string() || !number.is_number_integer())
    return fail(Code::bad_encoding, "{} is not a FISCO BCOS port", client.url());
  const Json suite = parsed.value("/nodeList/0/type"_json_pointer, Json(0));
  return NativeTerms{group, parsed["chainID"], suite == 1 ? Suite::sm : Suite::standard,
                     number.get<BlockNumber>() + kBlocksToLive};
}

// Each user has a key of its own. Where gas has a price, the users share the test accounts, which have coins.
Result<std::vector<sdk::Account>> native_senders(sdk::JsonRpcClient& client, const NativeTerms& terms) {
  const auto setting = TRY(client.call("getSystemConfigByKey", Json::array({terms.group, "", "tx_gas_price"}).dump()));
  const Json parsed = Json::parse(setting, nullptr, false);
  const bool is_free = !parsed.contains("value") || parsed["value"] == "0x0";
  std::vector<sdk::Account> senders;
  for (std::size_t i = 0; i < kUsers; ++i) {
    senders.push_back(
        TRY(is_free ? sdk::Account::generate(terms.suite)
                    : sdk::Account::from_hex(terms.suite,
                                             client::kTestAccountSecrets[i % std::size(client::kTestAccountSecrets)])));
  }
  return senders;
}

}  // namespace

Result<std::vector<SignedTransaction>> prepare_native_load(const std::string& group,
                                                           const std::vector<net::ServerUrl>& urls, std::size_t count) {
  sdk::JsonRpcClient client(urls.front());
  const auto terms = TRY(learn(client, group));
  const auto senders = TRY(native_senders(client, terms));
  const sdk::Account& any = senders.front();
  for (std::size_t i = 0; i < kUsers; ++i)
    TRY(client.call("sendTransaction",
                    signed_call(terms, any, "userSave(string,uint256)", {user(i), U256(1'000'000'000)})));
  std::vector<SignedTransaction> transactions(count);
  const std::size_t thread_count = core_count();
  std::vector<std::jthread> threads;
  for (std::size_t thread = 0; thread < thread_count; ++thread) {
    threads.emplace_back([&, thread] {
      for (std::size_t i = thread; i < count; i += thread_count)
        transactions[i].request = sdk::request_text(
            "sendTransaction", signed_call(terms, senders[i % kUsers], "userTransfer(string,string,uint256)",
                                           {user(i), user(i + 1 + i / kUsers % (kUsers - 1)), U256(1)}));
    });
  }
  threads.clear();                                   // joins
  return transactions;
}

}  // namespace hanse::bench
