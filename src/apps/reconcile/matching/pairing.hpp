// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pairs rows one to one when several share a key. Sorting splits the rows into clusters that no match can cross: by the
// compared fields, then by amount, then by time. No step compares every row with every other.
//
// A cluster is paired in order of time if the choice makes no difference, because the rows of each side are copies of
// one another, or if the rule allows it. Otherwise its rows are ambiguous. Equal amounts pair before tolerated ones.
#pragma once

#include "apps/reconcile/matching/comparison.hpp"

namespace hanse::reconcile {

struct Candidate {
  Record record;
  bool is_paired = false;
  std::optional<RecordFlag> flag;  // why the row was not paired
};

// Receives a proposed pair, and returns whether it accepted the pair as a match.
using PairProposal = std::function<bool(Record file, Record chain)>;

// Reorders the candidates and sets their outcomes.
void pair_candidates(std::vector<Candidate>& candidates, const Rules& rules, const MatchRule& rule,
                     const PairProposal& propose);

}  // namespace hanse::reconcile
