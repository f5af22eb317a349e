// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Links a run to the runs before it, so that every row counts once.
//
// A run replaces all stored runs that start at or after its own start, and continues from the one before. Chain rows
// count once because blocks continue after that run's last block. File rows count once because each run stores their
// fingerprints, with a weight of +1 for a row that it processed and -1 for a carried row that it withdrew. Each
// account's latest statement and any doubt also pass to the next run, so that no gap can lie between two runs.
#pragma once

#include "apps/reconcile/accounts/history.hpp"
#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/sides/row_filter.hpp"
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

  // Locks the state file. Fails if the period, the ledger or the rules do not fit the stored runs.
  static Result<CarryOver> open(const Rules& rules, const Options& options);

  // Returns the start of the first run's period. Later file rows are late rather than outside the period.
  std::int64_t start_ms() const { return (earlier_.empty() ? run_ : earlier_.front()).from_ms; }
  const Caveats& caveats() const { return caveats_; }
  const std::string& carried_doubt() const { return carried_doubt_; }  // empty if earlier runs left none
  const std::vector<Statement>& statements() const { return statements_; }
  // Returns the sum of the rows that earlier runs accepted, as file minus chain.
  const Amount& accepted() const { return standing_.accepted; }
  Result<BlockRange> find_blocks(Ledger& ledger, const exporter::TablePtr& table);
  // Visits the rows that no earlier run has read. `blocks` is the non-empty result of find_blocks().
  Result<void> scan(Ledger& ledger, const exporter::TablePtr& table, BlockRange blocks,
                    const exporter::RowVisitor& visit) const;

  // Returns keeps its items here, because a payment may come back in a later run.
  Spool& payments() { return payments_; }
  Result<void> read_payments(const ItemVisitor& visit);

  void add_file_record(Record record, std::string_view exclusion);
  // Passes each added or carried record either to `admit` or to `results`. Returns the totals of the carried records.
  Result<Tallies> merge(const History& history, const RecordVisitor& admit, Results& results);
  // `doubt` is empty, or a doubt of this run that later runs must repeat.
  Result<void> commit(Results& results, const History& history, std::string_view doubt, std::string_view file_name);

 private:
  // What the runs so far have left unsettled, other than rows.
  struct Standing {
    Amount accepted;
    std::int64_t last_block_ms = 0;  // Identifies the ledger's history; 0 if unknown.
    std::string first_doubt;
    std::uint64_t doubt_digest = 0;  // of that doubt and all later ones
  };

  CarryOver(const Rules& rules, StateFile file);

  Result<void> select_earlier_runs(bool may_rewind);
  Result<void> load_standing();
  bool may_be_repeated(Record record) const;
  bool should_be_repeated(Record carried, std::int64_t covered_from_ms) const;
  void add_fingerprint(Record record, std::string_view exclusion, std::int8_t weight);
  Result<void> resolve_repeats(Sorter& sorter, const RecordVisitor& admit, Results& results);

  const Rules& rules_;
  StateFile file_;
  StoredRun run_;
  std::vector<StoredRun> earlier_;
  std::vector<Statement> statements_;
  Standing standing_;
  Caveats caveats_;
  std::string carried_doubt_;
  Spool file_records_;
  TimeSpan times_of_interest_;  // covers the period and the file's rows
  Spool fingerprints_;
  Spool payments_;
};

}  // namespace hanse::reconcile
