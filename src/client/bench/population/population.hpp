// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A population is the state that `hanse bench run` needs. Its *accounts* receive transfers, and each of its *senders*
// signs one transaction, ever. Both have a coin balance and a token balance, which are two state entries.
//
// The token, examples/contracts/BenchPopulation.sol, counts them. Its deployer's key is derived from its code, so any
// later run finds the token and continues from its counters, also after an interruption. The first test account pays.
// Only one generator may use a chain at a time.
#pragma once

#include <functional>

#include "access/sdk/client.hpp"
#include "base/notify.hpp"
#include "base/progress.hpp"

namespace hanse::bench {

struct PopulationRequest {
  std::uint64_t accounts = 1'000'000;
  std::uint64_t senders = 100'000;  // The number of unused senders that are needed.
  Notify notify;                    // Is told what will be written before anything is sent, and then the progress.
  std::function<bool()> confirm;    // Is called after that notice if accounts are missing. False cancels.
  OnProgress on_progress = {};      // If set, it receives the progress instead of `notify`.
};

struct PopulationStatus {
  Address token;  // Zero until the token is deployed.
  std::uint64_t accounts = 0;
  std::uint64_t senders = 0;
  std::uint64_t next_sender = 0;  // Senders from this index on have never signed.
  U256 sender_coins;              // Each unused sender has at least this balance.
};

struct Pool {
  Address address;
  Address quote;  // The token that the pool sells.
};

// Adds whatever the chain lacks. Errors: refused (not confirmed), bad_config (no funds), and those of send_and_wait().
Result<PopulationStatus> prepare_population(const net::ServerUrl& url, const PopulationRequest& request);

// Marks the next `count` senders as used, and returns the block that records this.
Result<BlockNumber> reserve_senders(sdk::Web3Client& client, const PopulationStatus& status, std::uint64_t count);

Result<std::vector<Pool>> read_pools(sdk::Web3Client& client, const Address& token);

}  // namespace hanse::bench
