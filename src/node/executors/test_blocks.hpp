// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests and benchmarks: a chain whose blocks of disjoint calls run on a TestSite.
#pragma once

#include "computing/executor/mixed_load.hpp"
#include "node/executors/remote_blocks.hpp"
#include "node/executors/test_site.hpp"

namespace hanse::node::executors {

struct TestBlocks : TestSite {
  explicit TestBlocks(site::ExecutorSettings settings, const Thresholds& thresholds = kSendEverything)
      : TestSite(settings, thresholds) {
    chain.state.put_code(chain.config.suite, contract, counting_code());
  }

  // Returns `count` calls, each from a different sender.
  std::vector<Transaction> calls(std::uint32_t count, std::uint64_t steps = 1) {
    std::vector<Transaction> transactions;
    for (std::uint32_t i = 0; i < count; ++i) {
      const Address from = executor::address(i);
      transactions.push_back(
          chain.web3(from, contract, chain.state.account(from).nonce, to_bytes(U256(steps).to_be())));
      transactions.back().gas_limit = 100'000 + 23 * steps;
    }
    return transactions;
  }
  Result<executor::ExecutedBlock> execute(const std::vector<Transaction>& transactions) {
    executor::BlockContext context = chain.context();
    context.discarded = &discarded;
    return blocks.execute(context, executor::pointers_to(transactions), chain.state, parallel);
  }
  // Appends a block, and returns true if its result is bit-equal to that of serial execution.
  bool append(const std::vector<Transaction>& transactions) {
    const auto block = execute(transactions);
    return block && executor::is_bit_equal(*block, chain.append(transactions));
  }
  std::uint64_t parts(JobOutcome outcome) const { return jobs(JobKind::part, outcome); }

  const Address contract = executor::address(900'000);
  executor::Chain chain;
  std::atomic<bool> stopping = false, discarded = false;
  RemoteBlocks blocks{node, stopping};
  executor::ParallelExecution parallel{.few_transactions = 64, .for_each = [](std::size_t count, const auto& each) {
                                         while (count > 0) each(--count);
                                       }};
};

}  // namespace hanse::node::executors
