// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a return or reversal with the payment that it undoes, whatever the filters say about its own cells. Two rows
// belong together if their amounts are opposite, their key fields are equal, and the return is not the earlier one.
// Fees can reduce a return, so any excluded row in the opposite direction of a compared one raises a doubt.
#pragma once

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/sides/row_filter.hpp"
#include "apps/reconcile/storage/sorter.hpp"

namespace hanse::reconcile {

constexpr std::string_view kExcludedReturn = "as the return of an excluded payment";

class Returns {
 public:
  // What the state file remembers of the payments. Both members are empty without one.
  struct Memory {
    Spool* current = nullptr;
    std::function<Result<void>(const ItemVisitor&)> read_earlier;
  };

  // The rules must outlive this object.
  Returns(const Rules& rules, Memory memory);

  // Call this for each row that is not marked as a return. `booked` is when the row can have been booked.
  void add_payment(Record record, TimeSpan booked, bool is_filtered_out, bool is_in_period);
  // Keeps a marked row for finish(). `is_excluded_alone` is true if the filters would exclude it by its own cells.
  void add_return(Record record, TimeSpan booked, bool is_excluded_alone);
  // Visits the marked rows. Each is compared unless its payment is found and excluded. Adds a doubt if an excluded row
  // that is not marked undoes a compared one. Errors: io.
  Result<void> finish(const RecordVisitor& visit, Caveats& caveats);

 private:
  // The items with one key sort in this order.
  enum class Role : std::uint8_t { compared, excluded, marked_return, possible_return };

  bool has_key(Record record) const;
  void add(Record record, Role role, std::int64_t time_ms, std::string_view payload = {}, bool is_any_amount = false);

  const Rules& rules_;
  std::vector<std::size_t> key_fields_;  // of the first match rule that has any
  bool has_filters_ = false;
  Memory memory_;
  std::vector<bool> candidates_;  // A Bloom filter of the returns' keys; empty if there is no return.
  Sorter items_;
  std::string item_;
};

}  // namespace hanse::reconcile
