// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/verify.hpp"

#include <gtest/gtest.h>

#include "base/check.hpp"
#include "net/http/http_server.hpp"

namespace hanse::bench {
namespace {

// Runs `check` against a mock node that returns `result` for every request. Returns the error code, if any.
std::optional<Code> error_with_result(const std::string& result,
                                      const std::function<Result<void>(sdk::Web3Client&)>& check) {
  net::IoPool io(1);
  const auto server = net::HttpServer::start(io, {}, [&](const net::HttpRequest&, net::HttpReply reply) {
    reply({.body = fmt::format(R"({{"jsonrpc":"2.0","id":1,"result":{}}})", result)});
  });
  CHECK(server);
  sdk::Web3Client client(fmt::format("http://127.0.0.1:{}", (*server)->port()));
  const auto checked = check(client);
  return checked ? std::nullopt : std::optional(checked.error().code);
}

// The load has the transactions 0 and 1. The block has a receipt with `statuses[i]` for transaction i.
std::optional<Code> error_with_statuses(const std::vector<int>& statuses) {
  std::string receipts;
  for (std::size_t i = 0; i < statuses.size(); ++i)
    receipts +=
        fmt::format(R"({}{{"transactionHash":"0x{:064x}","status":"{:#x}"}})", i == 0 ? '[' : ',', i, statuses[i]);
  return error_with_result(receipts + ']', [](sdk::Web3Client& client) {
    return verify_receipts(client, {{.hash = U256(0).to_be()}, {.hash = U256(1).to_be()}}, 1, 1);
  });
}

TEST(VerifyLoad, IgnoresFailuresOfOtherClients) { EXPECT_EQ(error_with_statuses({1, 1, 0}), std::nullopt); }

TEST(VerifyLoad, RejectsAFailedTransaction) { EXPECT_EQ(error_with_statuses({1, 0}), Code::execution_failed); }

TEST(VerifyLoad, RejectsAMissingReceipt) { EXPECT_EQ(error_with_statuses({1}), Code::execution_failed); }

TEST(VerifyLoad, ComparesCoinBalances) {
  const auto check = [](sdk::Web3Client& client) { return verify_balances(client, {{.amount = 7}}); };
  EXPECT_EQ(error_with_result(R"("0x7")", check), std::nullopt);
  EXPECT_EQ(error_with_result(R"("0x8")", check), Code::execution_failed);
}

TEST(VerifyLoad, ComparesTokenBalances) {
  const auto check = [](sdk::Web3Client& client) {
    return verify_balances(client, {{.token = Address(), .amount = 7}});
  };
  EXPECT_EQ(error_with_result(fmt::format(R"("0x{:064x}")", 7), check), std::nullopt);
  EXPECT_EQ(error_with_result(fmt::format(R"("0x{:064x}")", 8), check), Code::execution_failed);
}

}  // namespace
}  // namespace hanse::bench
