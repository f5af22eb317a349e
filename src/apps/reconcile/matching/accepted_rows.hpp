// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Applies [accepted]. A file row's id accepts one row with that content, wherever it has moved to. Among identical
// rows, the one at the id's position is preferred.
#pragma once

#include "apps/reconcile/matching/results.hpp"
#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

class AcceptedRows {
 public:
  // The arguments must outlive this object.
  AcceptedRows(const Rules& rules, Results& results)
      : reasons_(rules.accepted), results_(results), candidates_(rules.spool_bytes()) {}

  // Returns true if the record is accepted, or is kept for finish().
  bool take(Record record);
  // Passes the kept records that are not accepted to `visit`. Errors: io.
  Result<void> finish(const std::function<void(Record)>& visit);

 private:
  const std::map<std::string, std::string>& reasons_;
  Results& results_;
  std::set<std::string> used_ids_;
  Spool candidates_;
};

}  // namespace hanse::reconcile
