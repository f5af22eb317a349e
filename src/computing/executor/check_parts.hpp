// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Test support that compares parallel with serial execution of a block.
#pragma once

#include <gtest/gtest.h>

#include "computing/executor/chain_fixture.hpp"

namespace hanse::executor {

// Expects the same result with three threads as with one. Returns the number of partitions.
inline std::size_t parts_as_in_order(const Chain& chain, const std::vector<Transaction>& transactions) {
  ParallelExecution parallel{.threads = 3,
                             .for_each = [](std::size_t count, const std::function<void(std::size_t)>& each) {
                               while (count > 0) each(--count);
                             }};
  const auto serial = chain.execute(transactions), parts = chain.execute(transactions, &parallel);
  CHECK(serial && parts);
  EXPECT_EQ(serial->receipts, parts->receipts);
  EXPECT_EQ(*serial->diff, *parts->diff);
  EXPECT_EQ(serial->header, parts->header);
  return parts->parts;
}

}  // namespace hanse::executor
