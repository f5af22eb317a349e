// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sums the resource usage of accounts on demand, from stored blocks and receipts (docs/operate/metering.md). It counts
// only consensus data, so all members compute the same totals.
#pragma once

#include "protocol/ports/node_port.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

// A page ends with the block that reaches one of these limits.
struct UsagePageLimits {
  BlockNumber blocks = 2'000;
  std::uint64_t transactions = 20'000;
  std::uint64_t read_bytes = 32u << 20;
};

// Leaves the node's own figures at zero. Errors: bad_request, not_found, corrupt.
Result<port::GetUsage::Reply> usage_page(const ledger::LedgerView& view, const port::GetUsage& request,
                                         const UsagePageLimits& limits = {});

}  // namespace hanse::node
