// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/report/bridge.hpp"

namespace hanse::reconcile {
namespace {

Tally negated(const Tally& tally) { return {tally.rows, -tally.sum}; }

}  // namespace

Bridge build_bridge(const Results& results, const Tallies& carried,
                    const std::array<std::optional<Balances>, 2>& balances) {
  Bridge bridge;
  std::array<Amount, 2> sums;
  const auto add = [&](std::string label, std::string_view kind, const Tallies& sides) {
    if (sides == Tallies()) return;
    bridge.lines.push_back({std::move(label), kind, {sides[kFile], sides[kChain]}});
    for (const Side side : {kFile, kChain}) sums[side] += sides[side].sum;
  };
  const auto add_sums = [&](std::string label, bool has_balances) {
    BridgeLine line{std::move(label), "balance"};
    for (const Side side : {kFile, kChain})
      if (balances[side].has_value() == has_balances) line.sides[side] = {0, sums[side]};
    if (line.sides[kFile] || line.sides[kChain]) bridge.lines.push_back(line);
  };
  const auto rest_of = [&](Side side) { return balances[side] ? balances[side]->closing - sums[side] : Amount(); };

  for (const Side side : {kFile, kChain}) sums[side] = balances[side].value_or(Balances()).opening;
  add_sums("Opening balance", true);
  for (const ClassTotal& total : results.totals())
    if (total.row_class < RowClass::excluded) add(std::string(name_of(total.row_class)), "class", total.sides);
  for (const auto& [reason, sides] : results.exclusions()) add("excluded: " + reason, "excluded", sides);
  Tally repeated = results.repeated();
  add("excluded: repeated", "excluded", {repeated});

  repeated += results.total_of(RowClass::already_reconciled)[kFile];
  add("Less rows of earlier runs", "adjustment", {negated(carried[kFile]), negated(carried[kChain])});
  add("Less repeated rows", "adjustment", {negated(repeated)});
  add("Less withdrawn rows", "adjustment", {negated(results.total_of(RowClass::withdrawn)[kFile])});
  add("Less rows that are not booked", "adjustment", {Tally{0, results.unbooked_correction()}});
  add("Signs that the rules ignore", "adjustment", {Tally{0, results.sign_correction()}});
  add("Less excluded chain rows", "adjustment", {Tally(), negated(results.total_of(RowClass::excluded)[kChain])});
  add("Movements that were not compared", "adjustment", {Tally(), Tally{0, rest_of(kChain)}});
  bridge.unexplained = rest_of(kFile);
  add("Unexplained", "adjustment", {Tally{0, bridge.unexplained}});
  add_sums("Net movement", false);
  add_sums("Closing balance", true);
  return bridge;
}

}  // namespace hanse::reconcile
