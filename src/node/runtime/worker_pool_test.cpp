// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/runtime/worker_pool.hpp"

#include <gtest/gtest.h>

#include <latch>

namespace hanse::node {
namespace {

TEST(WorkerPool, BringsEveryThreadToALoop) {
  WorkerPool pool(16, [] {});
  for (int round = 0; round < 5; ++round) {
    std::latch all(16);
    std::atomic<int> ended = 0;
    pool.for_each(16, [&](std::size_t) {
      all.arrive_and_wait();
      ++ended;
    });
    EXPECT_EQ(ended, 16);
  }
}

TEST(WorkerPool, EndsALoopWhileEveryWorkerIsBusy) {
  std::latch loop_ended(1);
  WorkerPool pool(2, [] {});
  pool.post([&] { loop_ended.wait(); });
  std::size_t sum = 0;
  pool.for_each(5, [&](std::size_t i) { sum += i; });
  loop_ended.count_down();
  EXPECT_EQ(sum, 10u);
}

TEST(WorkerPool, RunsEachItemOfNestedLoopsInJobsOnceBeforeItEnds) {
  for (const std::size_t concurrency : {1, 2, 8}) {
    std::vector<std::atomic<int>> calls(100);
    {
      WorkerPool pool(concurrency, [] {});
      const auto run_row = [&](std::size_t row) { pool.for_each(10, [&](std::size_t i) { ++calls[10 * row + i]; }); };
      for (int job = 0; job < 50; ++job) pool.post([&pool, run_row] { pool.for_each(10, run_row); });
      pool.for_each(10, run_row);
    }
    for (const auto& count : calls) EXPECT_EQ(count, 51) << concurrency;
  }
}

}  // namespace
}  // namespace hanse::node
