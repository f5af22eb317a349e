// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The realistic benchmark: a large state, and a new sender for every transaction.
#pragma once

#include "client/bench/bench_run.hpp"
#include "client/bench/population/population.hpp"
#include "client/bench/population/traffic.hpp"
#include "client/bench/process_usage.hpp"

namespace hanse::bench {

struct PopulationReport {
  std::string description;
  PopulationStatus population;
  LoadReport load;
  // Present if the request has pids. Like load.cpu_us_per_tx, it lasts until the nodes are idle again.
  std::optional<ProcessUsage> usage;
  std::size_t verified_receipts = 0;
  std::size_t verified_balances = 0;
};

// Completes the population, signs the load, measures it and verifies its results. `population.senders` is ignored,
// because the load needs one sender per transaction. Errors: those of prepare_population(), run_load() and verify.hpp.
Result<PopulationReport> run_population_load(Traffic traffic, PopulationRequest population, LoadRequest load);

}  // namespace hanse::bench
