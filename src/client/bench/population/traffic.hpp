// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The transactions that a population sends. These functions are pure, so equal states get equal loads.
#pragma once

#include <string>
#include <vector>

#include "access/sdk/account.hpp"

namespace hanse::bench {

enum class Traffic : std::uint8_t { erc20, transfer, zipf, swap };

constexpr std::uint64_t kPoolCount = 4;
constexpr std::uint64_t kSwapAmount = 1'000'000;
constexpr std::uint64_t kCoinTransferGas = 21'000;
constexpr std::uint64_t kTrafficGasMax = 200'000;

// Errors: bad_request.
Result<Traffic> parse_traffic(std::string_view name);
std::string describe_traffic(Traffic traffic, std::uint64_t accounts);

// Returns the address that BenchPopulation.addAccounts derives from `index`.
Address account_address(std::uint64_t index);
// Returns an account whose key anyone can derive from `name`.
sdk::Account derive_account(std::string_view name);
sdk::Account derive_sender(const Address& token, std::uint64_t index);
// Returns the secret key of derive_sender(), without the cost of computing its public key.
SecretKey derive_sender_secret(const Address& token, std::uint64_t index);

// Returns the index of the recipient, or of the pool, for each of `count` transactions. Under Traffic::zipf, account i
// is chosen with a probability proportional to 1 / (i + 1). All other choices are uniform.
std::vector<std::uint64_t> choose_targets(Traffic traffic, std::uint64_t accounts, std::size_t count,
                                          std::uint64_t seed);

// Returns a transaction that pays one unit to `target`, or swaps on the pool `target`. The caller sets chain ID and
// fee.
sdk::Web3Order make_order(Traffic traffic, const Address& token, const Address& target);

struct Reserves {
  std::uint64_t base = 0;
  std::uint64_t quote = 0;
};

// Returns a pool's reserves after `count` swaps. All swaps have the same input, so their order does not matter.
Reserves reserves_after(Reserves reserves, std::uint64_t count);

}  // namespace hanse::bench
