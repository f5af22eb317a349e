// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Links a run to the runs before it, so that every row counts once.
//
// A run replaces all stored runs that start at or after its own start, and continues from the one before. Chain rows
// count once because blocks continue after that run's last block. File rows count once because each run stores their
// fingerprints, with a weight of +1 for a row that it processed and -1 for a carried row that it withdrew.
#pragma once

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/rules.hpp"
#include "apps/reconcile/storage/state_file.hpp"

namespace hanse::reconcile {

class CarryOver {
 public:
  struct Options {
    Period period;
    std::string genesis;
    bool may_rewind = false;  // whether to discard runs that start or end later than the period does
    bool is_dry_run = false;
  };
  using Admit = std::function<void(Record)>;

  // Locks the state file. Fails if the period, the ledger or the rules do not fit the stored runs.
  static Result<CarryOver> open(const Rules& rules, const Options& options);

  // Returns the start of the first run's period. Later file rows are late rather than outside the period.
  std::int64_t start_ms() const { return (earlier_.empty() ? run_ : earlier_.front()).from_ms; }
  const std::vector<std::string>& notes() const { return notes_; }
  Result<BlockRange> find_blocks(Ledger& ledger, const exporter::TablePtr& table);
  // Visits the rows that no earlier run has read. `blocks` is the non-empty result of find_blocks().
  Result<void> scan(Ledger& ledger, const exporter::TablePtr& table, BlockRange blocks,
                    const exporter::RowVisitor& visit) const;

  void add_file_record(Record record);
  // Passes each added or carried record either to `admit` or to `results`. Returns the totals of the carried records.
  Result<Tallies> merge(const Admit& admit, Results& results);
  Result<void> commit(Results& results, std::string_view file_name);

 private:
  CarryOver(const Rules& rules, StateFile file);

  Result<void> select_earlier_runs(bool may_rewind);
  bool may_be_repeated(Record record) const;
  bool should_be_repeated(Record carried) const;
  void add_fingerprint(Record record, std::int8_t weight);
  Result<void> resolve_repeats(Sorter& sorter, const Admit& admit, Results& results);

  const Rules& rules_;
  StateFile file_;
  StoredRun run_;
  std::vector<StoredRun> earlier_;
  std::vector<std::string> notes_;
  Spool file_records_;
  TimeSpan times_of_interest_;  // covers the period and the file's rows
  Spool fingerprints_;
};

}  // namespace hanse::reconcile
