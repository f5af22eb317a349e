// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/population/population.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "client/bench/bench_calls.hpp"
#include "client/bench/population/contract_code.hpp"
#include "client/bench/population/traffic.hpp"
#include "client/requests/test_accounts.hpp"
#include "protocol/created_address.hpp"

namespace hanse::bench {
namespace {

constexpr std::uint64_t kDeploymentGas = 6'000'000;
constexpr std::uint64_t kBookkeepingGas = 150'000;
constexpr std::uint64_t kGasPerAddress = 62'000;
constexpr std::uint64_t kAddressesPerTxMax = 2'000;
constexpr std::uint64_t kAddressesPerTxMin = 50;
constexpr std::uint64_t kProgressEvery = 100'000;
constexpr std::uint32_t kSetupTimeoutMs = 300'000;  // Compactions can stall the writes of a large state.

Result<sdk::Account> payer() { return sdk::Account::from_hex(Suite::standard, client::kTestAccountSecrets[0]); }

Result<U256> total_coins(U256 each, std::uint64_t count, std::uint64_t extra = 0) {
  if (!multiply_by(each, count) || !add_to(each, extra)) return fail(Code::bad_config, "the gas price is too high");
  return each;
}

Result<sdk::Web3Receipt> transact(sdk::Web3Client& client, const sdk::Account& from, sdk::Web3Order order) {
  order.chain_id = TRY(client.chain_id());
  order.nonce = TRY(client.next_nonce(from.address));
  order.fee = TRY(client.gas_price());
  return send_and_wait(client, from, order, kSetupTimeoutMs);
}

Result<PopulationStatus> read_population(sdk::Web3Client& client) {
  const Address deployer = derive_account(kPopulationCode).address;
  const auto nonce = TRY(client.next_nonce(deployer));
  if (nonce == 0) return PopulationStatus{};
  PopulationStatus status{.token = created_address(Suite::standard, deployer, nonce - 1)};
  if (TRY(client.code(status.token)).empty()) return PopulationStatus{};
  const Bytes output = TRY(client.call({.to = status.token, .input = contract_call("status()", {})}));
  abi::Reader reader(output);
  for (std::uint64_t* counter : {&status.accounts, &status.senders, &status.next_sender})
    *counter = TRY(reader.number()).limbs[0];
  status.sender_coins = TRY(reader.number());
  return status;
}

Result<Address> deploy_population(sdk::Web3Client& client, const U256& fee) {
  const sdk::Account deployer = derive_account(kPopulationCode);
  const U256 cost = TRY(total_coins(fee, kDeploymentGas));
  const sdk::Account from = TRY(payer());
  if (!cost.is_zero())
    TRY(transact(client, from, {.to = deployer.address, .value = cost, .gas_limit = kCoinTransferGas}));
  Bytes code = TRY(from_hex(kPopulationCode));
  const auto receipt = TRY(transact(client, deployer, {.input = std::move(code), .gas_limit = kDeploymentGas}));
  if (!receipt.contract_address) return fail(Code::bad_encoding, "the deployment receipt has no contract address");
  return *receipt.contract_address;
}

// A range of accounts or senders to create.
struct Addition {
  std::string_view name;
  std::uint64_t first = 0;
  std::uint64_t count = 0;
  U256 coins_each;
  std::function<Bytes(std::uint64_t first, std::uint64_t count)> make_input;
};

Result<void> add_addresses(sdk::Web3Client& client, const Address& token, const Addition& addition,
                           const PopulationRequest& request) {
  const sdk::Account from = TRY(payer());
  ProgressStage stage(request.on_progress, fmt::format("adding {}", addition.name), ProgressUnit::items,
                      addition.count);
  std::uint64_t per_tx = kAddressesPerTxMax;
  for (std::uint64_t done = 0; done < addition.count;) {
    const std::uint64_t count = std::min(per_tx, addition.count - done);
    const U256 coins = TRY(total_coins(addition.coins_each, count));
    const auto receipt = transact(client, from,
                                  {.to = token,
                                   .value = coins,
                                   .input = addition.make_input(addition.first + done, count),
                                   .gas_limit = kBookkeepingGas + count * kGasPerAddress});
    if (!receipt) {
      // The group's gas limit may be lower than the default.
      const bool may_be_too_large =
          receipt.error().code == Code::refused || receipt.error().code == Code::execution_failed;
      if (!may_be_too_large || count <= kAddressesPerTxMin) return pass(receipt);
      per_tx = count / 2;
      continue;
    }
    done += count;
    stage.set_done(done);
    if (!request.on_progress && done % kProgressEvery < count)
      request.notify(fmt::format("added {} of {} {}", done, addition.count, addition.name));
  }
  return {};
}

Bytes add_accounts_input(std::uint64_t first, std::uint64_t count) {
  return contract_call("addAccounts(uint256,uint256)", {U256(first), U256(count)});
}

Bytes add_senders_input(const Address& token, const U256& coins, std::uint64_t first, std::uint64_t count) {
  std::vector<abi::Value> addresses(count);
  for_each_in_parallel(count,
                       [&](std::size_t i) { addresses[i] = U256::from_be(derive_sender(token, first + i).address); });
  return contract_call("addSenders(uint256,uint256,address[])", {U256(first), coins, abi::list(addresses)});
}

Result<Address> call_for_address(sdk::Web3Client& client, const Address& contract, Bytes input) {
  const Hash word = TRY(call_for_number(client, contract, std::move(input))).to_be();
  return Address::of(BytesView(word).last(Address::kSize));
}

}  // namespace

Result<PopulationStatus> prepare_population(const net::ServerUrl& url, const PopulationRequest& request) {
  sdk::Web3Client client(url);
  PopulationStatus status = TRY(read_population(client));
  const U256 fee = TRY(client.gas_price());
  const U256 coins = TRY(total_coins(fee, kTrafficGasMax, 2));  // A sender keeps 1 wei after a coin transfer.
  const std::uint64_t usable = status.sender_coins >= coins ? status.senders - status.next_sender : 0;
  const std::uint64_t senders = request.senders - std::min(request.senders, usable);
  const std::uint64_t accounts = request.accounts - std::min(request.accounts, status.accounts);
  if (accounts + senders == 0) return status;

  const sdk::Account from = TRY(payer());
  if (TRY(client.balance(from.address)).is_zero())
    return fail(Code::bad_config, "the test accounts have no funds; create the chain with --fund-test-accounts");
  request.notify(
      fmt::format("This adds {} accounts and {} senders to the chain at {}. Their {} state entries cannot be removed.",
                  accounts, senders, url, 2 * (accounts + senders)));
  if (accounts > 0 && !request.confirm())
    return fail(Code::refused, "nothing was sent; to add the accounts, pass --accounts {}", request.accounts);

  if (status.token == Address()) status.token = TRY(deploy_population(client, fee));
  // Senders come first, so that the accounts displace them from the nodes' caches.
  const auto senders_input = std::bind_front(add_senders_input, status.token, coins);
  TRY(add_addresses(client, status.token, {"senders", status.senders, senders, coins, senders_input}, request));
  TRY(add_addresses(client, status.token, {"accounts", status.accounts, accounts, 1, add_accounts_input}, request));
  return read_population(client);
}

Result<BlockNumber> reserve_senders(sdk::Web3Client& client, const PopulationStatus& status, std::uint64_t count) {
  const sdk::Account from = TRY(payer());
  const Bytes input = contract_call("reserveSenders(uint256,uint256)", {U256(status.next_sender), U256(count)});
  return TRY(transact(client, from, {.to = status.token, .input = input, .gas_limit = kBookkeepingGas})).block_number;
}

Result<std::vector<Pool>> read_pools(sdk::Web3Client& client, const Address& token) {
  std::vector<Pool> pools(kPoolCount);
  for (std::uint64_t i = 0; i < kPoolCount; ++i) {
    pools[i].address = TRY(call_for_address(client, token, contract_call("pools(uint256)", {U256(i)})));
    pools[i].quote = TRY(call_for_address(client, pools[i].address, contract_call("quote()", {})));
  }
  return pools;
}

}  // namespace hanse::bench
