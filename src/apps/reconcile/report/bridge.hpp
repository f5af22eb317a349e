// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The bridge leads from each side's opening balance to its closing balance. Every row is in exactly one of its class
// and exclusion lines, and the adjustments take out the rows that do not move this period's balance.
#pragma once

#include "apps/reconcile/matching/results.hpp"

namespace hanse::reconcile {

struct BridgeLine {
  std::string label;
  std::string_view kind;                      // balance, class, excluded or adjustment
  std::array<std::optional<Tally>, 2> sides;  // by Side
};

struct Balances {
  Amount opening, closing;
};

struct Bridge {
  std::vector<BridgeLine> lines;
  Amount unexplained;  // the part of the file's closing balance that no row explains
};

// A side without balances ends with its net movement.
Bridge build_bridge(const Results& results, const Tallies& carried,
                    const std::array<std::optional<Balances>, 2>& balances);

// The result of the rule [balance], in the bank's sign.
struct BalanceComparison {
  Amount file, chain, offset;
  Amount open_items;  // the differences and the accepted rows, as file minus chain

  Amount unexplained() const { return file - chain - offset - open_items; }
};

}  // namespace hanse::reconcile
