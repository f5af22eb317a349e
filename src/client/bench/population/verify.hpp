// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that a load had the intended effect. The checks run outside the measured interval.
#pragma once

#include "access/sdk/client.hpp"
#include "client/bench/bench_load.hpp"

namespace hanse::bench {

struct Balance {
  std::optional<Address> token;  // Absent for coins.
  Address owner;
  U256 amount;
};

Result<Balance> read_balance(sdk::Web3Client& client, const std::optional<Address>& token, const Address& owner);

// Errors: execution_failed if the node has a different balance.
Result<void> verify_balances(sdk::Web3Client& client, const std::vector<Balance>& expected);

// Checks that every transaction has a successful receipt in the blocks `first` to `last`. Errors: execution_failed.
Result<void> verify_receipts(sdk::Web3Client& client, const std::vector<SignedTransaction>& transactions,
                             BlockNumber first, BlockNumber last);

}  // namespace hanse::bench
