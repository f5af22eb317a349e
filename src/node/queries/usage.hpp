// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What accounts used, summed from stored blocks and receipts when somebody asks (docs/USAGE.md). Only what the
// members agreed on is counted, so all of them find the same sums.
#pragma once

#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

// A page ends with the block in which it reaches one of these.
struct UsagePageLimits {
  BlockNumber blocks = 2'000;
  std::uint64_t transactions = 20'000;
  std::uint64_t read_bytes = 32u << 20;
};

// Leaves the node's own figures at zero. Errors: bad_request, not_found, corrupt.
Result<port::GetUsage::Reply> usage_page(const ledger::LedgerView& view, const port::GetUsage& request,
                                         const UsagePageLimits& limits = {});

}  // namespace hanse::node
