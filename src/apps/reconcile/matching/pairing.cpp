// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/matching/pairing.hpp"

#include <span>

namespace hanse::reconcile {
namespace {

using Cluster = std::span<Candidate>;
using RecordRelation = std::function<bool(Record, Record)>;

// One property by which rows are split.
struct Dimension {
  RecordRelation starts_before;
  RecordRelation ends_before;
  RecordRelation reaches;  // whether a row is close enough to a later row of the other side
};

std::size_t next_of_side(Cluster rows, std::size_t start, Side side) {
  while (start < rows.size() && rows[start].record.side() != side) ++start;
  return start;
}

void sort_cluster(Cluster rows, const RecordRelation& is_before) {
  const auto compare = [&](const Candidate& a, const Candidate& b) { return is_before(a.record, b.record); };
  if (!std::is_sorted(rows.begin(), rows.end(), compare)) std::stable_sort(rows.begin(), rows.end(), compare);
}

// Cuts the sorted rows wherever no earlier row reaches a later row of the other side. Single rows are not visited.
void split_cluster(Cluster rows, const Dimension& dimension, const std::function<void(Cluster)>& visit) {
  sort_cluster(rows, dimension.starts_before);
  std::array<Record, 2> furthest;
  std::array<std::size_t, 2> next{};
  std::size_t start = 0;
  for (std::size_t end = 1; end <= rows.size(); ++end) {
    const Record record = rows[end - 1].record;
    Record& own = furthest[record.side()];
    if (!own || dimension.ends_before(own, record)) own = record;
    bool is_connected = false;
    for (const Side side : {kFile, kChain}) {
      next[side] = next_of_side(rows, std::max(next[side], end), side);
      const Record other = furthest[1 - side];
      is_connected |= other && next[side] < rows.size() && dimension.reaches(other, rows[next[side]].record);
    }
    if (is_connected) continue;
    if (end - start > 1) visit(rows.subspan(start, end - start));
    start = end;
    furthest.fill(Record());
  }
}

Dimension field_dimension(const MatchRule& rule) {
  const auto is_before = [&rule](Record a, Record b) {
    for (const std::size_t field : rule.compared)
      if (const int order = a.value(field).compare(b.value(field)); order != 0) return order < 0;
    return false;
  };
  return {is_before, is_before, std::not_fn(is_before)};
}

Dimension exact_amount_dimension() {
  const auto is_before = [](Record a, Record b) { return a.amount_text() < b.amount_text(); };
  return {is_before, is_before, std::not_fn(is_before)};
}

Dimension tolerated_amount_dimension(const MatchRule& rule) {
  const auto is_before = [](Record a, Record b) { return a.amount() < b.amount(); };
  const auto reaches = [&rule](Record a, Record b) {
    if (a.side() == kChain) std::swap(a, b);
    return is_amount_tolerated(rule, a.amount(), b.amount());
  };
  return {is_before, is_before, reaches};
}

Dimension time_dimension(const MatchRule& rule) {
  return {[](Record a, Record b) { return a.time().first_ms < b.time().first_ms; },
          [](Record a, Record b) { return a.time().last_ms < b.time().last_ms; },
          [&rule](Record a, Record b) {
            return b.time().first_ms - a.time().last_ms <= rule.time_tolerance_ms.value_or(INT64_MAX);
          }};
}

// A field that only one side has is shown, but does not tell rows apart.
bool is_copy(Record a, Record b, const Rules& rules) {
  for (std::size_t i = 0; i < rules.fields.size() && a.content() != b.content(); ++i)
    if (!rules.fields[i].file_column.empty() && !rules.fields[i].chain_column.empty() && a.value(i) != b.value(i))
      return false;
  return a.amount_text() == b.amount_text();
}

bool has_only_copies(Cluster rows, const Rules& rules) {
  std::array<Record, 2> firsts;
  for (const Candidate& row : rows) {
    Record& first = firsts[row.record.side()];
    if (!first) first = row.record;
    if (!is_copy(first, row.record, rules)) return false;
  }
  return true;
}

void pair_cluster(Cluster rows, const Rules& rules, const MatchRule& rule, const Dimension& time,
                  const PairProposal& propose) {
  if (!rule.pairs_ambiguous_rows && !has_only_copies(rows, rules)) {
    for (Candidate& row : rows) row.flag = kAmbiguous;
    return;
  }
  std::array<Record, 2> paired;
  std::size_t file = next_of_side(rows, 0, kFile);
  std::size_t chain = next_of_side(rows, 0, kChain);
  while (file < rows.size() && chain < rows.size()) {
    const Record a = rows[file].record;
    const Record b = rows[chain].record;
    const bool is_match = propose(a, b);
    rows[file].is_paired = is_match;
    rows[chain].is_paired = is_match;
    if (is_match) paired = {a, b};
    const bool is_file_behind = !is_match && (!time.reaches(a, b) || (time.reaches(b, a) && a.amount() < b.amount()));
    if (is_match || is_file_behind) file = next_of_side(rows, file + 1, kFile);
    if (!is_file_behind) chain = next_of_side(rows, chain + 1, kChain);
  }
  for (Candidate& row : rows)
    if (!row.is_paired && paired[kFile] && is_copy(row.record, paired[row.record.side()], rules)) row.flag = kDuplicate;
}

}  // namespace

void pair_candidates(std::vector<Candidate>& candidates, const Rules& rules, const MatchRule& rule,
                     const PairProposal& propose) {
  const Dimension time = time_dimension(rule);
  const auto pair_by_time = [&](Cluster rows) {
    split_cluster(rows, time, [&](Cluster cluster) { pair_cluster(cluster, rules, rule, time, propose); });
  };
  split_cluster(candidates, field_dimension(rule), [&](Cluster rows) {
    split_cluster(rows, exact_amount_dimension(), pair_by_time);
    if (rule.amount_tolerance == Amount() && rule.amount_tolerance_billionths == 0) return;
    const auto unpaired = std::stable_partition(rows.begin(), rows.end(), std::mem_fn(&Candidate::is_paired));
    const Dimension amount = tolerated_amount_dimension(rule);
    // Splitting by time can separate the rows that linked two amounts, so amounts are split again.
    split_cluster({unpaired, rows.end()}, amount, [&](Cluster similar) {
      split_cluster(similar, time, [&](Cluster cluster) { split_cluster(cluster, amount, pair_by_time); });
    });
  });
}

}  // namespace hanse::reconcile
