// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The realistic benchmark: a large state, and a new sender for every transaction.
#pragma once

#include "client/bench/bench_run.hpp"
#include "client/bench/population/population.hpp"
#include "client/bench/population/traffic.hpp"
#include "client/bench/process_usage.hpp"

namespace hanse::bench {

struct TrafficRequest {
  Traffic kind = Traffic::erc20;
  std::uint64_t senders_max = 0;  // If positive, at most this many senders take turns.
  double seconds_max = 0;         // See LoadPlan.
  bool skips_receipts = false;    // Only the sampled balances are verified.
};

struct PopulationReport {
  std::string description;
  PopulationStatus population;
  LoadReport load;
  std::uint64_t distinct_senders = 0;
  // Present if the request has pids. Like load.cpu_us_per_tx, it lasts until the nodes are idle again.
  std::optional<ProcessUsage> usage;
  std::size_t verified_receipts = 0;
  std::size_t verified_balances = 0;
};

// Completes the population, signs the load, measures it and verifies its results. `population.senders` is ignored,
// because the load determines it. Errors: bad_request (senders cannot pay for a second transaction), and those of
// prepare_population(), run_load() and verify.hpp.
Result<PopulationReport> run_population_load(const TrafficRequest& traffic, PopulationRequest population,
                                             LoadRequest load);

}  // namespace hanse::bench
