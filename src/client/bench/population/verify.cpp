// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/verify.hpp"

#include <simdjson.h>

#include <unordered_set>

#include "base/hex.hpp"
#include "client/bench/bench_calls.hpp"

namespace hanse::bench {

Result<Balance> read_balance(sdk::Web3Client& client, const std::optional<Address>& token, const Address& owner) {
  const U256 amount =
      TRY(token ? call_for_number(client, *token, contract_call("balanceOf(address)", {U256::from_be(owner)}))
                : client.balance(owner));
  return Balance{token, owner, amount};
}

Result<void> verify_balances(sdk::Web3Client& client, const std::vector<Balance>& expected) {
  for (const Balance& balance : expected) {
    const Balance found = TRY(read_balance(client, balance.token, balance.owner));
    if (found.amount != balance.amount)
      return fail(Code::execution_failed, "{}: the {} balance of {} is {}, expected {}; is another benchmark running?",
                  client.rpc().url(), balance.token ? "token" : "coin", to_hex0x(balance.owner),
                  found.amount.to_decimal(), balance.amount.to_decimal());
  }
  return {};
}

Result<void> verify_receipts(sdk::Web3Client& client, const std::vector<SignedTransaction>& transactions,
                             BlockNumber first, BlockNumber last) {
  std::unordered_set<Hash> missing;
  for (const SignedTransaction& transaction : transactions) missing.insert(transaction.hash);
  simdjson::dom::parser parser;
  for (BlockNumber number = first; number <= last; ++number) {
    const std::string text = TRY(client.rpc().call("eth_getBlockReceipts", fmt::format("[\"{:#x}\"]", number)));
    simdjson::dom::array receipts;
    if (parser.parse(text).get(receipts) != simdjson::SUCCESS)
      return fail(Code::bad_encoding, "the node returned no receipts for block {}", number);
    for (const auto receipt : receipts) {
      std::string_view hash;
      std::string_view status;
      if (receipt["transactionHash"].get(hash) != simdjson::SUCCESS ||
          receipt["status"].get(status) != simdjson::SUCCESS)
        return fail(Code::bad_encoding, "a receipt of block {} has no hash or no status", number);
      const std::size_t matches = missing.erase(TRY(fixed_from_hex<Hash::kSize>(hash)));
      if (matches > 0 && status != "0x1") return fail(Code::execution_failed, "transaction {} failed", hash);
    }
  }
  if (missing.empty()) return {};
  return fail(Code::execution_failed, "{} transactions have no receipt, including {}", missing.size(),
              to_hex0x(*missing.begin()));
}

}  // namespace hanse::bench
