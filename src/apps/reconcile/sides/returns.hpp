// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a return or reversal with the payment that it undoes, whatever the filters say about its own cells. Two rows
// belong together if their amounts are opposite and their key fields are equal.
#pragma once

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/sides/row_filter.hpp"
#include "apps/reconcile/storage/sorter.hpp"

namespace hanse::reconcile {

class Returns {
 public:
  // The rules must outlive this object.
  explicit Returns(const Rules& rules);

  // Call this for each row that is not marked as a return. `exclusion` is the result of the filters.
  void add_payment(Record record, std::string_view exclusion, bool is_in_period);
  // Keeps a marked row for finish(). `is_excluded_alone` is true if the filters would exclude it by its own cells.
  void add_return(Record record, bool is_excluded_alone);
  // Visits the marked rows. Each is compared unless its payment is found and excluded. Adds a doubt if an excluded row
  // that is not marked undoes a compared one. Errors: io.
  Result<void> finish(const RecordVisitor& visit, Caveats& caveats);

 private:
  // The items with one key sort in this order.
  enum class Role : std::uint8_t { compared, excluded, marked_return, possible_return };

  bool has_key(Record record) const;
  void add(Record record, Role role, std::string_view payload);

  const Rules& rules_;
  std::vector<std::size_t> key_fields_;  // of the first match rule that has any
  bool has_filters_ = false;
  bool has_candidates_ = false;
  Sorter items_;
  std::string item_;
};

}  // namespace hanse::reconcile
