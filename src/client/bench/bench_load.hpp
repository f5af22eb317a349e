// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends signed transactions to several nodes and finds out when each could be read back. The open loop never waits for an
// answer: transaction i leaves at start + i / rate. A transaction is committed when the node that took it answers with its
// block, receipts included, each node being asked for one block at a time; or with the receipt itself, where the request waits
// for it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/progress.hpp"
#include "base/result.hpp"
#include "client/bench/bench_line.hpp"
#include "crypto/suite.hpp"
#include "net/client/server_url.hpp"

namespace hanse::bench {

struct SignedTransaction {
  std::string request;  // The whole JSON-RPC text, or the raw transaction if the plan has a `raw_method`.
  Hash hash;
};

struct LoadPlan {
  std::vector<net::ServerUrl> urls;  // Transaction i goes to urls[i % urls.size()]
  std::vector<SignedTransaction> transactions;
  double rate = 0;                   // a second; 0: as fast as the nodes commit, with a window of undecided ones
  std::vector<int> pids;             // whose CPU time is counted
  bool may_refuse = false;           // a node that is busy is no error: what it refuses is counted and not sent again
  bool answers_are_receipts = false; // no block is asked for
  Way way = Way::http;
  std::size_t batch = 1;        // transactions in one request; they leave together
  OnProgress on_progress = {};  // Counts the committed and the rejected transactions.
  // If set, the transactions are raw, which halves their memory, and are sent with this method.
  std::string raw_method = {};
  double seconds_max = 0;  // If positive, the transactions that have not been sent by then are dropped.
};

struct LoadReport {
  std::size_t committed = 0, refused = 0;
  std::size_t rate_limited = 0;      // Rejections by a node's rate limit. Without `may_refuse`, each was sent again.
  double seconds = 0;                // from the first send to the last commit
  double latency_ms_mean = 0, latency_ms_p50 = 0, latency_ms_p99 = 0, latency_ms_max = 0;
  // The longest time without a commit while a transaction was waiting for one, on any of the nodes.
  double longest_pause_ms = 0;
  std::optional<double> cpu_us_per_tx;             // of the nodes
  double generator_cpu_us_per_tx = 0;              // of this process while it sent and looked
};

// Errors: refused (a node took a transaction not: its first message), timeout (commits stopped), unreachable.
Result<LoadReport> run_load(const LoadPlan& plan);

// User and system time of a process so far, in microseconds. Errors: not_found.
Result<double> process_cpu_us(int pid);

}  // namespace hanse::bench
