// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns a line of the results into the cells that all report formats share.
#pragma once

#include "apps/reconcile/report/summary.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

struct LineFormat {
  const Rules& rules;
  std::string file_name;
  std::int64_t as_of_ms = 0;  // the time from which ages are counted back
  bool has_proofs = false;

  TextRow columns() const;
  // `cells` must have one entry per column.
  void format(const Line& line, TextRow& cells) const;
};

bool is_number_column(std::string_view column);
std::string proof_file_name(std::string_view transaction);

}  // namespace hanse::reconcile
