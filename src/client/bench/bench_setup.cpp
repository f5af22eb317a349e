// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/bench_setup.hpp"

#include <ranges>

#include "access/sdk/account.hpp"
#include "access/sdk/client.hpp"
#include "base/check.hpp"
#include "base/hex.hpp"
#include "client/bench/bench_calls.hpp"
#include "client/bench/bench_erc20.hpp"
#include "client/requests/test_accounts.hpp"
#include "codec/abi.hpp"

namespace hanse::bench {
namespace {

constexpr std::size_t kSendersMin = 16;
constexpr std::uint64_t kJump = 15'485'863;          // a prime above any count of receivers
constexpr std::uint64_t kTransferGas = 21'000, kTokenTransferGas = 100'000;
constexpr std::uint64_t kTokensEach = 1'000'000'000'000;

struct Sender {
  sdk::Account account;
  std::uint64_t nonce = 0;                           // of its first transaction of the load
};

// What all transactions of a load have in common.
struct Terms {
  Workload workload = Workload::transfer;
  std::uint64_t chain_id = 0;
  U256 fee;
  Address token;
  Receivers receivers;
  std::string_view method;
  std::uint64_t call_gas = kTokenTransferGas;
};

void append_word(Bytes& out, const Address& address) {
  out.insert(out.end(), 12, 0);
  append(out, address);
}
void append_word(Bytes& out, std::uint64_t number) { append(out, U256(number).to_be()); }

Address receiver(const Receivers& receivers, std::size_t place) {
  return Address::of(keccak256(as_bytes(fmt::format("receiver {}", receivers.first + place * kJump % receivers.count))));
}

std::vector<Sender> make_senders(std::size_t node_count) {
  std::vector<Sender> senders;
  const std::size_t count = (kSendersMin + node_count - 1) / node_count * node_count;
  for (std::size_t i = 0; i < count; ++i) {
    if (i >= std::size(client::kTestAccountSecrets)) {
      senders.push_back({sdk::Account::generate(Suite::standard)});
      continue;
    }
    const auto account = sdk::Account::from_hex(Suite::standard, client::kTestAccountSecrets[i]);
    CHECK(account);
    senders.push_back({*account});
  }
  return senders;
}

// Answers the number of the block that funded the last.
Result<BlockNumber> fund_fresh(sdk::Web3Client& client, const std::vector<Sender>& senders, const Terms& terms, std::size_t count) {
  const sdk::Account& rich = senders.front().account;
  const auto balance = TRY(client.balance(rich.address));
  if (balance.is_zero())
    return fail(Code::bad_config, "the test accounts have no funds; create the chain with --fund-test-accounts");
  auto nonce = TRY(client.next_nonce(rich.address));
  U256 each = terms.fee;                             // for its gas, and a wei for each transfer
  const std::uint64_t gas = terms.workload == Workload::transfer ? kTransferGas : terms.call_gas;
  if (!multiply_by(each, gas * count) || !add_to(each, U256(count)))
    return fail(Code::bad_config, "the gas price is too high");
  BlockNumber block = 0;
  for (const Sender& sender : senders | std::views::drop(std::size(client::kTestAccountSecrets))) {
    const auto receipt = TRY(send_and_wait(client, rich,
                                           {.chain_id = terms.chain_id,
                                            .nonce = nonce++,
                                            .to = sender.account.address,
                                            .value = each,
                                            .gas_limit = kTransferGas,
                                            .fee = terms.fee}));
    block = receipt.block_number;
  }
  return block;
}

Result<BlockNumber> deploy_token(sdk::Web3Client& client, const std::vector<Sender>& senders, Terms& terms) {
  auto code = from_hex(kBenchTokenCode);
  CHECK(code);
  append_word(*code, 64);                            // where the list begins
  append_word(*code, kTokensEach);
  append_word(*code, senders.size());
  for (const Sender& sender : senders) append_word(*code, sender.account.address);
  const sdk::Account& deployer = senders.front().account;
  const auto nonce = TRY(client.next_nonce(deployer.address));
  const auto gas = TRY(client.estimate_gas({.from = deployer.address, .input = *code}));
  const auto receipt = TRY(send_and_wait(
      client, deployer,
      {.chain_id = terms.chain_id, .nonce = nonce, .input = std::move(*code), .gas_limit = gas * 2, .fee = terms.fee}));
  if (!receipt.contract_address) return fail(Code::bad_encoding, "the deployment receipt has no contract address");
  terms.token = *receipt.contract_address;
  return receipt.block_number;
}

// A WebAssembly token needs more than the default, because each transfer pays for loading its module.
// If the estimate fails, share_token reports the cause.
std::uint64_t transfer_gas_limit(sdk::Web3Client& client, const Address& token, const std::vector<Sender>& senders) {
  constexpr std::uint64_t kNewHolderGas = 40'000;
  const Bytes input =
      contract_call("transfer(address,uint256)", {U256::from_be(senders.back().account.address), U256(1)});
  const auto gas = client.estimate_gas({.from = senders.front().account.address, .to = token, .input = input});
  return std::max(kTokenTransferGas, gas.value_or(0) + kNewHolderGas);
}

// The first sender gives each of the others enough for its part of `count` transfers.
Result<BlockNumber> share_token(sdk::Web3Client& client, const std::vector<Sender>& senders, const Terms& terms,
                                std::size_t count) {
  const sdk::Account& holder = senders.front().account;
  const auto held = TRY(
      client.call({.to = terms.token, .input = contract_call("balanceOf(address)", {U256::from_be(holder.address)})}));
  const std::uint64_t each = count / senders.size() + 1;
  if (held.size() != Hash::kSize || U256::from_be(held) < U256(each * senders.size()))
    return fail(Code::bad_config, "{} is not a token, or the first test account holds fewer than {} units",
                to_hex0x(terms.token), each * senders.size());
  auto nonce = TRY(client.next_nonce(holder.address));
  BlockNumber block = 0;
  for (const Sender& sender : senders | std::views::drop(1)) {
    const Bytes input = contract_call("transfer(address,uint256)", {U256::from_be(sender.account.address), U256(each)});
    const auto receipt = TRY(send_and_wait(client, holder,
                                           {.chain_id = terms.chain_id,
                                            .nonce = nonce++,
                                            .to = terms.token,
                                            .input = input,
                                            .gas_limit = terms.call_gas,
                                            .fee = terms.fee}));
    block = receipt.block_number;
  }
  return block;
}

// Users of the built-in contract are called by their addresses.
Result<BlockNumber> add_users(sdk::Web3Client& client, const std::vector<Sender>& senders, const Terms& terms) {
  const sdk::Account& any = senders.front().account;
  auto nonce = TRY(client.next_nonce(any.address));
  BlockNumber block = 0;
  for (const Sender& sender : senders) {
    const std::string user = to_hex(sender.account.address);
    const auto receipt =
        TRY(send_and_wait(client, any,
                          {.chain_id = terms.chain_id,
                           .nonce = nonce++,
                           .to = kDagTransfer,
                           .input = contract_call("userSave(string,uint256)", {user, U256(kTokensEach)}),
                           .gas_limit = kTokenTransferGas,
                           .fee = terms.fee}));
    block = receipt.block_number;
  }
  return block;
}

SignedTransaction sign_one(const Terms& terms, const Sender& sender, std::uint64_t nonce, std::size_t place) {
  sdk::Web3Order order{.chain_id = terms.chain_id, .nonce = nonce, .fee = terms.fee};
  const Address to = receiver(terms.receivers, place);
  if (terms.workload == Workload::erc20) {
    order.to = terms.token;
    order.gas_limit = terms.call_gas;
    order.input = contract_call("transfer(address,uint256)", {U256::from_be(to), U256(1)});
  } else if (terms.workload == Workload::precompiled) {
    const std::string from_user = to_hex(sender.account.address), to_user = to_hex(to);
    order.to = kDagTransfer;
    order.gas_limit = kTokenTransferGas;
    order.input = contract_call("userTransfer(string,string,uint256)", {from_user, to_user, U256(1)});
  } else {
    order.to = to;
    order.value = U256(terms.workload == Workload::transfer);
    order.gas_limit = kTransferGas;
  }
  return sign_request(sender.account, order, terms.method);
}

// Senders of a flood are known by their place: nothing that one of them sends waits for another transaction of it.
SignedTransaction sign_place(const Terms& terms, const std::vector<Sender>& senders, std::size_t place) {
  if (terms.workload == Workload::flood) return sign_one(terms, {sdk::Account::generate(Suite::standard)}, 0, place);
  const Sender& sender = senders[place % senders.size()];
  return sign_one(terms, sender, sender.nonce + place / senders.size(), place);
}

std::vector<SignedTransaction> sign_all(const Terms& terms, const std::vector<Sender>& senders, std::size_t count) {
  std::vector<SignedTransaction> transactions(count);
  for_each_in_parallel(count, [&](std::size_t i) { transactions[i] = sign_place(terms, senders, i); });
  return transactions;
}

}  // namespace

Result<std::vector<SignedTransaction>> prepare_load(Workload workload, const Receivers& receivers,
                                                    const std::optional<Address>& token,
                                                    const std::vector<net::ServerUrl>& urls, std::size_t count,
                                                    std::string_view method) {
  sdk::Web3Client client(urls.front());
  const auto chain_id = TRY(client.chain_id());
  const auto fee = TRY(client.gas_price());
  Terms terms{workload, chain_id, fee, token.value_or(Address()), receivers, method};
  if (workload == Workload::flood) {
    if (!fee.is_zero())
      return fail(Code::bad_config, "the flood workload uses unfunded accounts and needs a gas price of 0");
    return sign_all(terms, {}, count);
  }
  std::vector<Sender> senders = make_senders(urls.size());
  if (token) terms.call_gas = transfer_gas_limit(client, *token, senders);
  if (workload != Workload::transfer && !fee.is_zero()) TRY(fund_fresh(client, senders, terms, count));
  const auto block = TRY(workload == Workload::transfer ? fund_fresh(client, senders, terms, count)
                         : token                        ? share_token(client, senders, terms, count)
                         : workload == Workload::erc20  ? deploy_token(client, senders, terms)
                                                        : add_users(client, senders, terms));
  for (const net::ServerUrl& url : urls) TRY(wait_for_block(url, block));
  for (Sender& sender : senders) sender.nonce = TRY(client.next_nonce(sender.account.address));
  return sign_all(terms, senders, count);
}

}  // namespace hanse::bench
