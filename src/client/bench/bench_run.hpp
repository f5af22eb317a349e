// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The best-case workloads, with a small state: each prepares transactions, sends them and measures the result.
#pragma once

#include "client/bench/bench_setup.hpp"

namespace hanse::bench {

struct LoadRequest {
  std::vector<net::ServerUrl> urls;
  std::size_t count = 10'000;
  double rate = 0;
  std::vector<int> pids;
  Receivers receivers;
  std::string token;
  std::string group = "group0";
  std::size_t batch = 1;
  OnProgress on_progress = {};
};

// Selects WebSockets for transactions if all URLs are ws:// or wss://. Other requests always use HTTP.
Way choose_transport(const std::vector<net::ServerUrl>& urls, Way of_sockets);

// Runs a workload through Ethereum JSON-RPC. Errors: those of prepare_load() and run_load().
Result<LoadReport> bench_web3(Workload workload, const LoadRequest& options);
// Runs DagTransfer calls through the FISCO BCOS port.
Result<LoadReport> bench_native(const LoadRequest& options);

}  // namespace hanse::bench
